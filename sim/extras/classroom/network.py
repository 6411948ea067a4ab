"""Find the addresses at which phones can reach this machine."""

from __future__ import annotations

import re
from ipaddress import IPv4Address
from typing import NamedTuple

lazy import ifaddr

_VIRTUAL_ADAPTERS = (
    r"docker|podman|lxc|br-|bridge1\d\d|veth|virbr|vbox|virtual|vmnet|vmware|hyper-v|wsl|u?tun|tap|wg|zt|vpn|tailscale"
    r"|bluetooth"
)
"""Pattern for the names of virtual and tunnel adapters."""
_WIRELESS_ADAPTERS = r"wl|wi-?fi|wireless|airport"

_HOTSPOTS = (
    (r"wi-?fi direct|hosted network", r".*"),  # Windows
    (r"bridge1\d\d", r"192\.168\.[23]\.1"),  # macOS; bridges with other addresses belong to virtual machines
    (_WIRELESS_ADAPTERS, r"10\.42\.\d+\.1"),  # Linux with NetworkManager
    (r"u?ap\d", r".*"),  # Linux with hostapd
)
"""Patterns for the adapter's name and the address of a hotspot. One that is switched off has no routable address."""

_KINDS = ("hotspot", "Wi-Fi", "network", "virtual")
"""Kinds of network, starting with the one that phones are most likely to be on."""


class NetworkAddress(NamedTuple):
    """An IPv4 address of this machine, with the kind of its network and the name of its adapter."""

    host: str
    kind: str
    adapter: str


def list_network_addresses() -> list[NetworkAddress]:
    """List this machine's IPv4 network addresses, starting with the one that phones are most likely to reach."""
    addresses = []
    for adapter in ifaddr.get_adapters():
        names = f"{adapter.name} {adapter.nice_name}".lower()
        ips = [IPv4Address(entry.ip) for entry in adapter.ips if entry.is_IPv4]
        hosts = [str(ip) for ip in ips if not ip.is_loopback and not ip.is_link_local]
        addresses += [NetworkAddress(host, _classify_network(names, host), adapter.nice_name) for host in hosts]
    return sorted(addresses, key=lambda address: _KINDS.index(address.kind))


def _classify_network(adapter_names: str, host: str) -> str:
    """Return which of `_KINDS` an address belongs to."""

    def is_named(pattern: str) -> bool:
        return bool(re.search(rf"\b({pattern})", adapter_names))

    if any(is_named(name) and re.fullmatch(address, host) for name, address in _HOTSPOTS):
        return "hotspot"
    if is_named(_VIRTUAL_ADAPTERS):
        return "virtual"
    return "Wi-Fi" if is_named(_WIRELESS_ADAPTERS) else "network"
