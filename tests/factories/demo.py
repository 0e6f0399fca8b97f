"""Demo data for tests, which share one copy: see the fixtures `demo` and `own_demo`."""

from boucle.before.dominos.models import Schedule
from boucle.before.dominos.runs import actions as runs_actions
from boucle.demo import liege_basin, story


def seed_full_demo() -> None:
    """Seed what `boucle demo` does, without the rest of France's communes."""
    for part in story.PARTS:
        if part is not story.ALL_COMMUNES:
            story.seed_part(part)
    story.run_queued_jobs()
    compute_one_run()


def compute_one_run() -> None:
    """A served demo's worker computes every run, at several seconds each."""
    computation = runs_actions.queue_computation(
        schedule=Schedule.objects.get(slug=liege_basin.SCHEDULE_SLUG),
        user=liege_basin.COORDINATOR.get_user(),
        draws=runs_actions.DEFAULT_DRAWS,
        seed=runs_actions.DEFAULT_SEED,
    )
    runs_actions.run_computation(computation.pk)
