"""The operators' guides. Their Markdown is in `docs/guides`, to which `data` links."""
