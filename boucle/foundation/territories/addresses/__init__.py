"""Offline geocoding from the national address files of France and Belgium."""
