"""How grave an item is, where it is listed, and what it is to its household."""

from enum import IntEnum


class Rank(IntEnum):
    """Gravest first. Within a rank, whatever has been due for longest comes first."""

    DANGER = 0  # somebody says that a person is in danger
    POSSIBLE_DANGER = 1  # only the detector, or a silence, says so
    TRANSPORT = 2  # asked for, under an order to leave
    URGENT = 3  # about nobody in particular, such as an alert to approve
    PRESUMED_TRANSPORT = 4
    REFUSAL = 5  # to obey an order to leave
    OTHER = 6


class Tab(IntEnum):
    WAITING = 0
    ONGOING = 1  # somebody is on it. It waits again once its time has passed.
    TASKS = 2  # the plan's


class Part(IntEnum):
    """What an item says about its household. One emergency may have several items, and must count once."""

    OTHER = 0
    STATUS = 1  # how the household is
    REPORT = 3
    UNREAD_REPORT = 4
    WIDER_REPORT = 5  # it is also about somebody else
    REQUEST = 6
