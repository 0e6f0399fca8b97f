"""The crisis room, where staff follow and run a situation.

Each situation has one *room*, whose *log* records what happens. A *message* is one incoming statement from a resident,
a caller, a watched source or an exercise inject. Messages about the same event form a *signal*, which staff verify.

A signal found true or false can be published as a *notice*. A *situation report* summarises the crisis with figures. A
*public alert* tells residents what to do.
"""
