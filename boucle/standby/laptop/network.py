"""The laptop's address on the local network."""

import fcntl
import ipaddress
import socket
import struct
from contextlib import suppress

from boucle.standby.laptop.state import State

SIOCGIFADDR = 0x8915  # Linux: read an interface's IPv4 address
VIRTUAL_PREFIXES = ("docker", "br-", "virbr", "veth", "tun", "wg")


def list_origins(current: State) -> list[str]:
    """Return the URLs at which phones can reach the laptop; none if it is on no network."""
    hosts = _list_addresses() if current.host in ("0.0.0.0", "::") else [current.host]
    return [f"http://{f'[{host}]' if ':' in host else host}:{current.port}" for host in hosts]


def _list_addresses() -> list[str]:
    addresses = []
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as probe:
        for _index, name in socket.if_nameindex():
            with suppress(OSError):  # the interface has no address, or this is not Linux
                if not name.startswith(VIRTUAL_PREFIXES):
                    addresses.append(
                        socket.inet_ntoa(fcntl.ioctl(probe, SIOCGIFADDR, struct.pack("256s", name.encode()))[20:24])
                    )
    if not addresses:
        with suppress(OSError):
            addresses = socket.gethostbyname_ex(socket.gethostname())[2]
    return [address for address in addresses if not ipaddress.ip_address(address).is_loopback]
