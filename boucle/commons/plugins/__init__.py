"""How an optional tool adds itself to the site, which never imports it."""
