"""Whether a message may mean that a life is in danger: the question that forms ask, and a detector."""
