"""Build the stored analysis tables, with one module for each subject."""
