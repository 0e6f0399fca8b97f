"""File import views."""
