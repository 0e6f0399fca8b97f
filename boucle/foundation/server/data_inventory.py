"""What this package stores about people, why and for how long."""

from boucle.foundation.personal_data.registry import declare_impersonal

declare_impersonal("running", Heartbeat="name", Failure="route error place", StoredSetting="name value file")
