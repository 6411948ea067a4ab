"""The model. Read `phases` (the year), `utility` (what a country wants) and `choice` (how it decides)."""
