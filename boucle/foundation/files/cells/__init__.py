"""Pure parsers of cell text.

Most return a `ParsedCell`: a `value`, and a `note` when something was inferred. For ambiguous formats, first inspect
the whole column with `detect_decimal_separator` or `detect_date_order`.
"""
