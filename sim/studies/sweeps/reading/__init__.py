"""Read and check a sweep from its file or the command line, and write the file that repeats it."""
