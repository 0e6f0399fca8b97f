"""What a commune, or a group of communes, knows of itself: its contacts, places, equipment and risks.

Each is a *record*, which plans, the DICRIM and the crisis room refer to. A `Person` is a role, such as "mayor". Its
*holder* is a `Contact`, who may hold other roles. An *entry* is a record, or a row of one of a plan's own lists.

`records` edits the entries of an `EntrySet`: `TownEntries` here, or a plan's `SectionEntries`. `importing` reads lists
into a set. `checks` is the yearly check, and `review` finds what is doubtful.
"""
