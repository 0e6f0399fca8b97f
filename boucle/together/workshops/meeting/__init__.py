"""Schedule the meeting and plan who should attend."""
