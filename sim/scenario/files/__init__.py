"""Find scenario files, and merge each with the files that it extends."""
