"""The crisis room: from a signal to a situation report.

Each situation has one *room*, whose *log* records what happens. A *message* is one incoming statement from a resident,
a caller, a watched source or an exercise inject. Messages that say the same thing form a *signal*, which somebody
verifies. What is found true or false is published as a *notice*, a kind of contribution. A *situation report* takes its
figures from all of these; a *public alert* tells residents what to do.
"""
