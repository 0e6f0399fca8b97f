"""Field surveys: a grid of questions, interviews at several sites, coded passages and a comparison of the sites."""
