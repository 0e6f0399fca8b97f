"""Map municipal districts, and Belgian communes merged in 2025, to their current commune."""

# Maps each Belgian commune of 2025 to the communes of 2019 that merged into it (NIS codes, Statbel).
MERGERS = {
    "23106": ["23023", "23024", "23032"],
    "37021": ["37018", "37012"],
    "37022": ["37015", "37007"],
    "44086": ["44048", "44012"],
    "44087": ["44034", "44073"],
    "44088": ["44043", "44040"],
    "46029": ["46014", "44045"],
    "46030": ["46003", "46013", "11056"],
    "71071": ["71057", "71069"],
    "71072": ["71022", "73040"],
    "73110": ["73006", "73032"],
    "73111": ["73083", "73009"],
    "82039": ["82003", "82005"],
}
MERGED_INTO = {f"BE-{part}": f"BE-{whole}" for whole, parts in MERGERS.items() for part in parts}
DISTRICTS = {"75056": range(75101, 75121), "69123": range(69381, 69390), "13055": range(13201, 13217)}  # INSEE
DISTRICT_COMMUNES = {str(district): commune for commune, districts in DISTRICTS.items() for district in districts}


def resolve_current_code(code: str) -> str:
    """Return the current commune's code for a merged commune or a district. Any other code is returned unchanged."""
    return MERGED_INTO.get(code) or DISTRICT_COMMUNES.get(code) or code
