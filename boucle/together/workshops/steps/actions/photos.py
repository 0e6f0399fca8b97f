"""Add and delete photos of paper boards."""

from django import forms
from django.db import transaction
from django.utils.translation import gettext_lazy

from boucle.foundation.accounts.models import User
from boucle.foundation.core.fields import ImageField, LineField
from boucle.foundation.core.images import EncodedImage
from boucle.together.workshops.models import Photo, Step
from boucle.together.workshops.steps.actions.workshop import lock_workshop


class BoardPhotoForm(forms.Form):
    photo = ImageField(
        label=gettext_lazy("A photo of the board"),
        help_text=gettext_lazy("Of the paper alone, without faces: it stands in the public report."),
        error_messages={"required": gettext_lazy("Choose a photo.")},
    )
    description = LineField(
        label=gettext_lazy("What is on it"),
        help_text=gettext_lazy("For those who do not see it: the forces and brakes of table 2."),
        max_length=200,
        error_messages={"required": gettext_lazy("Say in a few words what is on it.")},
    )


@transaction.atomic
def add_photo(*, step: Step, user: User, image: EncodedImage, description: str) -> Photo:
    """Add a photo; the same image again only updates its description."""
    lock_workshop(step.workshop, user)
    return Photo.objects.update_or_create(
        step=step,
        key=image.key,
        defaults={
            "image": image.image,
            "description": description,
            "width": image.width,
            "height": image.height,
        },
    )[0]


@transaction.atomic
def delete_photo(*, photo: Photo, user: User) -> None:
    lock_workshop(photo.step.workshop, user)
    photo.delete()
