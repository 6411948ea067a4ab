"""The text and the figures that present a study."""
