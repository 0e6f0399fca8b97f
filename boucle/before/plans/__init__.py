"""Emergency plans, which are written with residents, activated in a crisis and revised afterwards.

A *plan* is a tree of *sections*. Each section is a contribution with a public text, a staff-only text and a review
date. It may also list *entries*: the town's records, such as shelters, or its own action cards and messages. A *note*
is a public comment, or a proposed change to a section's text or tasks.

A *regime* is a legal checklist, and its *points* are the requirements that sections cover. A *milestone* is a dated
event, such as the plan's adoption. A *clock* is a legal deadline counted from milestones.

A *measure* is what a role must do in a crisis. A *scenario* groups measures and *injects*, the fictional events of an
exercise. Its *activation* opens a situation with one task per measure, and ends with a *debrief*. A *standing duty* is
a measure that lasts the whole crisis: its role's holder is reminded of it, and it is never a task.

An *approach* (stored as `model`) is one of four ways to plan. A *placement* is where a person puts an approach on a
two-axis chart.
"""
