"""Lists, map queries and full-text search over published contributions.

An `IndexRow` files a contribution under one key: a lane (a kind, in public or in one situation), one of its enclosing
territories and one of its enclosing themes. Any list is then a single index range, at any size.

A `Document` holds a contribution's stems, a `Term` a stem's document count, and a `Neighbour` leads from a typo to a
term. A `Filter` is the query parsed from the URL. `EmptySearch` counts zero-result searches and `Visit` page views,
both anonymously. An `Alert` is a saved search, matched against each new contribution.
"""
