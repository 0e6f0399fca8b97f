"""What residents must do for each of a town's risks: its own words, or else the model's."""
