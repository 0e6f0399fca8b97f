"""CSV export of a user's scope."""

from django.contrib.auth.decorators import login_required
from django.http import HttpRequest, StreamingHttpResponse
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from boucle.commons.moderation import rules
from boucle.commons.moderation.exports import rows
from boucle.foundation.accounts.views import current_user
from boucle.foundation.core import clock, csv_writer, downloads


@never_cache
@require_safe
@login_required
def download_csv(request: HttpRequest) -> StreamingHttpResponse:
    """Download every fiche in the user's scope as CSV. Needs the export right."""
    user = current_user.get_member(request)
    rules.check_export(user)
    response = StreamingHttpResponse(rows.stream(user), content_type=csv_writer.CONTENT_TYPE)
    return downloads.as_file(response, f"boucle-moderation-{clock.today()}.csv")
