"""Open data writes: file imports, API keys and API submissions."""
