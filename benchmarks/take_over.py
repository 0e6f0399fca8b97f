"""Benchmark a second lockdown that takes over the first one's listings, against the time to propose and publish them.

python -m benchmarks.take_over [400]

Each author has two listings. The time runs from the button to the queued emails; the worker then indexes the listings.
"""

import sys
from typing import Any

from benchmarks import figures, ground

MAX_SECONDS = 10.0


def main() -> None:
    number = int(sys.argv[1]) if len(sys.argv) > 1 else 400
    ground.setup_database("take-over", fresh=True)
    from boucle.commons.moderation.actions import close, succession
    from boucle.foundation.messages.models import OutgoingEmail
    from tests.factories import accounts, initiatives, situations

    group = initiatives.metropole()
    user = accounts.coordinator(group)
    first = situations.situation(group, by=user, slug="confinement-sanitaire")
    baseline, _none = figures.time_call(lambda: _publish(first, user, number))
    first = close.close_situation(situation=first, by=user)
    while close.process_closing(situation=first):
        pass
    second = situations.situation(group, by=user, slug="confinement-sanitaire")
    seconds, taken = figures.time_call(lambda: succession.take_over(situation=second, source=first, by=user))
    assert (taken, OutgoingEmail.objects.filter(template="still_true").count()) == (number, (number + 1) // 2)
    figures.report(f"taking over {number} listings", seconds, "s", baseline=baseline, at_most=MAX_SECONDS)


def _publish(situation: Any, user: Any, number: int) -> None:
    from boucle.foundation.lifecycle import actions, rules
    from tests.factories import initiatives

    for at in range(number):
        proposed = initiatives.proposed(situation.territory, situation=situation, email=f"{at // 2}@example.org")
        actions.publish(contribution=proposed.contribution, by=rules.Principal(user=user))


if __name__ == "__main__":
    figures.run(main)
