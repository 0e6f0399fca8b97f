"""The REST API, `/api/v1/`: reads are open, submissions need a key, tracking needs the fiche's secret."""
