"""What public sources say about a town, offered to it as suggestions."""
