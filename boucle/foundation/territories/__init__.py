"""Territories: their hierarchy, borders, addresses and search.

A `Territory` is a commune, intercommunality (EPCI), département or province, region, country, or a basin of communes
that share a risk.

Codes: a French commune has its INSEE code (`69266`), an EPCI its SIREN (`200046977`), a basin its slug. Codes that
could clash carry their country: `FR-69` (département), `FR-R84` (region), `FR` (country), `BE-62063` (Belgian commune
by NIS code; 62063 is also in Pas-de-Calais), `BE-60000` (province), `BE-03000` (region).

An EPCI may span départements. Its parent is the one where most of its people live, but each commune lies only in its
own département and region. `Within` is therefore not always transitive, and is the only source for containment.
"""
