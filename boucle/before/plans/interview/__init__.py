"""The interview that drafts a complete plan from model text."""
