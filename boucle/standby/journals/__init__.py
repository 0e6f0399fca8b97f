"""The changes made on the laptop, and their merge into the site."""
