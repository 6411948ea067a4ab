"""Write, read, list and export study folders."""
