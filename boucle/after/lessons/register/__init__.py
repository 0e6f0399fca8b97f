"""The public register of lessons, and their detail pages."""
