"""The directory of actors (people and organisations), where they publish a profile and ask to meet each other.

It provides the list and map, actors' public and private pages, the submission form and the network chart. The models of
actors, ties and meetings are in `foundation.actors`, so that any package can refer to them.
"""
