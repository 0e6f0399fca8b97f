"""Take up a lead or fieldwork without a profile: the request goes to a coordinator, who passes it on."""
