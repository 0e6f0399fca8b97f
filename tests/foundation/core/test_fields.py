from datetime import date

from django.utils import translation

from boucle.foundation.core.fields import DateField


def test_a_date_is_rendered_in_iso_format_in_french_too() -> None:
    """Browsers show an empty date input for any other format."""
    with translation.override("fr"):
        assert 'value="2027-01-02"' in DateField().widget.render("day", date(2027, 1, 2))
