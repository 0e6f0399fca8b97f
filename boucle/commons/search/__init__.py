"""Lists, map queries and full-text search over published contributions.

A *lane* is a partition of the index. It holds one kind of contribution, either for the public site or for one
situation. A contribution has an `IndexRow` for each combination of its lanes, enclosing territories and enclosing
themes, so any list is a single index range.

A `Filter` is the query parsed from the URL. Its *extras* are the filters specific to one kind. A contribution's *rank*
is its last verification time. A *stem group* holds the indexed variants of one query word. The other tables are
described in `models`.
"""
