"""Common given names in France and Belgium."""

from boucle.foundation.core.text import tokenize

GIVEN_NAMES = frozenset(
    """
    ahmed alain alexandre alice andre anne annie antoine aurelie bernard brigitte bruno camille caroline catherine
    celine chantal charles chloe christian christine christophe claire claude colette corinne daniel danielle david
    denise didier dominique elisabeth elodie emilie emma eric fatima florence francois francoise frederic georges gerard
    guillaume guy helene henri hugo isabelle jacqueline jacques jean jeanne jerome joseph julie julien karim laura
    laurence laurent lea louis louise luc lucas lucie manon marc marcel maria marie martine mathieu maxime michel
    michele mohamed monique nadia nathalie nicolas nicole odette odile olivier pascal patricia patrick paul pauline
    philippe pierre rene robert roger sandrine sarah sebastien simone sophie stephane stephanie suzanne sylvie therese
    thierry thomas valerie veronique vincent yves yvette agnes albert annick arlette arnaud baudouin beatrice benoit
    bernadette cecile cedric christiane claudine delphine denis emmanuel etienne evelyne fabienne fabrice fernand
    francine francis franck freddy genevieve germaine ghislaine gilbert gilles ginette herve huguette jeannine
    jocelyne joel joelle josette josiane liliane lucien lucienne madeleine marguerite maryse maurice micheline mireille
    nadine paulette raymond raymonde regine renee roland samir serge solange virginie willy xavier yvonne zoe
    """.split()
)


def starts_with_given_name(text: str) -> bool:
    return not GIVEN_NAMES.isdisjoint(tokenize(text)[:1])
