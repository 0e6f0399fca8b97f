"""Code that runs only on the standby laptop."""
