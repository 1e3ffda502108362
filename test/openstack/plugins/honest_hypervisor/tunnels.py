"""The ipip driver for a guest whose host kernel lacks it. Packets leave through the guest's port as protocol 4, as the kernel's would."""

import contextlib
import errno
import os
import runpy
import select
import socket
import subprocess
from pathlib import Path

from lab import place

create_device = runpy.run_path(str(place.here.parent / "support/clusters/ip-in-ip.py"))["device"]


def kernel_has_tunnels() -> bool:
    return "tunl0" in dict(socket.if_nameindex()).values()


def serve(peers: Path, link_mtu: int) -> None:
    """Keeps a device for each machine of the network, under the name that kube-router looks for before it creates one."""
    if kernel_has_tunnels():
        return
    wire = socket.socket(socket.AF_INET, socket.SOCK_RAW, socket.IPPROTO_IPIP)
    devices: dict[str, int] = {}
    while True:
        for peer in set(os.listdir(peers)) - set(devices):
            # kube-router may delete the device before it is up; the first read then fails, and it is created again
            with contextlib.suppress(subprocess.CalledProcessError):
                devices[peer] = create_device(peer, link_mtu)
        readable = select.select([wire, *devices.values()], [], [], 1)[0]
        if wire in readable:
            packet, (sender, _) = wire.recvfrom(65535)
            header_length = (packet[0] & 15) * 4
            with contextlib.suppress(OSError, KeyError):
                os.write(devices[sender], packet[header_length:])
        for peer, device in list(devices.items()):
            try:
                if device in readable:
                    wire.sendto(os.read(device, 65535), (peer, 0))
            except OSError as problem:
                # any other failure is a lost packet
                if problem.errno == errno.EBADFD:
                    os.close(devices.pop(peer))
