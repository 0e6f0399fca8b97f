"""Send a document as PDF, ODT or docx."""

from django.http import Http404, HttpResponse

from boucle.foundation.core import downloads
from boucle.foundation.documents import pdf
from boucle.foundation.documents.blocks import Document
from boucle.foundation.documents.office import docx, odt

FORMATS = {
    "pdf": (pdf.render_pdf, "application/pdf"),
    "docx": (docx.render_docx, docx.CONTENT_TYPE),
    "odt": (odt.render_odt, odt.CONTENT_TYPE),
}


def send_document(
    document: Document, name: str, extension: str = "pdf", *, is_attachment: bool = False
) -> HttpResponse:
    if extension not in FORMATS:
        raise Http404
    render, content_type = FORMATS[extension]
    response = HttpResponse(render(document), content_type=content_type)
    return downloads.as_file(response, f"{name}.{extension}", inline=extension == "pdf" and not is_attachment)
