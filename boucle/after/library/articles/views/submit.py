"""Public views to submit an article without an account, and follow it by private link.

An article can also be submitted as a "reuse" (an account of reproducing another article's practice) or for a notebook.
"""

from typing import Any

from django.http import Http404, HttpRequest, HttpResponseBase
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from boucle.after.library.articles import actions, forms
from boucle.after.library.enums import ArticleType
from boucle.after.library.models import Article, Notebook
from boucle.after.library.notebooks import queries as notebooks_queries
from boucle.after.library.queries import lookups
from boucle.after.library.views import base
from boucle.during.initiatives.enums import PARENTS
from boucle.foundation.accounts.views import current_user
from boucle.foundation.core import form_pages
from boucle.foundation.guard import rules as guard_rules
from boucle.foundation.lifecycle import queries as lifecycle_queries
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.lifecycle.actions import ProposalResult
from boucle.foundation.lifecycle.views.contribution_pages import ContributionPages
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.views import layout
from boucle.foundation.territories.models import Territory


class ArticlePages(ContributionPages):
    app_name = "library"
    templates = {"propose": "library/contribution/propose.html", "revise": "library/contribution/revise.html"}
    my_label = gettext_lazy("my article")
    your_label = gettext_lazy("your article")
    receipt_title = gettext_lazy("Thank you, we have received your article")
    what_follows = gettext_lazy("A referent will read it; it will then be available to everyone in the library.")

    def find(self, request: HttpRequest, secret: str) -> Article | None:
        article = lookups.find_contribution_article(lifecycle_queries.find_by_secret(secret))
        if article is not None:
            layout.set_page_territory(request, article.contribution.territory)
        return article

    def build_form(self, request: HttpRequest, own: Article) -> forms.ReviseForm:
        contribution = own.contribution
        initial = forms.get_form_initial(lifecycle_queries.get_latest_content(contribution), contribution.territory)
        initial["seen"] = lifecycle_queries.get_version(contribution)
        files = request.FILES or None
        return forms.ReviseForm(
            form_pages.get_post_data(request), files, territory=contribution.territory, initial=initial
        )

    def save_form(self, own: Article, form: forms.ReviseForm, by: lifecycle_rules.Principal) -> None:
        data = form.cleaned_data
        actions.revise_article(
            article=own, content=form.content(), by=by, note=data["note"], seen=data["seen"], upload=form.upload
        )


PAGES = ArticlePages()


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def create_article(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Submit an article. `?type=` preselects its type."""
    place = layout.enter_territory(request, slug)
    requested_type = request.GET.get("type", "")
    context = {"title": _("Share what you know"), "back": reverse("library:list", args=[place.slug])}
    context["back_label"] = _("Back to the library")
    return _serve_proposal_form(
        request, place, {"variety": requested_type} if requested_type in ArticleType.values else {}, context
    )


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def create_reuse(request: HttpRequest, reference: str) -> HttpResponseBase:
    """Submit an article about reusing a practice. The form is prefilled from the original article."""
    original = base.get_readable_article(request, reference)
    if not original.contribution.is_public:
        raise Http404
    contribution = original.contribution
    initial = {
        "variety": ArticleType.FIELDWORK.value,
        "phase": original.phase,
        "hazard": original.hazard,
        "keywords": original.keywords,
        "themes": original.themes,
        "theme": contribution.theme.slug if contribution.theme else "",
    }
    context = {"title": _("We did it too"), "back": reverse("library:sheet", args=[contribution.reference])}
    context["back_label"] = contribution.title
    return _serve_proposal_form(request, layout.get_request_territory(request), initial, context, original=original)


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def propose_for_notebook(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Submit an article and suggest it to the editors of a public notebook."""
    notebook = notebooks_queries.find_notebook(slug)
    if notebook is None or not notebook.is_open:
        raise Http404
    layout.set_page_territory(request, notebook.territory)
    if notebook.has_ages and request.method != "POST":
        return redirect(reverse("initiatives:propose", args=[notebook.territory.slug], query={"public": PARENTS}))
    context = {"title": _("Suggest an article for this notebook"), "back": reverse("library:notebook", args=[slug])}
    context["back_label"] = notebook.title
    return _serve_proposal_form(request, notebook.territory, {}, context, notebook=notebook)


def _serve_proposal_form(
    request: HttpRequest,
    place: Territory,
    initial: dict[str, Any],
    context: dict[str, Any],
    *,
    original: Article | None = None,
    notebook: Notebook | None = None,
) -> HttpResponseBase:
    """Show or submit the article form. `original` is the article being reproduced, if any."""
    visitor = guard_rules.get_visitor(request)
    form = forms.ProposeForm(
        _get_form_data(request, original), request.FILES or None, territory=place, visitor=visitor, initial=initial
    )

    def submit() -> ProposalResult:
        situation = situations_queries.get_current_situation(form.place)
        return actions.propose_article(
            territory=form.place,
            content=form.content(),
            by=lifecycle_rules.Principal(user=current_user.get_member_or_none(request)),
            contact=form.contact(),
            situation=situation if situation is not None and layout.is_exercise_or_test(situation.nature) else None,
            form_key=form.cleaned_data["key"],
            reuse_of=original,
            notebook=notebook,
            upload=form.upload,
        )

    return PAGES.handle_proposal(request, form, submit, {**context, "original": original, "notebook": notebook})


def _get_form_data(request: HttpRequest, original: Article | None) -> Any:
    """Return the POST data, forcing the type to fieldwork if the article reproduces another."""
    if request.method != "POST" or original is None:
        return form_pages.get_post_data(request)
    data = request.POST.copy()
    data["variety"] = ArticleType.FIELDWORK.value
    return data
