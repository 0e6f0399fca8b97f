"""Links from a consultation to a workshop, and from a workshop to a plan."""
