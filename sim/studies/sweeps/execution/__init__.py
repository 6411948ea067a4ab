"""Run the units of a sweep locally or on Dask, and store them so that it can be resumed."""
