"""What a stock image on a real machine needs of the boot stage: resolver, late interfaces, guard, kernel, reservations, hardening."""

import ast
import json
import os
import subprocess
from pathlib import Path

import documents
import pytest
from honest import boot, control_plane, etcd, host, images, kernel, kubelet, preflight, prepare
from support.namespace import seen_in_namespace

ROOT = Path(__file__).resolve().parents[1]
STUB = "nameserver 127.0.0.53\noptions edns0 trust-ad\nsearch novalocal\n"
RESOLVED = "nameserver 192.0.2.53\nsearch novalocal\n"


@pytest.mark.parametrize(
    "etc, resolved, wanted",
    [
        (STUB, RESOLVED, RESOLVED),
        ("nameserver ::1\nnameserver 192.0.2.1\n", RESOLVED, "nameserver 192.0.2.1\n"),
        # a link to resolved's file, which is not there yet
        (None, RESOLVED, RESOLVED),
        (STUB, "# No DNS servers known.\n", "nameserver 10.0.0.11\n"),
        (STUB, None, "nameserver 10.0.0.11\n"),
    ],
)
def test_pods_get_the_servers_behind_a_stub(monkeypatch, tmp_path, etc, resolved, wanted):
    told = []
    for name, text in (("etc", etc), ("resolved", resolved)):
        if text:
            (tmp_path / name).write_text(text)
    monkeypatch.setattr(prepare, "RESOLVERS", (str(tmp_path / "etc"), str(tmp_path / "resolved")))
    monkeypatch.setattr(prepare, "RESOLV", str(tmp_path / "pods"))
    monkeypatch.setattr(prepare, "progress", lambda _stage, text: told.append(text))
    prepare.resolver(documents.control_plane())
    assert (tmp_path / "pods").read_text() == wanted
    assert any("no DNS server found" in text for text in told) == ("10.0.0.11" in wanted)


@pytest.mark.world
@pytest.mark.parametrize("role", ["worker", "control_plane"])
def test_a_late_private_interface_is_waited_for_and_given_dhcp(tmp_path, role):
    seen = seen_in_namespace(
        """
doc = getattr(documents, %r)()
doc["network"]["node_cidr"] = "10.0.0.0/24"
network.NETWORKD, network.has_networkd, network.GRACE_SECONDS = %r, lambda: False, 0
network.start_dhcp = lambda interface: seen.append("dhcp " + interface)
devices = ["public"]
network.glob.glob = lambda _pattern: ["/sys/class/net/%%s/device" %% name for name in devices]
def attempt():
    try:
        network.address(doc)
        seen.append(network.own_address(doc))
    except host.Waiting as waits:
        seen.append("waits" if "private network attached" in str(waits) else str(waits))
sh("ip link add public type veth peer name p1; ip link set p1 up; ip link set public up")
sh("ip address add 203.0.113.7/24 dev public; ip route add default via 203.0.113.1")
attempt()
sh("ip link add private type veth peer name p2; ip link set p2 up; ip link set private up")
devices.append("private")
attempt()
attempt()
sh("ip address add 10.0.0.11/24 dev private")
attempt()
"""
        % (role, str(tmp_path / "networkd.conf"))
    )
    assert seen == ["waits", "dhcp private", "waits", "waits", "10.0.0.11"]
    assert "ManageForeignRoutes=no\nManageForeignRoutingPolicyRules=no" in (tmp_path / "networkd.conf").read_text()


@pytest.mark.world
def test_the_guard_of_an_older_node_becomes_the_kernels_and_a_lost_one_returns():
    steps = seen_in_namespace(
        """
def attempt():
    added = prepare.guard_metadata({})
    seen.append([added, [" ".join(x.split()) for x in sh("ip -d rule").splitlines() if prepare.METADATA in x]])
target = "to %s ipproto 6 dport 80" % prepare.METADATA
sh("ip rule add pref 10 iif lo uidrange 0-0 %s lookup main; ip rule add pref 11 %s prohibit" % (target, target))
attempt()
attempt()
sh("ip rule del pref 11")
attempt()
"""
    )
    assert [added for added, _ in steps] == [True, False, True]
    for _, (allow, refuse) in steps:
        assert allow.startswith("10:") and "uidrange 0-0" in allow and allow.endswith("lookup main proto kernel")
        assert refuse.startswith("11:") and refuse.endswith("prohibit proto kernel")


@pytest.mark.parametrize("container", [True, False])
def test_a_container_writes_namespaced_kernel_settings_only(monkeypatch, tmp_path, container):
    keys = [*kernel.NAMESPACED, *kernel.KUBELET, "net/netfilter/nf_conntrack_max"]
    for key in keys:
        host.write(str(tmp_path / "proc" / key), "untouched")
    ran = []
    for name in ("PROC", "SHADOWS", "UNCOVERED"):
        monkeypatch.setattr(kernel, name, "%s/%s/" % (tmp_path, name.lower()))
    monkeypatch.setattr(kernel, "PERSISTENT", str(tmp_path / "sysctl.conf"))
    monkeypatch.setattr(kernel, "in_container", lambda: container)
    monkeypatch.setattr(kernel, "run", lambda argv, check=True: ran.append(argv))
    monkeypatch.setattr(os, "cpu_count", lambda: 16)
    kernel.configure({})
    written = {key: host.read(kernel.PROC + key) for key in keys if host.read(kernel.PROC + key) != "untouched"}
    if container:
        assert list(written) == list(kernel.NAMESPACED)
        assert [argv[-1] for argv in ran if "--bind" in argv] == [kernel.PROC + key for key in kernel.KUBELET]
    else:
        assert list(written) == keys
        assert written["net/netfilter/nf_conntrack_max"] == str(16 * 32768)
        assert "-net/ipv4/ip_forward = 1\n" in host.read(kernel.PERSISTENT)


@pytest.fixture
def machine(monkeypatch):
    def of_kind(container):
        for module in (kubelet, etcd):
            monkeypatch.setattr(module, "in_container", lambda: container)
        monkeypatch.setattr(kubelet, "machine_id", lambda: "i-1")
        monkeypatch.setattr(kubelet.runtime, "systemd_cgroups", lambda: not container)

    return of_kind


@pytest.mark.parametrize("container", [True, False])
def test_a_real_machine_is_protected_from_its_pods(machine, container):
    machine(container)
    assert ("kubeReserved" in kubelet.configuration(documents.worker())) is not container
    assert ("OOMScoreAdjust=-999" in etcd.unit_text()) is not container
    assert kubelet.reserved(documents.worker(), 8000, 2)["memory"] == "1056Mi"
    assert kubelet.reserved(documents.control_plane(), 8000, 2)["memory"] == "1856Mi"
    assert kubelet.reserved(documents.worker(), 500_000, 96) == {
        "cpu": "250m",
        "memory": "4096Mi",
        "ephemeral-storage": "1Gi",
        "pid": "1000",
    }


def test_the_control_plane_is_hardened_unless_the_user_says_otherwise(machine):
    machine(False)
    doc = documents.control_plane(shutdown_delay_seconds=22, component_flags={"kube-scheduler.profiling": "true"})
    cluster = json.loads(control_plane.configuration(doc, True).split("\n---\n")[0])
    api, manager, scheduler = (
        {a["name"]: a["value"] for a in cluster[k]["extraArgs"]} for k in ("apiServer", "controllerManager", "scheduler")
    )
    assert [flags["profiling"] for flags in (api, manager, scheduler)] == ["false", "false", "true"]
    assert api["kubelet-certificate-authority"] == "/etc/kubernetes/pki/ca.crt"
    assert api["service-account-extend-token-expiration"] == "false"
    assert api["shutdown-delay-duration"] == "22s"


def test_a_slow_api_or_etcd_is_waited_for(monkeypatch):
    def slow(argv, **_how):
        if "get" in argv:
            return subprocess.CompletedProcess(argv, 0, "node/a", "")
        return subprocess.CompletedProcess(argv, 1, "", "etcdserver: request timed out")

    monkeypatch.setattr(subprocess, "run", slow)
    monkeypatch.setattr(control_plane, "lasts", lambda *_: True)
    monkeypatch.setattr(control_plane, "read", lambda _path: "client-certificate: " + kubelet.CERTIFICATE)
    with pytest.raises(host.Waiting, match="request timed out"):
        control_plane.role(documents.control_plane())
    with pytest.raises(host.Waiting, match="request timed out"):
        etcd.join(documents.control_plane(), ["10.0.0.12"])


def test_the_fatal_line_of_an_api_server_is_quoted_and_not_its_side_effects(monkeypatch, tmp_path):
    lines = ['F1226 10:00:01.0 1 hooks.go:204] PostStartHook "rbac" failed', "W1226 10:00:02.0 1 grpc: Error while dialing", "E1226 1 late"]
    (tmp_path / "0.log").write_text("".join("2026-12-26T10:00:00Z stderr F %s\n" % line for line in lines))
    monkeypatch.setattr(control_plane.glob, "glob", lambda _pattern: [str(tmp_path / "0.log")])
    assert control_plane.crashed().endswith('PostStartHook "rbac" failed')


def test_pauses_grow_while_a_foreign_server_fails(monkeypatch):
    slept = []

    def download(_doc):
        if len(slept) < 7:
            raise host.Backoff("upstream is down")

    monkeypatch.setattr(boot, "mark", lambda *_: None)
    monkeypatch.setattr(boot, "stages", lambda _doc: (("artefacts", download),))
    assert boot.go({}, sleep=slept.append) is True
    assert slept == [2, 4, 8, 16, 32, 60, 60]


def test_missing_images_are_pulled_and_a_failure_names_its_cause(monkeypatch):
    told = []

    def run(argv, **_how):
        if "scheduler" in argv[-1]:
            raise host.StageError("crictl ended with 1: rpc error: code = Unknown desc = lookup registry.k8s.io: no such host")
        return "registry.k8s.io/pause:3.10.2\nregistry.k8s.io/kube-apiserver:v1.36.3\n"

    monkeypatch.setattr(images, "run", run)
    monkeypatch.setattr(images, "progress", lambda _stage, text: told.append(text))
    images.pull(documents.worker())
    with pytest.raises(host.Backoff, match="kube-scheduler:v1.36.3: lookup registry.k8s.io: no such host; .*egress, or mirror.images"):
        images.pull(documents.control_plane())
    assert told == ["pulling registry.k8s.io/kube-%s:v1.36.3" % name for name in ("controller-manager", "scheduler")]


def test_an_image_that_lacks_a_program_is_told_so(monkeypatch):
    monkeypatch.setattr(preflight.shutil, "which", lambda name: name not in ("wipefs", "openssl"))
    with pytest.raises(host.Waiting, match="lacks openssl;"):
        preflight.check(documents.worker())
    with pytest.raises(host.Waiting, match="lacks openssl, wipefs;"):
        preflight.check(documents.control_plane())


def called_programs():
    """First words of what is handed to a function that starts programs, or kept in `argv` for one."""
    for path in ROOT.glob("honest*/*.py"):
        for node in ast.walk(ast.parse(path.read_text())):
            first = None
            if (
                isinstance(node, ast.Call)
                and node.args
                and ast.unparse(node.func).split(".")[-1] in ("run", "patiently", "Popen", "command", "program")
            ):
                first = node.args[0]
            elif isinstance(node, ast.Assign) and ast.unparse(node.targets[0]) in ("argv", "check", "sign"):
                first = node.value
            while isinstance(first, (ast.BinOp, ast.List)):
                first = first.left if isinstance(first, ast.BinOp) else first.elts[0]
            if isinstance(first, ast.Constant) and isinstance(first.value, str):
                yield first.value


def test_every_program_that_a_node_calls_is_installed_or_required_of_the_image():
    installed = (ROOT.parent / "provider/cluster/lifecycle/boot/programs.ts").read_text()
    # these two come with the systemd that has_networkd() and systemctl have found
    required = preflight.EVERY_NODE + preflight.CONTROL_PLANE + ("networkctl", "systemd-run")
    # "req" is the first argument of openssl, which reissue.py puts in front
    called = set(called_programs()) - {"req"}
    assert {"crictl", "ctr", "etcdutl", "resize2fs"} <= called
    assert sorted(name for name in called if name not in required and '"%s"' % name not in installed) == []
