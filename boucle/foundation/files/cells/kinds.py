"""Recognize types of places and people from everyday names: `EHPAD`, `École communale`, `personnes âgées`."""

from collections.abc import Iterable, Mapping
from functools import lru_cache

from boucle.foundation.core import text

# code → folded aliases; the longest alias that starts a text wins
PLACE_ALIASES: Mapping[str, str] = {
    "school": "ecole|groupe scolaire|college|lycee|universite|faculte|campus|institut|athenee|internat|school"
    "|university|high school|primary school|etablissement scolaire",
    "nursery": "creche|micro creche|halte garderie|garderie|jardin d enfants|nursery|kindergarten|day care"
    "|maison d assistantes maternelles|mam",
    "care_home": "ehpad|maison de repos|maison de retraite|residence autonomie|residence senior"
    "|etablissement pour personnes agees"
    "|residence seniors|residence services|foyer logement|foyer d accueil|foyer de vie|foyer pour personnes agees"
    "|mr|mrs|mrpa|mas|usld|nursing home|care home|retirement home|rest home",
    "hospital": "hopital|clinique|polyclinique|centre hospitalier|chu|chr|ch|maternite|hospital|clinic|urgences",
    "pump": "station de pompage|pompage|pompe|poste de relevage|station de relevage|relevage|forage|captage"
    "|pumping station|pump|surpresseur",
    "reservoir": "reservoir|reservoir d eau|chateau d eau|bache|water tower|water reservoir|water tank",
    "treatment": "station d epuration|step|usine d eau|usine d eau potable|usine de traitement"
    "|traitement de l eau|traitement d eau|epuration|water treatment|water works|sewage plant|treatment plant",
    "feeder": "depart|depart electrique|depart hta|depart d electricite|depart moyenne tension|feeder"
    "|electricity feeder|ligne electrique",
    "substation": "poste source|poste electrique|poste de livraison|poste hta|poste haute tension"
    "|poste de transformation|transformateur|cabine|cabine electrique|cabine haute tension|sous station"
    "|substation|transformer",
    "generator": "groupe electrogene|generateur|generator|centrale|centrale electrique",
    "mast": "antenne|antenne relais|antenne gsm|antenne de telephonie|relais telephonique|pylone"
    "|station de base|mast|telephone mast|cell tower|relais mobile",
    "exchange": "central telephonique|central|nro|noeud de raccordement|noeud de raccordement optique"
    "|telephone exchange|exchange|dslam",
    "gas": "poste de gaz|gaz|poste gaz|detente de gaz|gas|gas station of the network|poste de detente"
    "|poste du reseau de gaz",
    "fuel": "station service|station essence|pompe a essence|carburant|fuel station|petrol station|fuel",
    "heat": "chaufferie|reseau de chaleur|chauffage urbain|chaufferie collective|district heating|heat",
    "emergency": "pompiers|caserne|caserne de pompiers|centre de secours|centre d incendie et de secours|sdis"
    "|secours|gendarmerie|police|commissariat|poste de police|poste de secours|ambulance|ambulances|fire station"
    "|fire and rescue|samu|smur",
    "lift": "ascenseur|lift|elevator",
    "traffic_light": "feu de circulation|feux de circulation|feu tricolore|feux tricolores"
    "|feux de signalisation|feux|feu de signalisation|traffic light|traffic lights|carrefour a feux",
    "milking": "salle de traite|traite|ferme laitiere|exploitation laitiere|elevage laitier|milking"
    "|milking parlour|dairy",
    "farm": "ferme|exploitation agricole|elevage|farm",
    "shop": "supermarche|hypermarche|superette|epicerie|boulangerie|magasin|magasin d alimentation"
    "|magasin alimentaire|commerce|commerce alimentaire|alimentation|shop|food shop|grocery|supermarket",
    "pharmacy": "pharmacie|pharmacy|officine",
    "homes": "home|logement|habitation|habitations|maison individuelle|maison d habitation|immeuble|lotissement"
    "|quartier|hameau|homes|housing|residence|menages|foyer|domicile",
    "devices": "appareil|appareil a domicile|appareil respiratoire|respirateur|oxygene|oxygene a domicile"
    "|patient a haut risque vital|patients a haut risque vital|phrv|dialyse a domicile|personne appareillee"
    "|personnes appareillees|personnes sous appareil|personnes qui dependent d un appareil"
    "|personnes dependantes d un appareil|people who depend on a device|devices",
    "other": "autre|autres|other|divers",
}
PEOPLE_ALIASES: Mapping[str, str] = {
    "everybody": "tout le monde|tous|toutes|tout public|tous publics|grand public|population|habitant|riverain"
    "|everybody|everyone|all|general public",
    "elderly": "personne agee|personnes agees|aine|senior|retraite|3e age|troisieme age|elderly|older people"
    "|elderly people",
    "children": "enfant|eleve|jeune|bebe|nourrisson|scolaire|children|child|pupil|petite enfance",
    "patients": "patient|malade|hospitalise|resident medicalise",
    "disabled": "personne handicapee|personnes handicapees|handicap|handicape|situation de handicap"
    "|personnes en situation de handicap|personne en situation de handicap|pmr|disabled|disabled people"
    "|people with a disability",
    "devices": "personne appareillee|personnes appareillees|appareille|sous appareil|respirateur|sous oxygene"
    "|oxygene|phrv|patient a haut risque vital|patients a haut risque vital|personnes qui dependent d un appareil"
    "|personnes dependantes d un appareil|devices|people who depend on a device",
    "isolated": "isole|personne isolee|personnes isolees|personnes seules|personne seule|seul"
    "|personnes seules ou loin|personnes seules ou eloignees|personnes isolees ou seules|isolated"
    "|people who live alone or far|lives alone",
}
MAX_ABBREVIATION_LENGTH = 3


def find_kind(value: str, names: Mapping[str, str]) -> str:
    """Return the code of the kind that the text starts with, or "". `names` is a table such as PLACE_ALIASES.

    A short alias, such as an abbreviation, must be the whole text to match.
    """
    if value in names:
        return value
    words = " ".join(word.removesuffix("s") for word in text.tokenize(value))
    return next(
        (
            code
            for name, code in _sort_aliases(tuple(names.items()))
            if words == name or (len(name) > MAX_ABBREVIATION_LENGTH and words.startswith(f"{name} "))
        ),
        "",
    )


def guess_kind(value: str, names: Mapping[str, str]) -> str:
    """Return the code of the first kind named anywhere in the text, or "": `Ancienne école` gives "school"."""
    words = text.tokenize(value)
    starts = (find_kind(" ".join(words[at:]), names) for at in range(len(words)))
    return next((code for code in starts if code), "")


@lru_cache(maxsize=8)
def _sort_aliases(names: Iterable[tuple[str, str]]) -> list[tuple[str, str]]:
    pairs = [
        (" ".join(word.removesuffix("s") for word in name.split()), code)
        for code, aliases in names
        for name in [code.replace("_", " "), *aliases.split("|")]
    ]
    return sorted(pairs, key=lambda each: len(each[0]), reverse=True)
