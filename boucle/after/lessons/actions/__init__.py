"""Content hooks for testimonies and lessons; other writes are in the subject folders."""
