"""The link between the people of a plan and the site's accounts."""
