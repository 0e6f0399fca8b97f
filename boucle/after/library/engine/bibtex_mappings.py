"""Mappings between BibTeX/BibLaTeX and CSL: entry types, fields and languages."""

CSL_TYPES = {
    "article": "article-journal",
    "book": "book",
    "booklet": "pamphlet",
    "collection": "book",
    "conference": "paper-conference",
    "dataset": "dataset",
    "inbook": "chapter",
    "incollection": "chapter",
    "inproceedings": "paper-conference",
    "manual": "book",
    "mastersthesis": "thesis",
    "misc": "document",
    "online": "webpage",
    "phdthesis": "thesis",
    "proceedings": "book",
    "report": "report",
    "techreport": "report",
    "thesis": "thesis",
    "unpublished": "manuscript",
    "video": "motion_picture",
    "www": "webpage",
}
BIBTEX_TYPES = {
    "article": "article",
    "article-journal": "article",
    "article-magazine": "article",
    "article-newspaper": "article",
    "book": "book",
    "chapter": "incollection",
    "dataset": "dataset",
    "manuscript": "unpublished",
    "pamphlet": "booklet",
    "paper-conference": "inproceedings",
    "post": "online",
    "post-weblog": "online",
    "report": "techreport",
    "thesis": "phdthesis",
    "webpage": "online",
}
BIBTEX_FIELDS = {
    "title": "title",
    "publisher": "publisher",
    "publisher-place": "address",
    "volume": "volume",
    "issue": "number",
    "DOI": "doi",
    "ISBN": "isbn",
    "ISSN": "issn",
    "URL": "url",
    "language": "language",
    "edition": "edition",
    "collection-title": "series",
    "keyword": "keywords",
    "note": "note",
    "event-title": "eventtitle",
    "abstract": "abstract",
}
# If several BibTeX fields map to one CSL variable, the first one listed here is used.
CSL_FIELDS = {bibtex: csl for csl, bibtex in BIBTEX_FIELDS.items()} | {
    **dict.fromkeys(("journal", "journaltitle", "booktitle"), "container-title"),
    **dict.fromkeys(("institution", "school", "organization"), "publisher"),
    "location": "publisher-place",
    "issue": "issue",
    "pages": "page",
    "langid": "language",
}
LANGUAGES = {"french": "fr", "francais": "fr", "français": "fr", "english": "en", "german": "de", "dutch": "nl"}
IN_BOOK_TYPES = frozenset({"chapter", "paper-conference"})
NAME_FIELDS = ("author", "editor", "translator", "interviewer", "contributor")
VERBATIM_FIELDS = frozenset({"url", "doi"})
CUSTOM_FIELD_PREFIX = "csl-"  # prefixes the CSL variables that BibTeX has no field for
