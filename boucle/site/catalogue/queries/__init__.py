"""The public rows of each dataset."""
