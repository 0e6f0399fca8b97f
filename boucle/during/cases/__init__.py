"""The households, sites and doors that a commune follows in a crisis.

A *case* has one history, whatever the channel or the crisis, and its status is computed from it. Calls, reports,
requests, doors and shelters refer to a case and add *updates* to it. An *order* or a *round* asks again, so that
earlier good news stops counting.
"""
