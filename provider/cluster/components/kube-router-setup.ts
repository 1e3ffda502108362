// The script of kube-router's init container. It runs in upstream's Alpine image (BusyBox) and in the mirror's Debian
// image (dash), so it uses only POSIX sh, sed, grep and iproute2. The kubelet rewrites "$$" in a command: do not use it.

/** The outer IPv4 header of IP-in-IP. The kernel subtracts the same from the MTU of each tunnel device. */
export const tunnelOverhead = 20;

export interface SetupPaths {
  /** The CNI configuration for a node that has none. */
  readonly template: string;
  /** The node's CNI configuration. */
  readonly configuration: string;
  /** iproute2's table names, as the kube-router container will see them. */
  readonly routingTables: string;
}

/** Expects the node's address in HOST_IP. */
export const setupScript = ({ template, configuration, routingTables }: SetupPaths): string => String.raw`set -eu
link=$(ip -o addr show to "$HOST_IP" | sed -n '1s/^[0-9]*: *\([^ @]*\).*/\1/p')
if [ -z "$HOST_IP" ] || [ -z "$link" ]; then
  echo "Cannot determine the pod MTU: no interface has the node address '$HOST_IP'. Check the node's network configuration." >&2
  exit 1
fi
link_mtu=$(ip -o link show dev "$link" | sed -n 's/.* mtu \([0-9]*\).*/\1/p')
mtu=$((link_mtu - ${tunnelOverhead}))

# An existing file holds the node's pod subnet, written by kube-router. A truncated one is replaced.
from="${configuration}"
grep -qs '"type": *"bridge"' "$from" || from="${template}"
if grep -q '"mtu":' "$from"; then
  edit="s/\"mtu\": *[0-9]*/\"mtu\":$mtu/"
else
  edit="s/\"type\": *\"bridge\"/\"mtu\":$mtu,&/"
fi
sed "$edit" "$from" > "${configuration}.new"
mv "${configuration}.new" "${configuration}"

# A bridge keeps an MTU that was set explicitly, as kube-router's --auto-mtu did.
ip link show dev kube-bridge > /dev/null 2>&1 || ip link add name kube-bridge type bridge
ip link set dev kube-bridge mtu "$mtu" up

# Without this file kube-router 2.1.0 adds no routing rule for pods, and its upstream image lacks it.
printf '%s\n' '255 local' '254 main' '253 default' '0 unspec' > "${routingTables}"
echo "Pod MTU is $mtu ($link has $link_mtu)."
`;
