"""Calls for interest. A service collects applications, scores them, and gives each applicant a reasoned decision."""
