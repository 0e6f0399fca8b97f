"""Public alerts: drafting, approval, ready-to-paste texts and CAP 1.2, shown alongside official warnings."""
