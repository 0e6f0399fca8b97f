"""The sheet of each risk, made from the town's own records whenever it is read."""
