"""Add, edit, reorder and import items before they are asked."""

from collections.abc import Mapping
from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from django.db.models import Exists, OuterRef, QuerySet
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext, pgettext_lazy

from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import form_pages, text
from boucle.foundation.core.fields import ImageField, LineField
from boucle.foundation.core.forms import ButtonForm
from boucle.together.consultations.budget import actions as budget_actions
from boucle.together.consultations.budget import queries as budget_queries
from boucle.together.consultations.enums import ItemType, Method
from boucle.together.consultations.models import Consultation, Item, RoundItem
from boucle.together.consultations.setup import actions
from boucle.together.consultations.views.facilitate import layout

ITEM_TYPES_BY_METHOD: dict[Method, tuple[ItemType, ...]] = {
    Method.DELPHI: (
        ItemType.SCALE,
        ItemType.OPEN,
        ItemType.ESTIMATE,
        ItemType.CHOICE,
        ItemType.RANKING,
        ItemType.PLACEMENT,
    ),
    Method.OPINIONS: (ItemType.STATEMENT,),
    Method.BUDGET: (ItemType.OPTION,),
    Method.CONSENT: (ItemType.PROPOSAL,),
    Method.VOTE: (ItemType.PROPOSAL, ItemType.CHOICE, ItemType.OPTION),
}
FIELDS_BY_TYPE: dict[ItemType, tuple[str, ...]] = {
    ItemType.SCALE: ("low", "high", "left", "right"),
    ItemType.ESTIMATE: ("unit",),
    ItemType.CHOICE: ("options", "most"),
    ItemType.RANKING: ("options",),
    ItemType.PLACEMENT: ("across_low", "across_high", "up_low", "up_high"),
    ItemType.OPTION: ("cost", "address", "image"),
}
TYPE_SPECIFIC_FIELDS = tuple(dict.fromkeys(name for names in FIELDS_BY_TYPE.values() for name in names))
MAX_SCALE_POINTS, MAX_OPTIONS, MAX_LINES, MAX_TEXT_LENGTH = 21, 40, 500, 600


class ItemCommandForm(ButtonForm):
    type = LineField()
    way = LineField()


def _split_lines(value: str) -> list[str]:
    return [line for line in map(text.clean_line, value.splitlines()) if line]


class ItemForm(forms.Form):
    text = forms.CharField(
        label=gettext_lazy("What is asked"),
        help_text=gettext_lazy(
            "One idea in one sentence, without “and”: whoever agrees with half of it cannot answer."
        ),
        max_length=MAX_TEXT_LENGTH,
        widget=forms.Textarea(attrs={"rows": 2}),
    )
    detail = forms.CharField(
        label=gettext_lazy("Background information"),
        max_length=4000,
        required=False,
        widget=forms.Textarea(attrs={"rows": 3}),
    )
    low = forms.IntegerField(label=gettext_lazy("Scale from"), min_value=-100, max_value=100)
    high = forms.IntegerField(label=pgettext_lazy("scale", "to"), min_value=-100, max_value=100)
    left = forms.CharField(label=gettext_lazy("Label for the low end"), max_length=60, required=False)
    right = forms.CharField(label=gettext_lazy("Label for the high end"), max_length=60, required=False)
    unit = forms.CharField(
        label=gettext_lazy("Unit"), help_text=gettext_lazy("Hours, euros, households…"), max_length=40, required=False
    )
    options = forms.CharField(
        label=gettext_lazy("Answer options"),
        help_text=gettext_lazy("One per line."),
        widget=forms.Textarea(attrs={"rows": 6}),
    )
    most = forms.IntegerField(label=gettext_lazy("Number of choices per person"), min_value=1, max_value=MAX_OPTIONS)
    across_low = forms.CharField(label=gettext_lazy("Horizontal axis: left label"), max_length=60)
    across_high = forms.CharField(label=gettext_lazy("Horizontal axis: right label"), max_length=60)
    up_low = forms.CharField(label=gettext_lazy("Vertical axis: bottom label"), max_length=60)
    up_high = forms.CharField(label=gettext_lazy("Vertical axis: top label"), max_length=60)
    cost = forms.IntegerField(label=gettext_lazy("Cost, in euros"), min_value=0, max_value=10**12, required=False)
    address = LineField(label=gettext_lazy("Address, or latitude and longitude"), max_length=200, required=False)
    image = ImageField(label=gettext_lazy("Image"), required=False, max_side=budget_queries.IMAGE_SIDE)

    def __init__(self, *args: Any, type: ItemType, needs_cost: bool = False, **options: Any) -> None:  # noqa: A002  # the model's own name
        self.type = type
        initial = {"low": 1, "high": 9, "most": 1, **(options.pop("initial", None) or {})}
        super().__init__(*args, **{**options, "initial": initial})
        for name in set(TYPE_SPECIFIC_FIELDS) - set(FIELDS_BY_TYPE.get(type, ())):
            del self.fields[name]
        if needs_cost and "cost" in self.fields:
            self.fields["cost"].required = True
        self.fields["text"].error_messages["required"] = _("Enter the question text.")

    def type_fields(self) -> list[forms.BoundField]:
        return [self[name] for name in FIELDS_BY_TYPE.get(self.type, ())]

    def clean_options(self) -> list[str]:
        lines = _split_lines(self.cleaned_data["options"])
        if not 2 <= len(lines) <= MAX_OPTIONS:
            raise ValidationError(_("Enter 2 to %(most)s answers, one per line.") % {"most": MAX_OPTIONS})
        if len({text.fold(line) for line in lines}) < len(lines):
            raise ValidationError(_("Two lines say the same: remove one."))
        return lines

    def clean(self) -> dict[str, Any]:
        data = super().clean() or self.cleaned_data
        low, high = data.get("low"), data.get("high")
        if low is not None and high is not None and not 1 <= high - low < MAX_SCALE_POINTS:
            self.add_error(
                "high", _("The scale must increase, with at most %(most)s points.") % {"most": MAX_SCALE_POINTS}
            )
        if data.get("most", 1) > len(data.get("options") or "x" * MAX_OPTIONS):
            self.add_error("most", _("There are fewer answers than that."))
        return data

    def settings(self) -> dict[str, Any]:
        return SETTINGS_BUILDERS[self.type](self.cleaned_data) if self.type in SETTINGS_BUILDERS else {}

    def item_fields(self) -> dict[str, Any]:
        fields = {
            "text": text.clean_line(self.cleaned_data["text"]),
            "detail": text.clean(self.cleaned_data["detail"]),
        }
        return {**fields, "settings": self.settings(), "cost": self.cleaned_data.get("cost")}


def _build_scale_settings(data: Mapping[str, Any]) -> dict[str, Any]:
    ends = {"ends": [data["left"], data["right"]]} if data["left"] or data["right"] else {}
    return {"scale": [data["low"], data["high"]], **ends}


def _build_axes_settings(data: Mapping[str, Any]) -> dict[str, Any]:
    return {"axes": [[data["across_low"], data["across_high"]], [data["up_low"], data["up_high"]]]}


SETTINGS_BUILDERS = {
    ItemType.SCALE: _build_scale_settings,
    ItemType.ESTIMATE: lambda data: {"unit": data["unit"]},
    ItemType.CHOICE: lambda data: {"options": data["options"], "most": data["most"]},
    ItemType.RANKING: lambda data: {"options": data["options"]},
    ItemType.PLACEMENT: _build_axes_settings,
}


def _build_initial(item: Item) -> dict[str, Any]:
    settings = item.settings
    fields: dict[str, Any] = {
        "text": item.text,
        "detail": item.detail,
        "cost": item.cost,
        "most": settings.get("most", 1),
        "address": settings.get("address", ""),
    }
    fields |= dict(zip(("low", "high"), settings.get("scale", (1, 9)), strict=False))
    fields |= dict(zip(("left", "right"), settings.get("ends", ("", "")), strict=False))
    fields |= {"unit": settings.get("unit", ""), "options": "\n".join(map(str, settings.get("options", [])))}
    ends = [end for axis in settings.get("axes", []) for end in axis]
    return fields | dict(zip(("across_low", "across_high", "up_low", "up_high"), ends, strict=False))


class ImportItemsForm(forms.Form):
    lines = forms.CharField(
        label=gettext_lazy("One per line"),
        help_text=gettext_lazy("Exact duplicates are ignored."),
        widget=forms.Textarea(attrs={"rows": 8}),
    )

    def clean_lines(self) -> list[str]:
        results = _split_lines(self.cleaned_data["lines"])
        if len(results) > MAX_LINES:
            raise ValidationError(_("At most %(count)d lines: shorten the list.") % {"count": MAX_LINES})
        too_long = next((line for line in results if len(line) > MAX_TEXT_LENGTH), None)
        if too_long:
            raise ValidationError(_("“%(line)s…” is too long: 600 characters at most.") % {"line": too_long[:40]})
        return results


def _list_items(consultation: Consultation) -> QuerySet[Item]:
    asked_items = RoundItem.objects.filter(item=OuterRef("pk"), round__opened_at__isnull=False)
    return consultation.items.annotate(is_asked=Exists(asked_items)).order_by("number")


def _parse_item_type(consultation: Consultation, value: str) -> ItemType:
    types = ITEM_TYPES_BY_METHOD[Method(consultation.method)]
    return next((item_type for item_type in types if item_type == value), types[0])


def _build_item_form(consultation: Consultation, type_: ItemType, data: Any = None, files: Any = None) -> ItemForm:
    low, high = consultation.rule.get("scale", (1, 9))
    needs_cost = budget_queries.needs_cost(consultation)
    return ItemForm(data, files, type=type_, needs_cost=needs_cost, initial={"low": low, "high": high})


def _save_item(consultation: Consultation, user: User, form: ItemForm, item: Item | None = None) -> None:
    fields = form.item_fields()
    if form.type == ItemType.OPTION and (item is None or "address" in form.changed_data):
        fields["settings"] = budget_actions.build_location_settings(
            consultation.contribution.territory, form.cleaned_data["address"]
        )
    elif form.type == ItemType.OPTION:
        del fields["settings"]  # the address is unchanged, so keep any imported coordinates
    if item is None:
        item = actions.add_item(consultation=consultation, user=user, type=form.type, **fields)
    else:
        actions.update_item(item=item, user=user, **fields)
    if image := form.cleaned_data.get("image"):
        budget_actions.save_image(item=item, content=image.image)


@member_view("GET", "POST")
def item_list(request: MemberRequest, reference: str) -> HttpResponseBase:
    """List a consultation's items and add one. `?type=scale` selects the form."""
    consultation, user = layout.get_facilitated_or_404(request, reference)
    type_ = _parse_item_type(consultation, ItemCommandForm.parse(request)["type"] or request.GET.get("type", ""))
    form = _build_item_form(consultation, type_, form_pages.get_post_data(request), request.FILES or None)
    return form_pages.form_page(
        request,
        form,
        save=lambda _data: _save_item(consultation, user, form),
        success=_("Added. You can add more."),
        next_url=reverse("consultations:items", args=[reference]) + f"?type={type_}#ajouter",
        render_form=lambda: _render_items(request, consultation, type_, form, ImportItemsForm()),
    )


def _render_items(
    request: HttpRequest, consultation: Consultation, type_: ItemType, form: ItemForm, import_form: ImportItemsForm
) -> HttpResponse:
    context = {
        "items": list(_list_items(consultation)),
        "types": [ItemType(item_type) for item_type in ITEM_TYPES_BY_METHOD[Method(consultation.method)]],
        "type": type_,
        "form": form,
        "import_form": import_form,
    }
    return layout.render_page(request, consultation, "facilitate/items", context)


@member_view("POST")
def import_items(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Add one item per line, skipping duplicates."""
    consultation, user = layout.get_facilitated_or_404(request, reference)
    type_ = _parse_item_type(consultation, ItemCommandForm.parse(request)["type"])
    form = ImportItemsForm(request.POST)
    return form_pages.form_page(
        request,
        form,
        save=lambda _data: _import_from_form(consultation, user, type_, form),
        success=lambda result: _format_import_counts(len(result.created), len(result.duplicates)),
        next_url=lambda _saved: layout.redirect_to_route("items", consultation),
        render_form=lambda: _render_items(request, consultation, type_, _build_item_form(consultation, type_), form),
    )


def _format_import_counts(created: int, duplicates: int) -> str:
    message = ngettext("%(count)s line added.", "%(count)s lines added.", created) % {"count": created}
    if duplicates:
        message += " " + ngettext("%(count)s was there already.", "%(count)s were there already.", duplicates) % {
            "count": duplicates
        }
    return message


def _import_from_form(
    consultation: Consultation, user: Any, type_: ItemType, form: ImportItemsForm
) -> actions.ImportResult:
    settings: dict[str, Any] = {"scale": consultation.rule.get("scale", [1, 9])} if type_ == ItemType.SCALE else {}
    return actions.import_items(
        consultation=consultation, user=user, type=type_, lines=form.cleaned_data["lines"], settings=settings
    )


@member_view("GET", "POST")
def edit_item(request: MemberRequest, reference: str, number: int) -> HttpResponseBase:
    """Edit an item that has not been asked yet."""
    consultation, user = layout.get_facilitated_or_404(request, reference)
    item = get_object_or_404(_list_items(consultation), number=number)
    form = ItemForm(
        form_pages.get_post_data(request),
        request.FILES or None,
        type=ItemType(item.type),
        needs_cost=budget_queries.needs_cost(consultation),
        initial=_build_initial(item),
    )
    return layout.form_page(
        request,
        consultation,
        "facilitate/item",
        form,
        save=lambda data: _save_item(consultation, user, form, item),
        next_route="items",
        item=item,
    )


@member_view("POST")
def delete_item(request: MemberRequest, reference: str, number: int) -> HttpResponseBase:
    """Delete an item that has not been asked yet."""
    consultation, user = layout.get_facilitated_or_404(request, reference)
    item = get_object_or_404(_list_items(consultation), number=number)
    form_pages.run_with_message(request, _("Removed."), lambda: actions.delete_item(item=item, user=user))
    return layout.redirect_to_route("items", consultation)


@member_view("POST")
def move_item(request: MemberRequest, reference: str, number: int) -> HttpResponseBase:
    """Move an item one position up or down."""
    consultation, user = layout.get_facilitated_or_404(request, reference)
    item = get_object_or_404(_list_items(consultation), number=number)
    is_up = ItemCommandForm.parse(request)["way"] == "up"
    form_pages.run_with_message(
        request, _("The order has changed."), lambda: actions.move_item(item=item, user=user, is_up=is_up)
    )
    return layout.redirect_to_route("items", consultation)
