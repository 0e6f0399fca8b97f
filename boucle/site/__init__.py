"""Page layout, public navigation, staff menu, home pages, guides and error pages."""
