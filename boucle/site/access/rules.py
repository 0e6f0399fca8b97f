"""What each kind of route refuses to a read-only member."""

from boucle.foundation.accounts.enums import Access, Right
from boucle.foundation.accounts.models import User


def find_missing_right(user: User, access: Access | None, *, is_write: bool) -> Right | None:
    """Return the right that a member who cannot operate lacks for a route. Only a download costs a query."""
    if access in (Access.EXPORT, Access.DOCUMENT):
        return None if user.scopes.filter(can_export=True).exists() else Right.EXPORT
    if access == Access.HEALTH:
        return None if user.is_staff else Right.OPERATE
    operates = access == Access.OPERATE or (is_write and access == Access.ROOM)
    manages = access == Access.MANAGE or (is_write and access == Access.MEMBER)
    return Right.OPERATE if operates or (manages and user.is_observer) else None
