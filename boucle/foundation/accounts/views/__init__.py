"""Account views: sign-in, profile, members and invitations."""
