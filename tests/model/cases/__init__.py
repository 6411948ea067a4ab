"""Cases whose expected ranges were fixed before the rules of the model were written."""
