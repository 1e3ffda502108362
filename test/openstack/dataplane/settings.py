"""Where the cloud's settings differ from the API lab's."""

from lab import daemons, place, settings

from . import hosts

CERTIFICATES = place.state / "certs"
AMPHORA_FLAVOR = "amphora"
HEARTBEAT_PORT = 5555

# The lab lifts all quotas. Here a project has each service's defaults, as a new account would.
DEFAULT = {}

CHANGES = {
    # one process, so its own memory is a consistent cache; without one, tokens cost more CPU than any other service
    "keystone": {"cache": {"enabled": True, "backend": "dogpile.cache.memory"}},
    "nova": {
        "DEFAULT": {
            "compute_driver": "container_driver.Driver",
            "vif_plugging_is_fatal": True,
            "vif_plugging_timeout": 300,
            "sync_power_state_interval": 60,
            "metadata_listen": place.address,
            "metadata_workers": 1,
        },
        # Otherwise a server that fails the conductor's quota check counts against its host's anti-affinity for two minutes.
        "filter_scheduler": {"track_instance_changes": False},
        "neutron": {"service_metadata_proxy": True, "metadata_proxy_shared_secret": place.PASSWORD},
        "quota": DEFAULT,
    },
    "neutron": {
        "DEFAULT": {
            "host": hosts.NETWORK_HOST,
            # dnsmasq gives up root, and must still read its files
            "state_path": "/run/neutron",
            "rpc_workers": 1,
            "dhcp_agent_notification": True,
            "interface_driver": "linuxbridge",
            "nova_metadata_host": place.address,
            "metadata_proxy_shared_secret": place.PASSWORD,
            "metadata_workers": 0,
        },
        # Open vSwitch and OVN need a kernel module that the test hosts lack
        "experimental": {"linuxbridge": True},
        "ml2": {"mechanism_drivers": "linuxbridge,l2population"},
        "securitygroup": {"firewall_driver": "iptables"},
        "agent": {"root_helper": f"env PATH={place.here}/dataplane/bin:{place.environment()['PATH']}"},
        "quotas": DEFAULT,
    },
    "cinder": {f"store-{zone}": {"volume_driver": "honest_lab.file_volumes.FileVolumeDriver"} for zone in place.ZONES},
    "octavia": {
        "api_settings": {"enabled_provider_drivers": "amphora:HAProxy in a machine"},
        "controller_worker": {
            "amphora_driver": "amphora_haproxy_rest_driver",
            "compute_driver": "compute_nova_driver",
            "image_driver": "image_glance_driver",
            "network_driver": "allowed_address_pairs_driver",
            "amp_flavor_id": AMPHORA_FLAVOR,
            "amp_active_wait_sec": 2,
            "amp_active_retries": 150,
        },
        "haproxy_amphora": {
            "server_ca": CERTIFICATES / "ca.pem",
            "client_cert": CERTIFICATES / "client.pem",
            "connection_retry_interval": 2,
            "connection_max_retries": 150,
            # HAProxy needs two descriptors for each, and a guest cannot raise its limit
            "default_connection_limit": 2000,
            "connection_logging": False,
        },
        "health_manager": {
            "bind_ip": hosts.OCTAVIA_ADDRESS,
            "bind_port": HEARTBEAT_PORT,
            "controller_ip_port_list": f"{hosts.OCTAVIA_ADDRESS}:{HEARTBEAT_PORT}",
            "health_update_threads": 1,
            "stats_update_threads": 1,
        },
    },
}


def changed(service: str, table: dict) -> dict:
    changes = CHANGES.get(service, {})
    return {**table, **{name: {} if values is DEFAULT else {**table.get(name, {}), **values} for name, values in changes.items()}}


def write() -> None:
    settings.write(changed)
    for host, address in hosts.ADDRESSES.items():
        external = {"physical_interface_mappings": f"public:{hosts.EXTERNAL_DEVICE}"} if host == hosts.NETWORK_HOST else {}
        table = {
            "DEFAULT": {"host": host},
            "linux_bridge": external,
            "vxlan": {"local_ip": address, "l2_population": True},
            "oslo_concurrency": {"lock_path": place.state / f"lock-{host}"},
        }
        daemons.file(f"agent-{host}").write_text(settings.ini(table))


def write_amphorae(network_id: str, security_group_id: str) -> None:
    """Neutron chooses these ids, so Octavia's controllers start after it."""
    table = {"controller_worker": {"amp_boot_network_list": network_id, "amp_secgroup_list": security_group_id}}
    daemons.file("amphorae").write_text(settings.ini(table))
