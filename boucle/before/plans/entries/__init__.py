"""The rows of a section's structured list, such as risks, shelters, resources or the phone directory."""
