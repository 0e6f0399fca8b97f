"""Pure functions that parse the text of cells.

Most return a `ParsedCell`, which has a `value`, and a `note` if something was inferred. For ambiguous formats, first
inspect the whole column with `detect_decimal_separator` or `detect_date_order`.
"""
