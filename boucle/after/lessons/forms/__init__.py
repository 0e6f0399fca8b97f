"""Form building blocks for testimonies and lessons."""
