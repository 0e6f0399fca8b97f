"""The people to account for in a crisis, and the one form that brings news of them.

A *case* is a person, a household, a site or an address. Calls, doors, shelters and residents add *updates* to it, and
its status is computed from them. An *order* or a *round* asks again, so that earlier good news stops counting.
"""
