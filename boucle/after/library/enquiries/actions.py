"""Save a request for an introduction, and pass it on or decline it."""

from datetime import timedelta
from uuid import UUID

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.after.library.models import Article, Enquiry
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.queries import list_nearest_coordinators
from boucle.foundation.accounts.rules import check_coordinate
from boucle.foundation.actors.queries.requests import build_agreement_path
from boucle.foundation.core import clock, form_keys
from boucle.foundation.core.errors import NotAllowedError
from boucle.foundation.core.languages import get_language_code, site_language, use_language
from boucle.foundation.lifecycle.enums import Purpose
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.messages.actions.notifier import Email, Person, notify

RETENTION = timedelta(days=365)


@transaction.atomic
def submit_enquiry(*, article: Article, key: UUID, name: str, email: str, message: str) -> None:
    list(Article.objects.select_for_update().filter(pk=article.pk).values("pk"))  # a double click counts once
    if form_keys.find_replay(Enquiry, key):
        return
    enquiry = Enquiry.objects.create(
        article=article,
        contact=_create_contact(article, name, email),
        message=message,
        language=get_language_code(),
        form_key=key,
        created_at=clock.now(),
    )
    with site_language():
        text = _("A reader would like to take this up. Please pass their request on:")
        _notify(enquiry, [*list_nearest_coordinators(article.contribution.territory_id)], text, enquiry.path)


@transaction.atomic
def answer_enquiry(*, enquiry: Enquiry, user: User, is_passed_on: bool, email: str = "") -> None:
    """`email` is that of the subject's author. The reader never gets it: the author chooses whether to write."""
    subject = enquiry.article.contribution
    check_coordinate(user, subject.territory_id)
    if not Enquiry.objects.filter(pk=enquiry.pk, is_passed_on=None).update(is_passed_on=is_passed_on):
        raise NotAllowedError(_("This request has already been dealt with."))
    agreement = build_agreement_path(subject.territory, about=subject)
    if is_passed_on and email:
        with site_language():
            text = _("%(name)s (%(email)s) would like to take this up. You are free to answer them directly.")
            text %= {"name": enquiry.contact.name, "email": enquiry.contact.email}
            text += f"\n\n{enquiry.message}\n\n{_('Model cooperation agreement:')}"
            _notify(enquiry, [_create_contact(enquiry.article, "", email)], text, agreement)
    with use_language(enquiry.language):
        if is_passed_on:
            text = _("We are passing your request on. The person concerned will write to you if they wish.")
            _notify(enquiry, [enquiry.contact], f"{text}\n\n{_('Model cooperation agreement:')}", agreement)
        else:
            _notify(enquiry, [enquiry.contact], _("We could not pass your request on."), "")


def _create_contact(article: Article, name: str, email: str) -> Contact:
    dates = {"consent_at": clock.now(), "keep_until": clock.today() + RETENTION}
    return article.contribution.contacts.create(purpose=Purpose.SENDER, name=name, email=email, **dates)


def _notify(enquiry: Enquiry, to: list[Person], text: str, path: str) -> None:
    about = enquiry.article.contribution
    email = Email(subject=_("Introduction: %(title)s") % {"title": about.title})
    notify(to=to, key=f"enquiry:{enquiry.pk}", territory=about.territory, text=text, path=path, email=email)
