"""A commune's departure, and the first steps of one that has just joined."""

from django.db.models import QuerySet
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.before.plans.models import Plan
from boucle.before.town.models import Finding
from boucle.foundation.accounts.models import Invitation, Scope, User
from boucle.foundation.core import clock
from boucle.foundation.core.counts import count_together
from boucle.foundation.territories.models import Departure, Profile, Territory
from boucle.site.setup.queries import Step


def find_departure(commune: Territory) -> Departure | None:
    return Departure.objects.filter(territory=commune).first() if commune.has_left else None


def select_due_departures() -> QuerySet[Departure]:
    return Departure.objects.filter(erase_on__lte=clock.today(), erased_at=None).select_related("territory")


def list_first_steps(commune: Territory, user: User) -> list[Step]:
    """Return what a hosted commune has yet to do. None of it needs the site's administrator."""
    slug = [commune.slug]
    findings = Finding.objects.filter(town=commune)
    counts = count_together(
        {
            "profiles": Profile.objects.filter(territory=commune),
            "members": Scope.objects.filter(territory=commune).exclude(user=user),
            "invited": Invitation.objects.filter(territory=commune, accepted_at=None, expires_at__gt=clock.now()),
            "findings": findings,
            "answers": findings.filter(answered__isnull=False),
            "plans": Plan.objects.filter(territory=commune),
        }
    )
    urls = {
        "profile": "" if counts["profiles"] else reverse("site:territory_settings", args=slug),
        "team": "" if counts["members"] or counts["invited"] else reverse("accounts:invite"),
        "data": "" if counts["answers"] or not counts["findings"] else reverse("town:suggestions", args=slug),
        "plan": "" if counts["plans"] else reverse("plans:new", args=slug),
    }
    texts = {
        "profile": (_("Name, language and legal notice"), _("For your pages, documents and messages.")),
        "team": (_("Colleagues"), _("Invite the mayor and the crisis team.")),
        "data": (_("Public data"), _("Tick what was found.")),
        "plan": (_("First plan"), _("Answer a few questions, or import the plan that you have.")),
    }
    return [Step(key, *texts[key], url, is_done=False) for key, url in urls.items() if url]
