"""What a comparison of three or more scenarios prints."""
