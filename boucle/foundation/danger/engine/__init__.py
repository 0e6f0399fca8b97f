"""The two classifiers and their training. A score above zero is a flag."""
