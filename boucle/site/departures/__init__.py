"""End a person's access, and hand over what they hold in every package."""
