"""The open-data page, its downloads, the catalogue and the iframes."""
