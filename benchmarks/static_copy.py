"""Benchmark the static copy of a département with one listing: at rest, then while one commune has an alert.

python -m benchmarks.static_copy
"""

import time
from collections.abc import Callable
from functools import partial
from typing import Any

from benchmarks import communes, figures, ground, sms


def _measure(label: str, export: Callable[[], Any]) -> None:
    from django.core.signals import request_started

    paths = []

    def note(environ: dict[str, str], **kwargs: Any) -> None:
        paths.append(environ["PATH_INFO"])

    request_started.connect(note)
    started = time.process_time()
    changes = export()
    figures.report(f"{label}, CPU", time.process_time() - started, "s")
    figures.report(f"pages rendered, for {changes.written:,} files written", sum(each.endswith("/") for each in paths))
    request_started.disconnect(note)


def main() -> None:
    ground.setup_database("static_copy", fresh=True)
    from django.core.management import call_command

    from boucle.foundation.lifecycle import jobs
    from boucle.foundation.territories import actions, queries
    from boucle.site.static_copy import exports
    from tests.factories import contributions, initiatives

    call_command("territories", "load", departments=["01"], verbosity=0)
    group = actions.open_territory(territory=queries.find_by_code("FR-01"))
    belley = queries.find_by_code("01034")
    contributions.theme("recharge")
    initiatives.published(belley, territory=belley.code, lat=belley.lat, lon=belley.lon)
    while jobs.process_outbox():
        pass
    root = ground.DATA_DIR / "static_copy" / "copy"
    _measure("at rest", partial(exports.export_site, group, root))
    sms.publish_alert(communes.start_crisis(belley), "Crue")
    group.refresh_from_db()
    _measure("one commune's alert", partial(exports.export_alerts, [group], root))
    _measure("the whole copy with that alert", partial(exports.export_site, group, root))


if __name__ == "__main__":
    figures.run(main)
