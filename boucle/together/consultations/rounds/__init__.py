"""Plan, open and close rounds, and suggest the facilitator's next step."""
