"""Follow the public data of other Boucle sites, and lend resources between crisis cells."""
