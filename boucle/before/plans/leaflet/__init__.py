"""The leaflet for residents (the DICRIM, in France), printed from the town's public records and a short text."""
