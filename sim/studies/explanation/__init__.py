"""Explain countries' choices: utility broken down by term, and reruns under changed scenarios."""
