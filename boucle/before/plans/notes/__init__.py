"""Notes: public comments and proposed changes on a section, and the answers to them."""
