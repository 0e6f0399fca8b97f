"""What a plan and its scenario take from the power cut test: the chart, and what to do before each site stops."""

from collections.abc import Iterator

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.before.dominos.enums import Kind
from boucle.before.dominos.power_cut import chart, draft, queries
from boucle.before.plans.interview import model_text
from boucle.before.plans.registry import PowerCutStudy, StudyAction
from boucle.foundation.core import formatting
from boucle.foundation.core.columns import fit
from boucle.foundation.documents.blocks import Block, Drawing, Paragraph, Table
from boucle.foundation.tasks.models import Task
from boucle.foundation.territories.models import Territory

LEAD_MINUTES, FIRST_MINUTES = 60, 30  # an action is due an hour before its site stops, but not at once
MAX_ACTIONS = 15
CARED_FOR = (Kind.CARE_HOME, Kind.HOSPITAL, Kind.DEVICES)


def find_study(town: Territory) -> PowerCutStudy | None:
    if (test := queries.find_current(town)) is None:
        return None
    result = queries.compute_result(test)
    needed = list(_iter_actions(town, result))
    actions = needed[:MAX_ACTIONS]
    legend = _("Dark: running. Pale: stopped. * The time rests on an assumed figure.")
    blocks: list[Block] = [
        Drawing(chart.draw(result), " ".join(f"{each.site.name}: {each.when}." for each in result.lost), False),
        Paragraph(f"{result.title}. {legend}", "note"),
    ]
    if rows := [(each.title, each.role, formatting.format_duration(each.minutes)) for each in actions]:
        blocks.append(Table(_("From the power cut test"), (_("Task"), _("Role"), _("When")), rows, is_ticked=True))
    if others := len(needed) - len(actions):
        note = ngettext(
            "%(count)d other loss calls for a task: see the power cut test.",
            "%(count)d other losses call for a task: see the power cut test.",
            others,
        )
        blocks.append(Paragraph(note % {"count": others}, "note"))
    is_outdated = queries.get_section_state(test) == "outdated"
    texts = {test.section_id: queries.format_staff_text(test)} if test.section_id and is_outdated else {}
    return PowerCutStudy(blocks, actions, texts)


def _iter_actions(town: Territory, result: queries.Result) -> Iterator[StudyAction]:
    roles = model_text.load_model(town)["roles"]
    for loss in result.lost:
        if title := _name_action(loss):
            role = roles.get("care" if loss.site.kind in CARED_FOR else "logistics", roles["coordinator"])
            is_urgent = loss.site.code == draft.DEVICES  # some batteries are weaker than the assumed one
            minutes = FIRST_MINUTES if is_urgent else max(loss.minute - LEAD_MINUTES, FIRST_MINUTES)
            yield StudyAction(fit(Task, "title", title), role["name"], minutes)


def _name_action(loss: queries.Outcome) -> str:
    """Return "" if nothing needs doing. A shelter without power is only marked, because it need not be opened."""
    site = loss.site
    town_wide = {
        draft.DEVICES: _("Reach the people who are on a medical device at home"),
        draft.MOBILE: _("Open a point from which residents can call for help"),
        draft.WATER: _("Prepare the distribution of drinking water"),
    }
    if site.code in town_wide:
        return town_wide[site.code]
    if not site.is_vital or site.kind in draft.NETWORKS or site.is_shelter:
        return ""
    if not loss.minute:
        return _("%(name)s: check that it has power, or else bring a generator") % {"name": site.name}
    values = {"name": site.name, "delay": formatting.format_duration(loss.minute)}
    return _("%(name)s stops after %(delay)s: resupply it before then") % values
