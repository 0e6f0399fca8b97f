"""Field labels of needs and offers. These two kinds have no export columns, because they are private."""

from django.utils.translation import gettext_lazy as _

LABELS = {
    "title": _("Title"),
    "text": _("Request description"),
    "theme": _("Theme"),
    "territory": _("Commune"),
    "due_on": _("Before"),
    "due_time": _("Before what time?"),
    "is_weekly": _("Every week"),
    "moments": _("When"),
    "cares": _("To know"),
    "themes": _("Themes"),
    "means": _("Means of transport"),
    "reach": _("Maximum distance (km)"),
    "people": _("Number of people helped at once"),
    "languages": _("Languages"),
}
