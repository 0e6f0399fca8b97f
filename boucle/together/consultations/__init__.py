"""Collective decisions by five methods: Delphi, opinion map, dots or budget, consent, and vote.

A consultation's rule states how it will decide, and is locked when the first round opens. A round asks items, which are
immutable once asked. The panel is the list of invited people (panellists), in stakeholder groups. A participant is
anonymous: only the access code that the person holds links a participant to a panellist. A ballot holds one
participant's answers in one round, and yields a receipt. Opinion map votes are append-only. Coders label open answers
with the codes of a codebook; a coding records who applied which code to which answer. An objection is a reason why a
proposal would do harm; it ends integrated, lifted or upheld. A decision states which items were adopted, and why.
"""
