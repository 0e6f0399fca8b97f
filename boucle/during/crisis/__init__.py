"""The crisis room, where staff follow and run a situation.

Each situation has one *room*, whose *log* records what happens. A *message* is one incoming statement from a resident,
a caller, a watched source or an exercise inject. Messages about the same event form a *signal*, which staff verify.

A signal found true or false can be published as a *notice*. A *situation report* summarises the crisis with figures. A
*public alert* tells residents what to do.

An alert may give an *order*: an area must leave, stay in or get ready. Its households and doors then join the *list of
people*, as cases of `boucle.during.cases`. A *shelter* keeps a register of *stays*, which says who is safe. Whatever
awaits staff is an *open item*.
"""
