"""Addresses, read offline from the national files of France and Belgium.

`reader` turns words into an `Address`, which `stored` keeps beside them. `street_rows` and `street_lines` turn
an order's rows and lines into stretches of streets, and `areas` says whether an address is inside. No other
code interprets an address.
"""
