"""French and English words and patterns that recognise a file's column headers, categories and row statuses.

A *target* is the form field that a column fills. *Folded* text is in lower case, without accents.
"""

import re
from collections.abc import Iterable

from boucle.commons.imports import columns
from boucle.foundation import files

ID, KEYWORDS, POSTAL_CODE, SOURCE = "id", "keywords", "postal_code", "source"
DETAILS = "details"  # listed in the description
DATES = "dates"  # a single day, or a period
HEADING_COLUMNS = frozenset({"Heading above the row", "Intertitre"})  # added by the import, in the user's language
CONTACTS = ("contact_name", "contact_email", "contact_phone", "contact_street")

# The folded headers of each target. The first one found in the file is used.
HEADERS: dict[str, str] = {
    "id": "id|identifiant|uuid|code|ref|reference|numero|n|no|id structure|key|cle|pivot|id fiche",
    "title": "titre|title|nom de l initiative|nom initiative|nom de l action|titre de la fiche|bf titre"
    f"|{columns.PLACE_NAME}|nom de l association|nom association|label|initiative|action|association|organisme"
    "|objet|materiel|equipement|vehicule|activite|service",
    "text": "description|descriptif|texte|text|presentation|presentation resume|presentation detail|resume|detail"
    "|descriptionmore|commitment|details|contenu|objet|abstract|activite|activites"
    "|summary|quoi|materiel|besoins",
    "theme": "theme|themes|thematique|thematiques|taxonomie|categorie|categories|category|categoriesfull|rubrique"
    "|domaine|type|secteur|taxonomy|services|typologie|famille|domaine d activite",
    "keywords": "etiquettes|tags|mots cles|motscles|keywords|labels|mot cle",
    "address": f"{columns.ADDRESS}|addr housenumber|addr street|complement adresse|ou",
    "postal_code": columns.POSTAL_CODE,
    "commune": f"{columns.COMMUNE_WORDS}|commune insee|{columns.COMMUNE}|{columns.COMMUNE_CODE}",
    "point": columns.POINT,
    "lat": columns.LATITUDE,
    "lon": columns.LONGITUDE,
    "hours": "opening hours|openhours|openhoursmoreinfos|openhours more infos|horaires|horaire|hours"
    "|horaires ouverture|horaires d ouverture|heures d ouverture|horaires accueil|jours et horaires|ouverture|quand",
    "starts_on": "debut|date debut|date de debut|start|start date|starts on|du|a partir du",
    "ends_on": "fin|date fin|date de fin|end|end date|ends on|jusqu au|au",
    "dates": "date|dates|date de l evenement|periode|date et heure",
    "access": "acces|accessibilite|access|modalites d acces|modalites acces|implantation",
    "organisation": "organisation|organisme|porteur|association|structure|operator|organization|organisateur"
    "|nom du porteur|porteur de projet|nom de la structure|nom structure|nom de l association|nom association"
    "|structure parente|porte par",
    "public_phone": f"{columns.PHONE}|telephone public|{columns.LANDLINE}|contact phone",
    "public_email": f"{columns.EMAIL}|courriels|courriel public|contact email",
    "public_url": "site|site web|site internet|url|website|web|lien|page web|page|facebook|adresse du site"
    "|site ou page facebook|contact website",
    "contact_name": columns.CONTACT_NAME,
    "contact_email": "courriel prive|email prive|email du contact|mail contact|courriel contact|email contact",
    "contact_phone": columns.PRIVATE_PHONE,
    "source": "source|provenance|origine des donnees|producteur",
    "variety": "variety",
    "side": "side|sens",
    "audiences": "audiences|public|publics|public cible|public vise|beneficiaires|pour qui|publics accueillis"
    "|publics specifiquement adresses|age|ages|tranche d age|tranches d age|age des enfants|ages concernes|age range",
    "is_full": "is full|complet",
    "language": "langue|language|lang",
    # OpenStreetMap tags; unknown columns are ignored until the user maps them.
    "details": "amenity|shop|building|healthcare|emergency|dispensing|cuisine|wheelchair"
    f"|{columns.HEAD_COUNT}|{columns.QUANTITY}",
}
# In a directory of associations, an address after one of these columns is usually the officer's home.
OFFICER_HEADER = re.compile(r"\b(pdt|presidente?|secretaire|tresoriere?|correspondante?|proprietaire)\b")
REMARK_HEADER = re.compile(r"observation|\bobs\b|remarque|comment|\bnotes?\b|precision|\binfo|divers|suivi|^\d+$")
GEOCODING_HEADER = re.compile(r"geocod|(precision|qualite) (de |du )?(la )?((geo)?loc|position|xy)")
# These only help to find the header row. Remarks may say "vit seule, code 1234", so the user must map them.
UNMAPPED_HEADERS = "commentaire|commentaires|notes|prenom|jours|heures|matin|apres midi"
MULTI_COLUMN_TARGETS = frozenset({"text", "keywords", "address", "theme", "details", "contact_name", "audiences"})

# Patterns for the headers that HEADERS does not list. The first match gives the target, unless another column already
# has that target. The target "" means that the column is ignored.
UNLISTED = columns.Matcher(
    patterns={
        "": r"horodat|timestamp|\bmaj\b|mise a jour|modifi|creation|saisi|interne|confidenti|observation|remarque|fax"
        rf"|{GEOCODING_HEADER.pattern}"
        r"|commentaire|comments?$|^notes?\b"
        r"|siret|rgpd|consent|code (d acces|porte|alarme)|digicode|\bcles?\b"
        r"|naissance|\bnee? le\b|birth|geboorte|anniversaire|\bdeces\b|adhesion|inscription|embauche",
        "postal_code": r"\bcode post|\bcp\b|\bzip\b",
        "lat": r"(\b(lat|latitude)|^(coord\w* )?y)\b(?! a)(?!.*\w{9})",
        "lon": r"\b(lon|lng|longitude|x)\b(?!.*\w{9})",
        "public_email": r"\b(e?mails?|courriels?|mel)\b",
        "public_phone": r"\b(tel|telephones?|phone|standard)\b",
        "public_url": r"\b(web|internet|url|website|facebook)\b",
        "commune": rf"\b({columns.COMMUNE_WORDS})\b",
        "address": rf"\b({columns.ADDRESS_WORDS}|localisation)\b",
        "hours": r"\b(horaires?|hours|permanences?|jours? d ouverture)\b",
        "details": r"^heures? (de )?(debut|fin)\b|\b(capacite|places|lits|tarifs?|prix|quantite|conditions?|gratuit)\b",
        "starts_on": r"\b(debut|start|date d ouverture|a partir)\b",
        "ends_on": r"\b(fin|end|date de fermeture|jusqu)\b",
        # Match only the date of an event. Other "Date de …" columns are often about a person.
        "dates": r"^dates? .*\b(evenement|manifestation|atelier|action|activite|animation|collecte|distribution|seance"
        r"|reunion|prevue|rendez vous|horaires?|heures?|event)s?\b",
        "is_full": r"^(est )?(complet|plein|sature)\b",
        "theme": r"\b(themes?|thematiques?|categories?|rubriques?|type d|type de|nature|domaine)\b",
        "text": r"\b(descripti\w+|presentation|proposez|proposes?|offres?|precisions?|infos?|informations?)\b",
        "title": r"^(nom|name|naam|intitule|titre|enseigne)\b|^(commerce|magasin|boutique|salle|entreprise|lieu d)\b",
    }
)
HOUSE_NUMBER_HEADER = re.compile(rf"({columns.HOUSE_NUMBER})(?P<street> (de |dans )?(la )?(rue|voie|maison|police))?")
STREET_HEADER = re.compile(rf"(nom |libelle |type )?(de )?(la )?({columns.ADDRESS_WORDS})")
STREET = re.compile(r"\b(rue|avenue|av|boulevard|bd|place|chemin|route|impasse|allee|quai|chaussee|square|cours)\b")

# These columns serve as the title if the file has an address column and no title column.
PLACE_HEADERS = frozenset("lieu place site location endroit".split())
ADDRESS_HEADERS = frozenset(columns.STREET.split("|"))

# Filler words in headers: “Téléphone de la structure” is a telephone.
LINKING_WORDS = frozenset("bf d de du des l la le les a au aux un une en et the of votre vos notre".split())
GENERIC_NOUNS = frozenset(
    "action asso association dispositif equipement etablissement evenement initiative lieu organisation organisme"
    " projet service structure".split()
)
# Header words that denote a person: such columns are never published.
PERSON_WORDS = files.ROLE_WORDS | frozenset(
    "adherent benevole personne prive privee perso personnel personnelle personnels personnelles personal"
    " private tenu tenue".split()
)
PHONE_WORDS = frozenset(f"{columns.PHONE_WORDS}|num|numero".split("|"))
EMAIL_WORDS = frozenset("courriel e email mail mel".split())
NAME_WORDS = frozenset("civilite name nom prenom prenoms".split())
FIRST_NAME_HEADERS = frozenset(columns.FIRST_NAME.split("|"))
PERSON_NAME_HEADERS = FIRST_NAME_HEADERS.union(columns.LAST_NAME.split("|"))

# These columns identify a file that Boucle exported. EXPORT_MAPPING gives each column's target.
EXPORT_SIGNATURE = frozenset({"reference", "kind", "state", "published_at", "review_on"})
EXPORT_MAPPING: dict[str, str] = {
    **{name: name for name in "id title text theme address lat lon source language variety side audiences".split()},
    **{name: name for name in "starts_on ends_on hours access organisation is_full".split()},
    "territory": "commune",
    "phone": "public_phone",
    "email": "public_email",
    "website": "public_url",
}

# Audience value → words that files use for it.
AUDIENCE_SYNONYMS: dict[str, frozenset[str]] = {
    value: frozenset(synonyms.split())
    for value, synonyms in {
        "families": "famille familles parent parents family families",
        "elderly": "age ages agee agees aine aines senior seniors retraite retraites elderly older",
        "disabled": "handicap handicape handicapes handicapees pmr disabled disability",
        "young": "enfant enfants jeune jeunes ado ados adolescents etudiant etudiants eleves scolaires children youth",
        "alone": "isole isoles isolee isolees seul seuls seule seules alone",
        "homeless": "sdf abri domicile homeless",
        "professionals": "entreprise entreprises commercants producteurs agriculteurs professionnels businesses",
        "carers": "aidant aidants soignant soignants carers",
    }.items()
}
EVERYBODY_WORDS = frozenset("tout tous toute toutes everybody everyone all any".split())
# These words are ignored when matching an audience. Any other word may narrow the audience, as in “femmes seules”.
AUDIENCE_FILLERS = LINKING_WORDS | frozenset(
    "personne personnes people public publics pour for situation sans fixe monde ouvert gens qui vivent vivant".split()
)
NEGATION = re.compile(
    r"\b(sauf|pas|non|hors|ni|excepte|exclu\w*|interdit\w*|except|not|no)\b|\bsans\b(?! (abri|domicile))"
)
STATUS_HEADER = re.compile(r"\b(statut|status|etat|situation|actif)\b")
# A row is skipped if it has a yes under EXCLUDING_HEADER, or a no under INCLUDING_HEADER.
EXCLUDING_HEADER = re.compile(
    r"(a )?ne pas (publier|diffuser|afficher)|do not publish|non publi\w+|masquer?"
    r"|((adresse|lieu|fiche) )?(confidentiel(le)?|secrete?)|(confidential|secret|vertrouwelijk|geheim)( add?ress?)?"
    r"|confidentialite"
    r"|(a )?ne pas (communiquer|divulguer)"
    r"|a (supprimer|retirer)|(fermee?|annulee?|supprimee?|closed|cancelled)( definitivement)?"
)
INCLUDING_HEADER = re.compile(r"visible|actif|active|en activite|en service|(encore |toujours )?ouverte?")
CONSENT_HEADER = re.compile(  # only a yes lets the row be imported; "en attente" does not
    r"(a )?(publier|diffuser|afficher)|publiable|diffusable|publish|publication|diffusion"
    r"|(accord|autorisation|consentement|ok) (\w+ ){0,3}(publi|diffus)\w+.*"
)
EXCLUDING_REMARK = re.compile(
    r"\b(ne|souhaite|veut) (pas|plus) (\w+ ){0,3}?(publi[eé]|diffus|figurer|appara[iî]tre)|do not publish|liste rouge"
    r"|^ferm[eé]e? (depuis|d[eé]finitiv|jusqu.[aà] nouvel)|^(a ferm[eé]|n.existe plus)\b",
    re.IGNORECASE,
)
CLOSED_STATUS = re.compile(
    r"\b(fermee?|annulee?|supprimee?|terminee?|suspendue?|inactif|closed|cancelled|n existe plus"
    r"|hors service|pas encore ouverte?|en panne)\b"
)

# Theme slug → words that files use for it.
THEME_SYNONYMS: dict[str, str] = {
    "manger": "nourriture alimentation alimentaire restauration food repas cuisine maraicher jardin agriculture",
    "courses-producteurs": "amap producteur producteurs epicerie marche groceries bio",
    "repas-chauds": "soupe soupes cantine",
    "nettoyage-reparation": "nettoyage deblaiement",
    "aide-alimentaire": "epicerie-sociale colis restos-du-coeur",
    "soins": "sante hopital hopitaux clinique health hospital defibrillateur secours bien-etre soin soins medical",
    "protections": "masque masques mask masks respirator respirators gant gants gloves blouse blouses gown gowns"
    " visiere visieres shield shields goggles sanitizer disinfecting desinfectant gel",
    "pharmacies": "pharmacie pharmacies pharmacy medicament medicaments",
    "medecins-infirmiers": "medecin medecins infirmier infirmiers docteur cabinet",
    "chaleur": "chauffage froid",
    "recharge": "energie energies electricite energy recharge",
    "eau": "eau water fontaine",
    "enfants": "enfance enfant enfants parents parentalite famille jeunesse",
    "trajets": "mobilite transport transports deplacement velo mobility",
    "liens": "manifestation rassemblement reunion rencontre fete solidarity solidarite entraide"
    " citoyennete citoyen lien isolement voisinage lien-social democratie",
    "logement": "habitat logement hebergement housing eco-construction construction",
    "meubles-materiel": "materiel equipement 0dechet zerodechet dechet dechets recyclage reemploi ressourcerie"
    " recycling reparation don",
    "savoirs": "education formation apprentissage ecole learning",
    "culture": "culture culturel art arts musique spectacle mediatheque bibliotheque lecture",
    "entreprises": "economie economy entreprise entreprises commerce finance",
    "animaux": "animaux animal veterinaire",
    "droits": "droit droits administratif juridique demarches ccas",
    "numerique": "numerique logiciel logiciels informatique digital",
    "activite-physique": "sport sports",
    "lieux-frais": "nature environnement biodiversite ecologie parc",
    "danger": "alerte abri abris danger risque",
}


def is_own_export(columns: Iterable[str]) -> bool:
    return set(columns) >= EXPORT_SIGNATURE
