"""Read the addresses that rows have stored, in every table that has some."""

from django.apps import apps

from boucle.foundation.core import stored_labels
from boucle.foundation.territories.addresses import reader, stored


def list_keys() -> list[str]:
    """Describe every stored address, to compare two databases."""
    return [f"{name} {address and (address.key, address.precision, address.position)}" for name, _, address in _read()]


def list_differences() -> list[str]:
    """Name the rows that have no key, or another than their words give, unless it was chosen."""
    differences = []
    for name, row, address in _read():
        expected = reader.read_address(getattr(row, row.WORDS), row.find_address_territory())
        if address is None or not (_is_chosen(row, address) or address.key == expected.key):
            differences.append(f"{name}: {address and address.key} instead of {expected.key}")
    return differences


def _is_chosen(row, address):
    """By a person, or by an order, whose row for a whole street takes no figure of its name for a number."""
    return address.is_confirmed or (getattr(row, "origin", "") == "address" and not address.number)


def _read():
    for model in (each for each in apps.get_models() if issubclass(each, stored.Addressed)):
        rows = model._base_manager.exclude(**{model.WORDS: ""}).select_related(*model.TERRITORY_PATHS)
        for row in (each for each in rows.order_by("pk") if each.find_address_territory()):
            address = stored.load_location(getattr(row, row.WORDS), row.address_parts, row.lat, row.lon)
            yield f"{stored_labels.get_label(model)} {row.pk}", row, address
