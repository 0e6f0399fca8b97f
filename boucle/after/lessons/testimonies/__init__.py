"""Eyewitness testimonies, which are quoted only with their authors' consent."""
