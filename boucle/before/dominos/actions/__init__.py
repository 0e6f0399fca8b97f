"""Demo data seeding for dominoes."""
