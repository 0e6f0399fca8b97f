"""Search across every registered kind: fiches, articles, lessons, plan sections…"""
