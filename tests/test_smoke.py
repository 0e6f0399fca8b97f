def test_the_test_database_starts_empty(db: None) -> None:
    from boucle.foundation.lifecycle.models import Contribution

    assert Contribution.objects.count() == 0
