"""The pages for backups and for the list of administrators."""

from django.contrib import messages
from django.http import FileResponse, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_safe

from boucle.foundation.accounts import actions as accounts_actions
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views.administrator import administrator_required
from boucle.foundation.core.fields import FlagField, IdField
from boucle.foundation.core.forms import ButtonForm
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.server.backups import archive, dump, retention, state


class RoleForm(ButtonForm):
    member = IdField()
    grant = FlagField()


@require_http_methods(["GET", "HEAD", "POST"])
@administrator_required
def backup_list(request: HttpRequest) -> HttpResponse:
    """List the stored backups. POST makes one."""
    is_enabled = retention.get_backup_folder() is not None
    if request.method == "POST" and is_enabled:
        try:
            dump.create_backup(target=retention.build_backup_path(retention.NIGHTLY))
        except archive.BackupError as error:
            messages.error(request, str(error))
        except OSError as error:
            messages.error(request, archive.format_filesystem_error(error))
        else:
            messages.success(request, _("Backup created and verified."))
        return redirect("site:backups")
    backups = [(backup, archive.format_file_size(backup.path)) for backup in retention.list_backups()]
    advice = _("These backups are encrypted: restoring one needs the private key, which is not on the server.")
    if retention.list_unencrypted():
        advice = _("A backup holds personal data and passwords: keep it in a safe place.")
    context = {"backups": backups, "is_enabled": is_enabled, "problem": state.find_problem(), "advice": advice}
    return render(request, "site/setup/backups.html", context)


@require_safe
@administrator_required
def download_backup(request: HttpRequest, name: str) -> FileResponse:
    """Download a stored backup."""
    backup = or_404(next((each for each in retention.list_backups() if each.path.name == name), None))
    return FileResponse(backup.path.open("rb"), as_attachment=True)


@require_http_methods(["GET", "HEAD", "POST"])
@administrator_required
def administrator_list(request: HttpRequest) -> HttpResponse:
    """Grant or revoke the administrator role. Users cannot change their own role, so one administrator remains."""
    others = User.objects.filter(is_active=True).exclude(pk=request.user.pk or 0).order_by("-is_staff", "name", "email")
    if request.method == "POST":
        data = RoleForm.parse(request)
        member = or_404(others.filter(pk=data["member"]).first())
        accounts_actions.set_administrator(user=member, is_administrator=data["grant"])
        return redirect("site:administrators")
    return render(request, "site/setup/administrators.html", {"members": others})
