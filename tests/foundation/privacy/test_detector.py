"""The one table of personal details, and the agreement of those who use it."""

import pytest

from boucle.before.plans.importing.engine import personal_data as plan_import
from boucle.commons.opendata.engine import privacy as fiche_import
from boucle.during.mutual_aid.engine import privacy as mutual_aid
from boucle.foundation.privacy import addresses, detector
from boucle.foundation.privacy.detector import Detail

# Each detail is between braces.
CASES = {
    Detail.PHONE: [
        "Appeler le {06 39 98 00 12} avant midi.",
        "Appeler le {+33 (0)6 39 98 00 12} avant midi.",
        "le {06\u00a039\u202f98\u00a000\u00a012}",
        "Appeler le {06 - 39 - 98 - 00 - 12}.",
        "{04 65 71 00 00} / {06.39.98.00.12}",
        "le 14/07/2021 {0639980012},{0639980013}",
        "{0470/12.34.56} ou {04/200.00.15}",
        "au {+32 470 12 34 56}, au {+262 (0)6 39 98 00 12} ou au {6 39 98 00 12}",
    ],
    Detail.EMAIL: ["Écrivez à {zoe.martin@exemple.be}."],
    Detail.NAME: [
        "{Mme ROUX} est restée seule.",
        "Il faut prévenir {madame Roux} avant midi.",
        "Il faut prévenir le {docteur Roux} avant midi.",
        "J’ai vu {M. Noël} et la {famille Le Goff}.",
        "sur place {Mme A. Roux} attend",
        "contacter {Anne Roux}",
    ],
    Detail.HOUSE_NUMBER: [
        "Fuite au {12 rue des Lilas}, côté cour",
        "{Rue des Lilas 12}, 4020 Liège",
        "Elle est {rue des Lilas 12}, à l’étage.",
        "Il habite {quai Brizeux, 4}, au fond.",
    ],
    Detail.ACCESS_CODE: ["Le {code de la porte est 4521A}.", "La {clé est sous le pot}."],
    Detail.POSSIBLE_NAME: ["Le docteur est venu. {Marie Lambert} aussi.", "voir {MARTIN Anne} ou {A. Martin}"],
}
HARMLESS = [
    "La crue du 14/07/2021 10 h a été forte.",
    "Du 06/07/2021 10 h au 2021-07-08 12 30",
    "Ouvert 07.30 - 12.00 / 14.00 - 18.00",
    "En 2026 il y avait 4310 foyers, 14 et 22.",
    "45.0612345678, 4.91234567",
    "La rue du 11 Novembre est fermée depuis 18 h 30",
    "Rue de la Gare fermée le 12 mars de 8 h à 19 h, appelez le 112",
    "La famille peut revenir avenue Jean Jaurès dès 2027",
    "La Laïta déborde quai Brizeux, 4,10 m. Restez chez vous.",
    "Fermeture rue M. Berthelot et rue du Docteur Roux",
    "Appelez le docteur. Madame la maire arrive.",
]


def unmark(marked):
    return marked.replace("{", "").replace("}", "")


@pytest.mark.parametrize(("detail", "marked"), [(detail, each) for detail, texts in CASES.items() for each in texts])
def test_each_detail_is_found_with_its_type(detail, marked):
    spans = detector.find(unmark(marked), {*detector.LIKELY, detail})
    assert [(span.type, span.text) for span in spans] == [
        (detail, part.split("}")[0]) for part in marked.split("{")[1:]
    ]


@pytest.mark.parametrize("text", HARMLESS)
def test_dates_measures_and_streets_are_not_personal(text):
    assert detector.find(text) == []


@pytest.mark.parametrize("detail", [*detector.CONTACT, Detail.NAME, Detail.ACCESS_CODE])
def test_every_policy_holds_back_the_same_phones_names_and_codes(detail):
    for text in map(unmark, CASES[detail]):
        assert plan_import.has_personal_data(text, set()), text
        assert fiche_import.find_personal_text([text], "BE"), text
        assert mutual_aid.find_private_detail(text, identity="", public=""), text


def test_mutual_aid_lets_a_date_and_time_through():
    assert mutual_aid.find_private_detail(HARMLESS[0], identity="", public="") == ""


def test_a_known_place_is_not_a_possible_name():
    assert detector.find("Le bus va de La Brouck à Prayon Haut.", Detail, places={"La Brouck", "Prayon"}) == []


def test_overlapping_details_are_masked_whole():
    text = "Au 12 rue Jean Moulin, le digicode 4521A de Mme Roux."
    assert detector.mask(text, detector.find(text, Detail)) == "Au […], le […] de […]."


def test_an_address_loses_its_house_number() -> None:
    written = ("12 bis, rue des Lilas", "rue des Lilas 12", "École, 3 place du Marché", "rue du 8 Mai 1945")
    assert [addresses.strip_house_number(each) for each in written] == [
        "rue des Lilas",
        "rue des Lilas",
        "École, place du Marché",
        "rue du 8 Mai 1945",
    ]
