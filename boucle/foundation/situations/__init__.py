"""Situations, their templates and the theme tree.

A `Situation` is a crisis, exercise, planned event or permanent risk; activating it opens its themes, forms and texts,
and closing it freezes them. `Theme` is a two-level category tree shared by all territories (`data/themes.json`). A
`Template` presets a situation (`data/templates.json`).
"""
