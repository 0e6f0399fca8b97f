"""Collective decisions by five methods: Delphi, opinion map, dots or budget, consent, and vote.

A consultation's *rule* states how it will decide, and is locked when the first round opens. A *round* asks *items*,
which cannot change once asked. The *panel* is the list of invited people (*panellists*), in stakeholder groups. A
*participant* is anonymous: only a person's access code links them to their panellist row. A *ballot* holds one
participant's answers in one round, and has a *receipt*.

*Coders* label open answers with the *codes* of a codebook. An *objection* says why a proposal would do harm, and is
then integrated, lifted or upheld. A *decision* states which items were adopted, and why.
"""
