"""Read networks from users' tables, published data sets and graph files, starting at `loader.NetworkFileLoader`."""
