"""This package stores nothing about people."""

from boucle.foundation.personal_data.registry import declare_impersonal

declare_impersonal("open_items", Item="kind key attend_times", Change="watch", Opening="key")
