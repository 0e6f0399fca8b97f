"""The address check: a resident types an address, and reads the order that holds it. The address is not kept."""
