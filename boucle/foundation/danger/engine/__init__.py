"""The two classifiers and their training. Scores are log-odds less the threshold: above zero is flagged."""
