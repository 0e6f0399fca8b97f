"""The library of articles that share practices for others to reproduce.

An article is a contribution of one of nine types: lead (an idea to try), fieldwork, reference, portrait, article,
method, data set, kit or session report. A reuse is a fieldwork article that reproduces another article's practice. A
session report covers one conference session and groups other articles by sub-theme; its speakers are named only with
consent. An item is a bibliographic reference as CSL-JSON. A draft is an uploaded report that awaits review. A notebook
gathers contributions of any kind in chapters. A check records whether an article's link still responds.
"""
