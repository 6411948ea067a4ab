"""Tell the story of one run."""
