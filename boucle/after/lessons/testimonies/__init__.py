"""Eyewitness testimonies, shown only as far as their authors consent."""
