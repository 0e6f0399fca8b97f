"""Read each publisher's answers and files."""
