"""Incremental clustering of messages: feature extraction, similarity and duplicate detection."""
