"""A territory's public pages as plain files, for outages and archives."""
