"""Choose, summarise and lay out what is shown of a sweep."""
