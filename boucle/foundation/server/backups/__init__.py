"""Online backups that restore on either database and on later versions.

An archive holds every table's rows, their counts and the secret key that signs emailed links. It is staged and migrated
in a temporary folder before live data is touched. The format is in docs/reference/server.md.
"""
