"""A participatory budget before and after its vote: residents' ideas, their assessment, and the winners' progress."""
