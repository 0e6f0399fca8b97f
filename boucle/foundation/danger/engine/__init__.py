"""The two danger classifiers. A message is flagged if its score is above zero."""
