"""The routes that a resident needs in a crisis. Their pages also exist in Dutch and German."""

BY_NAMESPACE = {
    "site": "home short_notice territory",
    "crisis": (
        "public_alerts check_address declare follow report_signal revise_report withdraw_report restore_report "
        "erase_report sign_up confirm_subscription subscription"
    ),
    "moderation": "situation_public",
    "offline": "saved",
}
RESIDENT_ROUTES = frozenset(f"{space}:{name}" for space, names in BY_NAMESPACE.items() for name in names.split())
