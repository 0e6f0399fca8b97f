"""Content hooks for consultations and statements, and rate limits. Other writes are in the subject folders."""
