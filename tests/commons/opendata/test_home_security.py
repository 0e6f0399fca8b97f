"""Keys, codes and absences are held back, and ambiguous days are flagged."""

from boucle.commons.opendata.engine import privacy, schedules


def test_keys_codes_and_absences_are_personal_but_ordinary_words_are_not():
    held = [
        "La clé est sous le pot de fleurs",
        "Clé chez la voisine au n° 22",
        "Boîte à clés",
        "Alarme : 12A4",
        "Maison vide en août",
    ]
    ordinary = [
        "Clé USB disponible",
        "Mots-clés : aide",
        "Mots clés : aide",
        "Projet clé en main dans la commune",
        "Code postal 30250",
    ]
    assert [each for each in held + ordinary if privacy.find_personal_text([each], "FR")] == held


def test_two_days_with_a_dash_are_ambiguous_unless_they_span_a_working_week():
    cells = ["Mardi - Jeudi 9h-12h", "lun-ven 9h-12h", "lundi-mercredi-vendredi 9h-12h", "du mardi au jeudi 9h-12h"]
    assert list(map(schedules.find_ambiguous_days, cells)) == ["mardi - jeudi", "", "", ""]
