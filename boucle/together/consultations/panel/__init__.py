"""The panel: invitations by email or on paper, turnout and dropouts."""
