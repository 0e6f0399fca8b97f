"""Sessions between researchers and practitioners: recorded live, linked to the directory, and taken up."""
