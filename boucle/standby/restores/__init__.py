"""What a site that was restored from a backup keeps, so that the laptop can send it what it lost."""
