"""A territory's learning loop: how many lessons get from testimony to verified change, and where they stall."""
