"""The register of vulnerable people, with its access log and retention period."""
