"""What a dataset of the open data catalogue is made of. The site and the optional tools each publish some."""
