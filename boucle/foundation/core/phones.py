"""Parse phone numbers as people write them. `country` is where a number without a calling code is dialled from."""

import re

import phonenumbers
from phonenumbers import PhoneNumber, PhoneNumberFormat, PhoneNumberType, ValidationResult

# French overseas numbers are written like mainland ones, but have their own calling codes.
OVERSEAS_PREFIXES = {
    "GP": ("590", "690", "691"),
    "GF": ("594", "694"),
    "MQ": ("596", "696", "697"),
    "RE": ("262", "263", "692", "693"),
    "YT": ("269", "639"),
}
FICTIONAL_PREFIX = "63998"  # reserved by ARCEP for fiction, under +33
# libphonenumber would read letters as keypad digits, and so find a number in any sentence.
WRITTEN_NUMBER = re.compile(r"\(?\+?[\d\s./()\-\u2010-\u2015]+")
MOBILE_TYPES = (PhoneNumberType.MOBILE, PhoneNumberType.FIXED_LINE_OR_MOBILE)


def to_e164(text: str, country: str = "FR") -> str:
    """Return "+33639980011", the same for every spelling of a number; "" if `text` is not one complete number."""
    number = _parse(text, country)
    return phonenumbers.format_number(number, PhoneNumberFormat.E164) if number else ""


def list_numbers(text: str, country: str = "FR") -> list[str]:
    """Return in E.164 each complete number of a text such as "06 39 98 00 01 (soir), 04/200.00.15"."""
    found = []
    for run in WRITTEN_NUMBER.findall(text):
        whole = to_e164(run.strip(" ./(-"), country)
        found += [whole] if whole else [to_e164(part.strip(" .(-"), country) for part in re.split(r"/| - ", run)]
    return list(dict.fromkeys(filter(None, found)))


def format_for_display(text: str, country: str = "FR") -> str:
    """Return the usual grouping, with the calling code for a foreign number. Anything else is returned unchanged."""
    number = _parse(text, country)
    if number is None:
        return text
    is_local = number.country_code == phonenumbers.country_code_for_region(country)
    return phonenumbers.format_number(
        number, PhoneNumberFormat.NATIONAL if is_local else PhoneNumberFormat.INTERNATIONAL
    )


def is_mobile(text: str, country: str = "FR") -> bool:
    """Return False if in doubt: a call reaches any phone, but an SMS to a landline is lost without an error."""
    number = _parse(text, country)
    if number is None:
        return False
    if (kind := phonenumbers.number_type(number)) != PhoneNumberType.UNKNOWN:
        return kind in MOBILE_TYPES
    # The library does not know ranges opened since its last update. All French mobiles start with 6 or 7.
    return number.country_code in (33, 262, 590, 594, 596) and str(number.national_number)[0] in "67"


def _parse(text: str, country: str) -> PhoneNumber | None:
    text = text.strip()
    if len(text) > 40 or not WRITTEN_NUMBER.fullmatch(text):
        return None
    digits = re.sub(r"\D", "", text.replace("(0)", ""))
    readings = [_parse_complete(text, country or "FR")]
    if digits and not digits.startswith("0") and "+" not in text and len(digits) > 10:
        readings.insert(0, _parse_complete(f"+{digits}", "FR"))  # a spreadsheet or a gateway dropped the plus
    found = [number for number in readings if number is not None]
    return next(filter(phonenumbers.is_valid_number, found), found[0] if found else None)


def _parse_complete(text: str, country: str) -> PhoneNumber | None:
    """Parse a number, checking only its length, so that a range newer than the library is still accepted."""
    try:
        number = phonenumbers.parse(text, country)
    except phonenumbers.NumberParseException:
        return None
    if phonenumbers.is_possible_number_with_reason(number) != ValidationResult.IS_POSSIBLE or (
        number.italian_leading_zero and number.country_code in (32, 33)
    ):
        return None
    national = str(number.national_number)
    if number.country_code == 33 and not national.startswith(FICTIONAL_PREFIX):
        for region, prefixes in OVERSEAS_PREFIXES.items():
            if national.startswith(prefixes):
                number.country_code = phonenumbers.country_code_for_region(region)
    return number
