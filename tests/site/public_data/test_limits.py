"""A small file that unpacks to a huge one is refused as too large."""

import gzip
import io
import zipfile

import pytest

from boucle.foundation.files.engine import geojson

HEADER = b"numero;nom_voie;code_insee;lat;lon\n"


def pack(start, filler, megabytes):
    """Gzip members add up, so one megabyte is compressed once."""
    return gzip.compress(start) + gzip.compress(filler * (10**6 // len(filler))) * megabytes


def zip_table(megabytes):
    packed = io.BytesIO()
    with (
        zipfile.ZipFile(packed, "w", zipfile.ZIP_DEFLATED, compresslevel=1) as archive,
        archive.open("catnat_gaspar.csv", "w") as table,
    ):
        table.write(b"cod_commune;lib_risque_jo;dat_deb\n")
        for _each in range(megabytes):
            table.write(b"a" * 10**6)
    return packed.getvalue()


def declare_huge_sheet():
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w") as archive:
        archive.writestr("xl/workbook.xml", "<workbook/>")
        archive.writestr("xl/worksheets/sheet1.xml", "<worksheet/>")
        archive.filelist[-1].file_size = 2 * 10**9
    return packed.getvalue()


FILES = {
    "workbook": ("schools", "a.xlsx", declare_huge_sheet),
    "one line of addresses": ("addresses", "a.csv.gz", lambda: pack(HEADER, b"a", 600)),
    "one row on many lines": ("addresses", "a.csv.gz", lambda: pack(HEADER, b'"a\n";', 600)),
    "empty lines": ("addresses", "a.csv.gz", lambda: pack(HEADER, b"\n", 100)),
    "zipped table": ("disasters", "gaspar.zip", lambda: zip_table(300)),
    "one line of a table": ("disasters", "gaspar.zip", lambda: zip_table(20)),
    "streets": ("streets", "a.geojson.gz", lambda: pack(b"{", b" ", 600)),
    "extract": ("places", "a.osm.gz", lambda: pack(b'<osm version="', b"a", 600)),
}


@pytest.mark.parametrize(("dataset", "name", "build"), FILES.values(), ids=FILES)
def test_it_is_too_large(site, dataset, name, build):
    status, message = site.upload(dataset, name, build())
    assert status == "failed"
    assert "trop" in message


def test_json_on_one_long_line_is_an_ordinary_file():
    assert geojson.load_json(io.BytesIO(b"[" + b" " * 20_000_000 + b"1]")) == [1]
