"""Lessons learnt, tracked from a testimony to a verified change.

A testimony is a moderated contribution, quoted only with consent. A lesson is a contribution drawn from testimonies and
facts. Besides its publication state it has a stage (observed, analysed, decided, under way, done, verified or refused),
and each change of stage is an immutable Move. A recommendation gets a reasoned decision, followed by tasks, a change
(to a plan section, rule, training or equipment) with evidence, and a check that the change works. A review is an
after-action or intra-action meeting, with a validity score.
"""
