"""Submit an actor without an account."""

from django.http import HttpRequest, HttpResponseBase
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from boucle.foundation.accounts.views import current_user
from boucle.foundation.actors.actions import submission
from boucle.foundation.core import form_pages
from boucle.foundation.guard import rules as guard_rules
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.lifecycle.actions import ProposalResult
from boucle.foundation.situations.views import layout
from boucle.together.directory.forms import SubmitActorForm
from boucle.together.directory.views.private import PAGES


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def submit_actor(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Submit a person or an organisation to the directory."""
    territory = layout.enter_territory(request, slug)
    visitor = guard_rules.get_visitor(request)
    initial = {"who": request.GET.get("who", "")}
    form = SubmitActorForm(form_pages.get_post_data(request), territory=territory, visitor=visitor, initial=initial)

    def save() -> ProposalResult:
        return submission.submit_actor(
            territory=form.place,
            content=form.content(),
            by=lifecycle_rules.Principal(user=current_user.get_member_or_none(request)),
            contact=form.contact(),
            form_key=form.cleaned_data["key"],
            follow=PAGES.build_private_path,
        )

    context = {"title": _("Introduce yourself"), "back": reverse("directory:list", args=[territory.slug])}
    return PAGES.handle_proposal(request, form, save, {**context, "back_label": _("Back to the directory")})
