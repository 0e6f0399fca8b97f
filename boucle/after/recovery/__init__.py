"""A commune's recovery from a crisis: victims' files, the survey of doors, requests for recognition, and costs."""
