"""The interview: a questionnaire whose answers turn a country's model plan into a complete draft."""
