"""The states of plans, of a town's records, of lessons and of the library that the demo lacks."""

from datetime import timedelta
from uuid import uuid4

from django.urls import reverse

from boucle.after.lessons.enums import Stage
from boucle.after.library.enquiries import actions as enquiries_actions
from boucle.after.library.enums import ArticleType
from boucle.after.library.models import Article, Enquiry
from boucle.after.library.notebooks import actions as notebooks_actions
from boucle.before.dominos.inventory.views import list_rules
from boucle.before.dominos.models import Computed
from boucle.before.dominos.runs import actions as runs_actions
from boucle.before.plans.activation.actions import call_out
from boucle.before.plans.models import Plan, Recipient
from boucle.before.town.checks import queries as checks_queries
from boucle.before.town.enums import Content
from boucle.before.town.models import Holder
from boucle.demo import garon_valley
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.tasks import actions as tasks_actions
from boucle.foundation.tasks import queries as tasks_queries
from boucle.foundation.tasks.models import Entrusted, Task
from tests.factories import (
    accounts,
    dominos,
    lessons,
    library,
    mutual_aid,
    plan_entries,
    plan_law,
    plan_pages,
    plans,
)
from tests.sweeps.crawl import Walk


def notes():
    """A resident's proposal that awaits the plan's manager, and a remark."""
    section = plans.section(plans.plan(mutual_aid.place()))
    waiting = [plan_pages.change(section), plan_pages.note(section)]
    names = ("plans:accept_note", "plans:answer")
    urls = [reverse(name, args=[note.contribution.reference]) for note in waiting for name in names]
    yield Walk(plans.manager(section.plan), urls)


def sections():
    """A removed section, and a legal checklist that has a newer version."""
    plan = plan_law.plan_with_checklist(plans.plan(mutual_aid.place()), "pcs", plan_law.PCS[0])
    user, removed = plans.manager(plan), plans.section(plan).contribution
    lifecycle_actions.archive(contribution=removed, by=lifecycle_rules.Principal(user=user))
    yield Walk(user, [reverse("plans:section", args=[removed.reference]), reverse("plans:law_lists", args=[plan.slug])])


def mayors_orders():
    plan = Plan.objects.filter(regimes__code="pics").earliest("pk")
    yield Walk(garon_valley.COORDINATOR.get_user(), [reverse("plans:law_mayors", args=[plan.slug])])


def records():
    """Records that are due for their yearly check, two that look alike, and one that is out of use."""
    plan = plans.plan(mutual_aid.place())
    with clock.freeze(clock.now() - timedelta(days=400)):
        shelters = plan_entries.section(Content.REFUGES, plan)
        made = [plan_entries.entry(shelters, name=name) for name in ("Gymnase", "Gymnase", "Salle des fêtes")]
        contact = lifecycle_actions.ContactDetails(name="Odile Vasseur", phone="0639980001")
        plan_entries.entry(plan_entries.section(Content.DIRECTORY, plan), contact)
    type(made[-1]).objects.filter(pk=made[-1].pk).update(is_retired=True)
    holder = Holder.objects.latest("pk")
    yield Walk(
        plans.manager(plan), [reverse(f"town:{name}", args=[plan.territory.slug]) for name in ("overview", "check")]
    )
    yield Walk(None, [reverse("town:own_check", args=[checks_queries.build_token(holder)])])


def import_list():
    section = plan_entries.section(Content.REFUGES, plans.plan(mutual_aid.place()))
    yield Walk(plans.manager(section.plan), [reverse("plans:entries_import", args=[section.contribution.reference])])


def call_outs():
    recipient = Recipient.objects.filter(activation__situation__closed_at=None).earliest("pk")
    contact = Entrusted.objects.filter(contact__isnull=False, task__situation__closed_at=None).earliest("pk").contact
    yield Walk(None, [call_out.build_answer_path(recipient), tasks_queries.build_contact_path(contact)])


def inventory():
    made = dominos.town(mutual_aid.place())
    user, schedule = dominos.manager(made), dominos.schedule(made)
    dominos.service(made, "ehpad", "care_home")
    failed = runs_actions.queue_computation(schedule=schedule, user=user, draws=100, seed=1)
    Computed.objects.filter(pk=failed.pk).update(stage="failed", is_whole=True)
    rules = {"rule": [rule.code for rule in list_rules()]}
    yield Walk(
        user,
        [
            reverse("dominos:ranking", args=[made.slug, schedule.slug]),
            reverse("dominos:library", args=[made.slug], query=rules),
        ],
    )


def lessons_at_each_stage():
    place = mutual_aid.place()
    rows = [lessons.lesson(stage, place, is_public=False) for stage in (Stage.ANALYSED, Stage.UNDER_WAY, Stage.DONE)]
    for task in Task.objects.filter(origin=rows[1].contribution):
        tasks_actions.finish_task(task=task, by=lessons.manager(rows[1]), evidence="Essayé dix minutes.")
    lessons.change(rows[1])
    for lesson in rows:
        yield Walk(
            lessons.manager(lesson), [reverse("lessons:lesson", args=[lesson.contribution.reference])], "lessons"
        )


def articles():
    place = mutual_aid.place()
    user = accounts.coordinator(place)
    lead = Article.objects.filter(type=ArticleType.LEAD).earliest("pk")
    reference = lead.contribution.reference
    draft = library.draft(territory=place, user=user)
    yield Walk(user, [reverse("library:draft", args=[draft.key]), reverse("library:kit", args=[place.slug])])
    yield Walk(None, [reverse("library:take_up", args=[reference])])
    enquiries_actions.submit_enquiry(
        article=lead, key=uuid4(), name="Awa", email="awa@boucle.example", message="Parlons-en."
    )
    yield Walk(
        accounts.coordinator(lead.contribution.territory),
        [Enquiry.objects.latest("pk").path, reverse("library:sheet", args=[reference])],
    )
    notebook = notebooks_actions.create_notebook(territory=place, user=user, title="Avec les enfants")
    yield Walk(user, [reverse("library:add_to_notebook", args=[notebook.slug], query={"reference": reference})])


def verified_contacts():
    section = plan_entries.section(Content.DIRECTORY, plans.plan(library.place("Oullins")))
    role = plan_entries.entry(section, lifecycle_actions.ContactDetails(name="Sami Roche", phone="0639980003"))
    type(role).objects.filter(pk=role.pk).update(checked_on=clock.today())
    urls = [
        reverse("plans:entries", args=[section.contribution.reference]),
        reverse("plans:copy", args=[section.plan.territory.slug]),
    ]
    yield Walk(plans.manager(section.plan), urls)


PARTS = (
    notes,
    sections,
    mayors_orders,
    records,
    verified_contacts,
    import_list,
    call_outs,
    inventory,
    lessons_at_each_stage,
    articles,
)
