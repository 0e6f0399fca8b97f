"""The register of vulnerable people: kept between campaigns, with an access log and a retention period."""
