"""Notes: remarks and proposed changes on a section, whatever their source, and the decisions on them."""
