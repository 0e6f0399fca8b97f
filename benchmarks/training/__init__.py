"""Train the classifiers whose weights ship with Boucle. None of this is in the wheel."""
