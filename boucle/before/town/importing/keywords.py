"""Keywords for guessing the type and the owner of imported sites at risk (`Stake`) and resources (`Means`)."""

from collections.abc import Mapping

from boucle.foundation.core import honorifics
from boucle.foundation.files.cells.kinds import PLACE_ALIASES


def _join_place_keywords(*codes: str) -> str:
    return "|".join(PLACE_ALIASES[code] for code in codes)


STAKES: Mapping[str, str] = {
    "hospital": _join_place_keywords("hospital"),
    "care": _join_place_keywords("care_home"),
    "school": _join_place_keywords("school", "nursery"),
    "crowd": "salle des fetes|salle polyvalente|gymnase|mairie|maison communale|hotel de ville|eglise|cinema|theatre"
    "|erp|etablissement recevant du public|centre commercial|mediatheque|bibliotheque|stade|piscine|"
    + _join_place_keywords("shop"),
    "network": _join_place_keywords(
        "pump", "reservoir", "treatment", "feeder", "substation", "mast", "exchange", "gas", "heat"
    ),
    "industry": "usine|industrie|seveso|icpe|site industriel|entreprise|factory",
    "farm": _join_place_keywords("farm", "milking"),
    "heritage": "patrimoine|musee|monument|monument historique|archives|museum",
    "camp": "camping|aire d accueil|gens du voyage|campsite",
    "priority": "site prioritaire|usager prioritaire|client prioritaire",
    "vulnerable": "personne vulnerable|personnes vulnerables|personne fragile|"
    + _join_place_keywords("devices", "homes"),
}
MEANS: Mapping[str, str] = {
    "energy": "groupe electrogene|generateur|batterie|onduleur|chauffage|poele|radiateur|projecteur|eclairage|lampe"
    "|electricite|electrique|carburant|jerrican|rallonge|enrouleur|pile"
    "|cuve a fioul|cuve a gasoil|generator|heater",
    "water": "pompe|motopompe|tonne a eau|citerne|eau|vide cave|water|pump|eau en bouteille|eau potable|eau minerale",
    "machine": "tracteur|pelle|pelleteuse|tractopelle|tronconneuse|chargeur|engin|outil|outillage|elevateur|nacelle"
    "|saleuse|lame|sel|debroussailleuse|echelle|brouette|balai|raclette|nettoyeur|machine|tractor|chainsaw",
    "transport": "camion|camionnette|vehicule|minibus|bus|autocar|car|remorque|voiture|fourgon|bateau|barque|4x4"
    "|benne|truck|boat",
    "lodging": "lit|lit de camp|matelas|couverture|tente|couchage|duvet|sac de couchage|hebergement|table|banc|chaise"
    "|barnum|chapiteau|tonnelle|bed|blanket",
    "supply": "nourriture|repas|vivre|ravitaillement|conserve|percolateur|marmite|vaisselle|food",
    "sign": "barriere|panneau|cone|signalisation|rubalise|balise|barrier|road sign|sac de sable|sac a sable"
    "|batardeau|barriere anti inondation|boudin anti inondation|sandbag",
    "radio": "radio|talkie walkie|megaphone|porte voix|sirene|sono|haut parleur|telephone|communication|loudspeaker",
    "care": "defibrillateur|trousse|brancard|premiers secours|secours|pharmacie|masque|first aid",
    "people": "agent|benevole|equipe|personnel|volontaire|volunteer|personne",
}
OWNERSHIP: Mapping[str, str] = {
    "own": "propre|a la commune|de la commune|commune|communal|communale|municipal|municipale|mairie|ville|cpas|ccas"
    "|interne|service des travaux|services techniques|service technique|regie|voirie|espaces verts|cantine",
    "private": "prive|privee|particulier|entreprise|agriculteur|convention|sous convention|location|loue|gaec|earl|sarl"
    "|scea|ferme|garage|association|asbl|sprl|srl|sas|ets|" + "|".join(sorted(honorifics.CIVIL - {"m"})),
    "pooled": "mutualise|mutualisee|partage|partagee|intercommunal|intercommunale|intercommunalite|en commun"
    "|communaute|agglomeration|agglo|metropole|syndicat",
}
# An owner named with these words alone is the plan's own commune.
OWN_WORDS = frozenset(OWNERSHIP["own"].replace("|", " ").split()) | frozenset(
    "l le les d du et atelier ateliers centre police municipaux communaux".split()
)
