"""The communal, provincial and federal phases of a Belgian crisis. Each change is a decision in the log."""
