"""One table of what awaits staff: an *item* for each unread report, request, late task, alert to approve…

A package declares a `Kind` of item: one function from a record to its row, and the tables that this function reads.
Triggers on those tables note each `Change`, however it was written, and the rows are brought up to date just before the
same transaction commits. A row holds ids, ranks and dates, and no words: pages load those of the rows that they show.
"""
