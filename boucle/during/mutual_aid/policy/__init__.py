"""A territory's help rules: required verification levels, and themes matched without a dispatcher."""
