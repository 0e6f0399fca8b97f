"""Dominoes routes."""

from boucle.before.dominos.urls import manage, public

app_name = "dominos"

urlpatterns = [*manage.patterns, *public.patterns]
