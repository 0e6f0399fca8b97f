"""The two danger classifiers and their training. A message is flagged if its score is above zero."""
