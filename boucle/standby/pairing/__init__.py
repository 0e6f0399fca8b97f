"""The site's pages and endpoints for its standby laptop."""
