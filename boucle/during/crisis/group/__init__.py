"""One event in several rooms: what a group sees of its communes, and what rooms pass to each other."""
