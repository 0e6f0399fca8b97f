"""Submit and revise articles, with their images and receipt."""

from typing import Any
from uuid import UUID

from django.db import transaction
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.after.library.enums import ArticleType
from boucle.after.library.models import Article, Notebook, Picture
from boucle.after.library.notebooks import actions as notebooks_actions
from boucle.foundation.core import images
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import queries as lifecycle_queries
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.models import Territory

ImageUpload = tuple[images.EncodedImage, str]  # an image and its description


@transaction.atomic
def propose_article(
    *,
    territory: Territory,
    content: dict[str, Any],
    by: lifecycle_rules.Principal,
    contact: lifecycle_actions.ContactDetails | None = None,
    situation: Situation | None = None,
    form_key: UUID | None = None,
    reuse_of: Article | None = None,
    notebook: Notebook | None = None,
    upload: ImageUpload | None = None,
) -> lifecycle_actions.ProposalResult:
    """Submit an article for moderation, and email a receipt if an address was given.

    `reuse_of` is the public article whose practice the author reproduced. If `notebook` is given, the new article is
    suggested to that notebook's editors.
    """
    if reuse_of is not None:
        if not reuse_of.contribution.is_public:
            raise lifecycle_rules.NotAllowedError(_("The article you reused is no longer public."))
        content = {**content, "variety": ArticleType.FIELDWORK.value, "reuse_of": reuse_of.contribution.reference}
    proposal = lifecycle_actions.propose(
        kind="sheet",
        territory=territory,
        content={**content, "pictures": [upload[0].key] if upload else []},
        by=by,
        contact=contact,
        situation=situation,
        form_key=form_key,
    )
    if proposal.is_new:
        _save_image(proposal.contribution, upload)
        if notebook is not None:
            notebooks_actions.suggest_entry(notebook=notebook, contribution=proposal.contribution)
        messages_actions.send_receipt(
            contribution=proposal.contribution, path=reverse("library:follow", args=[proposal.secret])
        )
    return proposal


@transaction.atomic
def revise_article(
    *,
    article: Article,
    content: dict[str, Any],
    by: lifecycle_rules.Principal,
    note: str = "",
    seen: int | None = None,
    upload: ImageUpload | None = None,
) -> Contribution:
    """Submit the author's revision. The published text and images do not change until a moderator approves it."""
    if upload is not None:
        _save_image(article.contribution, upload)
        other_keys = [
            key
            for key in list(lifecycle_queries.get_latest_content(article.contribution).get("pictures", []))
            if key != upload[0].key
        ]
        content = {**content, "pictures": [*other_keys, upload[0].key]}
    return lifecycle_actions.revise(contribution=article.contribution, content=content, by=by, note=note, seen=seen)


def _save_image(contribution: Contribution, upload: ImageUpload | None) -> None:
    if upload is None:
        return
    image, description = upload
    values = {"image": image.image, "width": image.width, "height": image.height, "description": description}
    Picture.objects.update_or_create(contribution=contribution, key=image.key, defaults=values)
