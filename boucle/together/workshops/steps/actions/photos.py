"""Add and delete photos of paper boards."""

from django.db import transaction

from boucle.foundation.accounts.models import User
from boucle.foundation.core.images import EncodedImage
from boucle.foundation.personal_data.actions import columns
from boucle.together.workshops.models import Card, Photo, Step
from boucle.together.workshops.steps.actions.base import lock_workshop


@transaction.atomic
def add_photo(*, step: Step, user: User, image: EncodedImage, description: str, card: Card | None = None) -> Photo:
    """Add a photo to a step or a model sheet. Uploading the same image again only updates its description."""
    lock_workshop(step.workshop, user)
    return Photo.objects.update_or_create(
        step=step,
        key=image.key,
        defaults={
            "card": card,
            "image": image.image,
            "description": description,
            "width": image.width,
            "height": image.height,
        },
    )[0]


@transaction.atomic
def delete_photo(*, photo: Photo, user: User) -> None:
    lock_workshop(photo.step.workshop, user)
    columns.delete(photo)
