"""Emergency plans: written section by section with residents, activated in a crisis, revised from lessons.

A *plan* is a tree of *sections*. A section is a contribution with a holder, a review date, evidence, and the *points*
that it covers in a *regime* (a legal checklist, versioned by date). Beside its public text it has a *staff text* and
*entries* (risks, stakes, directory, means, refuges, action cards, messages, reserve, return to normal); legally
restricted classes are never public. Dated *milestones* (notice, adoption, exercise…) drive the legal *clocks*. A *note*
is a remark or proposed change on a section, with its outcome.

A *measure* is what a role does when the plan is activated. A *scenario* groups measures and *injects*; its *activation*
opens a situation with one task per measure, and ends in a *debrief*. A *model* is one of four planning approaches; a
*placement* is where someone puts it on two axes.
"""
