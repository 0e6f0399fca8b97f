"""A territory's learning loop: how many lessons reach each stage, and where they stall."""
