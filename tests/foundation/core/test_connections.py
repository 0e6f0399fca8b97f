"""Database connection options."""

import pytest
from django.db import connection


@pytest.mark.django_db(transaction=True)
def test_postgresql_jit_is_disabled() -> None:
    if connection.vendor != "postgresql":
        return
    connection.close()
    with connection.cursor() as cursor:
        cursor.execute("SHOW jit")
        assert cursor.fetchone() == ("off",)
