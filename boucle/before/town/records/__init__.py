"""The types of entries, their forms, and the actions that edit them."""
