"""A workshop's steps: their cards, timer and facilitation."""
