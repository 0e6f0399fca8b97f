"""Turn the characters of symbol fonts, which are stored as unrelated codes, into the signs that they show."""

TICKED, UNTICKED, UNKNOWN = "☑", "☐", "\ufffd"
PRIVATE_USE = 0xF000  # Word adds it to a symbol's code
FONTS = {
    "symbol": {
        **{code: chr(code) for code in b"!#%&()+,-./0123456789:;<=>?[]"},
        **dict(
            zip(
                b"DWabdgmp\xa3\xab\xac\xad\xae\xaf\xb0\xb1\xb3\xb4\xb7\xb9\xbb\xde",
                "ΔΩαβδγμπ≤↔←↑→↓°±≥×•≠≈⇒",
                strict=True,
            )
        ),
    },
    "wingdings": {
        **dict.fromkeys(b"opqr\xa8", UNTICKED),
        **dict.fromkeys(b"x\xfd\xfe", TICKED),
        **dict.fromkeys(b"lnuvw\x9f\xa7", "•"),
        **dict.fromkeys(b"F\xd8\xe0\xe8\xf0", "→"),
        **dict(zip(b"()*\xdf\xe1\xe2\xfb\xfc", "☎☎✉←↑↓✗✓", strict=True)),
    },
    "wingdings 2": dict(zip(b"'OPQRST\xa3", "☎✗✓" + TICKED * 4 + UNTICKED, strict=True)),
    "wingdings 3": {},
    "webdings": dict(zip(b"acr", f"✓{UNTICKED}✗", strict=True)),
}


def decode(text: str, font: str) -> str:
    """Return the text as it looks in this font. An unknown sign leaves a visible mark."""
    signs = FONTS.get(font.lower())
    if signs is None:
        return text
    codes = (ord(each) - PRIVATE_USE * (0 <= ord(each) - PRIVATE_USE < 256) for each in text)
    return "".join(signs.get(code, UNKNOWN) if 32 < code < 256 else chr(code) for code in codes)
