"""Helpers that `test_references.py` shares with other tests."""

BIBTEX = r"""@article{soif, title={La soif des {Villes}}, author={Grandpr{\'e}, Octave and {Ville de Bron}},
  journal={Revue des eaux}, year=2029, month=may, pages={11--18}}
@book{cassé title={Sans virgule}}

@misc{page, title={Une page}, url={https://page.example.org/a}}
@misc{page, title={Une autre, même clé}, author={Loriot, Barnab\'e}}
@misc{vide, author={Loriot, Barnab\'e}}
@article{encore, title={La Soif des villes}, author={Grandpré, Octave}, year=2029}
"""
