"""Complete the content of a scenario file, refuse what is invalid and warn about what is doubtful."""
