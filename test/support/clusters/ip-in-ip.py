"""Tunnels of IP in IP for a machine whose kernel has none: ip-in-ip.py LOCAL REMOTE...

Run on the machine, as root, before kube-router looks for its tunnels. Makes a device for each remote machine by the name that
kube-router gives it, and is what the kernel's own would be: what goes into the device leaves as a packet of protocol 4 from
machine to machine, and what arrives so comes out of it. Ends when kube-router takes the last device away.
"""

import errno
import fcntl
import hashlib
import os
import select
import socket
import struct
import subprocess
import sys

SET_DEVICE, TUN, NO_HEADER = 0x400454CA, 0x0001, 0x1000


def name_of(remote):
    # as kube-router's generateTunnelName
    return "tun-" + hashlib.sha256(remote.replace(".", "").encode()).hexdigest()[:11]


def device(remote, link_mtu):
    opened = os.open("/dev/net/tun", os.O_RDWR)
    name = name_of(remote)
    fcntl.ioctl(opened, SET_DEVICE, struct.pack("16sH22x", name.encode(), TUN | NO_HEADER))
    # as the kernel: the link's MTU minus the outer header
    mtu = link_mtu - 20
    subprocess.run(["ip", "link", "set", name, "mtu", str(mtu), "up"], check=True)
    return opened


def main(local, *remotes):
    wire = socket.socket(socket.AF_INET, socket.SOCK_RAW, socket.IPPROTO_IPIP)
    wire.bind((local, 0))
    with open("/sys/class/net/eth0/mtu") as link:
        mtu = int(link.read())
    devices = {remote: device(remote, mtu) for remote in remotes}
    print("ready", flush=True)
    while devices:
        for ready in select.select([wire, *devices.values()], [], [])[0]:
            if ready is wire:
                packet, (sender, _) = wire.recvfrom(65535)
                if sender in devices:
                    os.write(devices[sender], packet[(packet[0] & 15) * 4 :])
                continue
            [remote] = [one for one, opened in devices.items() if opened == ready]
            try:
                wire.sendto(os.read(ready, 65535), (remote, 0))
            except OSError as problem:
                # the device is gone; what cannot be sent is lost, as on any wire
                if problem.errno == errno.EBADFD:
                    del devices[remote]


if __name__ == "__main__":
    main(*sys.argv[1:])
