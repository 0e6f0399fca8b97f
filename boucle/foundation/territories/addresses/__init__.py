"""Addresses, read offline from the national files of France and Belgium.

`reader` turns words into an `Address`, which `stored` keeps beside them. `street_lines` turns the lines of an order
into stretches of streets, and `areas` says whether an address is inside. No other code interprets an address.
"""
