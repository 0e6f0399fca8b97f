"""Template filters that give the offline script the user's opaque identifier and encryption key."""

from django import template

from boucle.during.watch.log.offline import keys

register = template.Library()

register.filter("reader_mark", keys.compute_user_fingerprint)
register.filter("reader_key", keys.derive_encryption_key)
