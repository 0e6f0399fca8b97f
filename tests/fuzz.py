"""Fuzz the upload parsers with atheris. They run in this process, where `isolation` cannot hide a crash.

    pip install --target /tmp/atheris atheris
    PYTHONPATH=/tmp/atheris python -m tests.fuzz [seconds per format] [format...]

Each distinct crash is printed once with its input. Keep it as a case in tests/foundation/files/test_malformed.py.
"""

import io
import os
import sys
import tempfile
import traceback
from pathlib import Path

import atheris

with atheris.instrument_imports(include=["boucle"]):
    from boucle.after.library.engine import formats, report_parser
    from boucle.before.plans.importing.engine import markdown, outline
    from boucle.before.plans.importing.engine import readers as plan_readers
    from boucle.before.town.exposure import engine as zones_engine
    from boucle.foundation.core.errors import TranslatableError
    from boucle.foundation.files.engine import readers
    from boucle.foundation.files.engine.documents import plain_text
from tests.factories import documents, layers

POLYGON = '{"type":"Polygon","coordinates":[[[4,45],[5,45],[5,46],[4,45]]]}'
GEOJSON = f'{{"features":[{{"type":"Feature","properties":{{"a":[1]}},"geometry":{POLYGON}}}]}}'
RECORDS = '[{"name":"a &#233;","geo":{"latitude":45},"status":1e99,"openHours":{"Mo":"9"},"c":[{"name":"b"}]}]'
CSV = 'sep=;\nnom;x;y;date;gps\n"a\nb";842000;6519000;12/31/2026;4.123, 45.123\nidem;4°5\'E;45,1;;\nNord\nTotal;3\n'
KML = (
    '<?xml version="1.0" encoding="UTF-8"?><kml><Folder><name>a</name><Placemark><Data name="b"><value>c</value></Data>'
    "<Point><coordinates>4,45</coordinates></Point></Placemark></Folder></kml>"
)
HTML = "<table><![if a]><tr><th>a</th><th>b</th></tr><tr><td>1<br></td><td>&#233;</td></tr></table>"
DOCX = documents.paragraph("1. A", style="Heading1", is_bold=True) + documents.table([["a", "b"], ["c", "d"]])
ODT = (
    '<text:h text:outline-level="2">A</text:h><table:table><table:table-row><table:table-cell '
    'table:number-rows-spanned="2"><text:p>b<text:s/></text:p></table:table-cell></table:table-row></table:table>'
)
REFERENCES = [
    "@book{a, title={T\\'e}, author={A, B and C}, year=2020, month=3, url={http://a.example/}}",
    "TY  - BOOK\nTI  - T\nAU  - A, B\nPY  - 2020/01/02\nUR  - http://a.example/\nER  - \n",
    '[{"title":"T","type":"book","author":[{"family":"A"}],"issued":{"date-parts":[[2020,1]]}}]',
]
REPORT = "1er mars 2026\nSESSION 1 – Eau\nIntervenants :\n- A B (c)\nRessources :\n→ *D* : http://a.example/ 2/3/2020\n"
LAYER = layers.members([([layers.square(), layers.square(side=9)[::-1]], {"ZONE": "é"})], "a")


def read_table(data):
    list(readers.parse_table(io.BytesIO(data), known=["nom"], lists_people=bool(len(data) % 2)).rows)


def read_document(data):
    plain_text.extract_text(io.BytesIO(data))
    for chapter in outline.split_chapters(plan_readers.parse_document(data).blocks):
        list(map(markdown.format_block, chapter.blocks))


def read_zone(data):
    zones_engine.survey_classes(io.BytesIO(data))
    zones_engine.merge_polygons(io.BytesIO(data))


def vary_member(name):
    """A zip's checksums would stop nearly every mutation."""
    return lambda data: read_zone(layers.pack(LAYER | {name: data})), [LAYER[name]]


def decode(data):
    return data.decode(errors="replace")


TARGETS = {
    "csv": (read_table, [CSV]),
    "json": (read_table, [GEOJSON, RECORDS]),
    "markup": (read_table, [KML, HTML]),
    "zip": (read_table, [documents.archive({"a.kml": KML}), documents.odt("")]),
    "zone": (read_zone, [GEOJSON, POLYGON, layers.geojson([([layers.square()], {})]), layers.pack(LAYER)]),
    **{suffix: vary_member(f"a.{suffix}") for suffix in ("shp", "dbf", "prj")},
    "docx": (lambda data: read_document(documents.docx(decode(data))), [DOCX]),
    "odt": (lambda data: read_document(documents.odt(decode(data))), [ODT]),
    "references": (lambda data: formats.parse_references(decode(data)), REFERENCES),
    "report": (lambda data: report_parser.parse_report(decode(data)), [REPORT]),
}


def fuzz(name, seconds, corpus):
    (parse, seeds), seen = TARGETS[name], set()
    for index, seed in enumerate(seeds):
        Path(corpus, str(index)).write_bytes(seed.encode() if isinstance(seed, str) else seed)

    def attempt(data):
        try:
            parse(data)
        except TranslatableError:
            pass
        except Exception as error:
            frame = [each for each in traceback.extract_tb(error.__traceback__) if "boucle" in each.filename][-1]
            if (crash := f"{type(error).__name__} at {Path(frame.filename).name}:{frame.lineno}") not in seen:
                seen.add(crash)
                os.write(1, f"CRASH {name}: {crash}: {error!r:.100} {data!r}\n".encode())

    atheris.Setup([name, corpus, f"-max_total_time={seconds}", "-max_len=1000", "-timeout=10"], attempt)
    atheris.Fuzz()


if __name__ == "__main__":
    for target in sys.argv[2:] or TARGETS:
        with tempfile.TemporaryDirectory() as folder:
            if not os.fork():  # libFuzzer ends its process
                fuzz(target, sys.argv[1] if sys.argv[1:] else 20, folder)
            os.wait()
