"""The REST API, `/api/v1/`. Reading is open. Submitting needs an API key, and tracking needs the fiche's secret."""
