"""Content hooks for testimonies and lessons. The other actions are in each feature's folder, such as `steps`."""
