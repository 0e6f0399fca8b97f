"""Pure computation, without Django."""
