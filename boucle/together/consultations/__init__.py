"""Collective decisions by five methods: Delphi, opinion map, dots or budget, consent, and vote.

A consultation's rule says how it will decide, and is locked when the first round opens. A round asks items, which are
immutable once asked. The panel is the invited panellists, in stakeholder groups.

A participant is anonymous: nothing in the database links it to a panellist, only the code that its owner holds. A
ballot holds one participant's answers in one round, and yields a receipt. Opinion map votes are append-only.

A code of the codebook labels open answers; a coding records which coder applied it where. An objection is a reason why
a proposal would do harm; it ends integrated, lifted or upheld. A decision says what was retained or not, and why.
"""
