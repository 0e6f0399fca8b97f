"""The lesson workflow: analyse, decide, act, record changes and verify."""
