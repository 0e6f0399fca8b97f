"""Content hooks and rate limits. The other actions are in each feature's folder, such as `ballots`."""
