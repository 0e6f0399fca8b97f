"""The evacuation sectors of a town: who leaves together, from where, how, and to which shelter."""
