"""Pure computation for the library: report parsing, references, citations and publications."""
