"""The entrances that workshops, consultations, budgets, surveys and circles share."""
