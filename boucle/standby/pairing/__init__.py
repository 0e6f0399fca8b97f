"""The site's side of the link with its laptop."""
