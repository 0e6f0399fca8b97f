"""The laptop's copy of the site's database."""
