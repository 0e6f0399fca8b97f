"""CSV export of a user's scope."""

from django.http import StreamingHttpResponse

from boucle.commons.moderation import exports, rules
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import clock, csv_writer, downloads


@member_view("GET")
def download_csv(request: MemberRequest) -> StreamingHttpResponse:
    """Download every fiche in the user's scope as CSV. Needs the export right."""
    user = request.user
    rules.check_export(user)
    response = StreamingHttpResponse(exports.stream_fiches(user), content_type=csv_writer.CONTENT_TYPE)
    return downloads.as_file(response, f"boucle-moderation-{clock.today()}.csv")
