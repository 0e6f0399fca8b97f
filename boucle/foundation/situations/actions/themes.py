"""Add, edit and delete themes."""

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import ProtectedError
from django.utils.translation import gettext as _

from boucle.foundation.core.slugs import build_unique_slug
from boucle.foundation.situations.actions.defaults import list_bundled_theme_slugs
from boucle.foundation.situations.models import Theme
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.models import Territory


@transaction.atomic
def save_theme(*, theme: Theme) -> None:
    taken = Theme.objects.values_list("slug", flat=True)
    theme.slug = theme.slug or build_unique_slug(theme.name_fr[:34], taken, default="theme")
    theme.name_en = theme.name_en or theme.name_fr
    theme.save()
    _invalidate_pages()


@transaction.atomic
def delete_theme(*, theme: Theme) -> None:
    """Delete a theme that was added on this site and that nothing uses."""
    if theme.slug in list_bundled_theme_slugs():
        raise ValidationError(_("A standard theme can be renamed, but not deleted."))
    try:
        with transaction.atomic():
            _count, deleted = Theme.objects.filter(pk=theme.pk).delete()
    except ProtectedError:
        deleted = {}
    if set(deleted) != {Theme._meta.label}:  # raising also rolls a cascade back
        raise ValidationError(_("This theme is in use, so it cannot be deleted."))
    _invalidate_pages()


def _invalidate_pages() -> None:
    territories_actions.bump_revisions(territory_ids=list(Territory.objects.open().values_list("pk", flat=True)))
