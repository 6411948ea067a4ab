"""The observed postures since 1951: how they are coded, and the command that shows them."""
