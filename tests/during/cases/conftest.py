from tests.during.crisis.people.conftest import crew, mayor  # noqa: F401  # fixtures
