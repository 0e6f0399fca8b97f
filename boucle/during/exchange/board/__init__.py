"""The dispatcher's board, where every need is followed up."""
