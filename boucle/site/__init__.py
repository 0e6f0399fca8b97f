"""The site around the apps: page layout, menus, home and error pages, set-up, open data and static copies."""
