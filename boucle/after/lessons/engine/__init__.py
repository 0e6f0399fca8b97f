"""Pure computation for lessons, without Django: name masking, debrief levels, medians and charts."""
