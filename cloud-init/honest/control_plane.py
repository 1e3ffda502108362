"""The Kubernetes part of a control plane: kubeadm's local phases, nothing cluster-wide."""

import glob
import os
import re
import ssl
import time
import urllib.error
import urllib.request

from honest import api_server, kubelet
from honest.document import flags
from honest.escape_control_plane import container_argument, yaml_document
from honest.host import PKI, Waiting, lasts, patiently, read, run, write
from honest.network import own_address

CONFIG = "/etc/honest-paas/kubeadm-%s.yaml"
BUNDLE = PKI + "/client-bundle.crt"
# exists while the certificates of this boot are complete
ISSUED = "/run/honest-issued"


def trust(doc):
    """CAs and keys of the document as the files that kubeadm looks for."""
    pki = doc["pki"]
    for name, cert, key in (
        ("ca", "ca_cert", "ca_key"),
        ("client-ca", "client_ca_cert", "client_ca_key"),
        ("front-proxy-ca", "front_proxy_ca_cert", "front_proxy_ca_key"),
        ("etcd/ca", "etcd_ca_cert", "etcd_ca_key"),
    ):
        write("%s/%s.crt" % (PKI, name), pki[cert])
        write("%s/%s.key" % (PKI, name), pki[key], 0o600)
    write(PKI + "/sa.key", pki["sa_key"], 0o600)
    write(PKI + "/sa.pub", run(["openssl", "pkey", "-pubout"], data=pki["sa_key"]))
    # people and the provider have certificates of a CA of their own, so that it can be rotated without the nodes
    write(BUNDLE, pki["ca_cert"].rstrip() + "\n" + pki["client_ca_cert"])


def extra_args(doc, component, own=()):
    args = dict(own, profiling="false")
    args.update(flags(doc, component))
    return [{"name": k, "value": container_argument(v)} for k, v in sorted(args.items())]


def configuration(doc, external):
    """kubeadm's configuration. etcd's own certificates need `local`, everything else `external`."""
    address, endpoint = own_address(doc), doc["endpoint"]
    etcd = {"local": {"dataDir": "/nonexistent"}}
    if external:
        client = PKI + "/apiserver-etcd-client"
        etcd = {
            "external": {
                "endpoints": ["https://127.0.0.1:2379"],
                "caFile": PKI + "/etcd/ca.crt",
                "certFile": client + ".crt",
                "keyFile": client + ".key",
            }
        }
    names = [endpoint["name"], endpoint["address"], "127.0.0.1", "localhost", address] + list(doc.get("cert_names", []))
    life = "%ds" % doc["leaf_seconds"]
    # before any controller runs, it creates some 45 service accounts with three requests each: five seconds at the default burst of 30
    manager = {"cluster-signing-duration": life, "kube-api-burst": "300"}
    # its first attempt comes before the API server has its roles, and the default pause is up to 4.4 s
    manager["leader-elect-retry-period"] = "1s"
    cluster = {
        "apiVersion": "kubeadm.k8s.io/v1beta4",
        "kind": "ClusterConfiguration",
        "clusterName": doc["cluster"]["name"],
        "kubernetesVersion": "v" + doc["version"],
        "controlPlaneEndpoint": "%s:%d" % (endpoint["name"], endpoint["port"]),
        "encryptionAlgorithm": "ECDSA-P256",
        "certificateValidityPeriod": life,
        "networking": {
            "podSubnet": doc["network"]["pod_cidr"],
            "serviceSubnet": doc["network"]["service_cidr"],
            "dnsDomain": doc["network"]["cluster_domain"],
        },
        "etcd": etcd,
        "apiServer": {
            "certSANs": sorted(set(n for n in names if n)),
            # told to stop, it says so at /readyz and serves until balancers have heard it; then it ends the watches, for which it
            # would otherwise wait a minute, or until it is killed
            "extraArgs": extra_args(
                doc,
                "kube-apiserver",
                {
                    "client-ca-file": BUNDLE,
                    "kubelet-certificate-authority": PKI + "/ca.crt",
                    "service-account-extend-token-expiration": "false",
                    "shutdown-delay-duration": "%ds" % doc.get("shutdown_delay_seconds", 5),
                    "shutdown-watch-termination-grace-period": "5s",
                },
            ),
        },
        "controllerManager": {"extraArgs": extra_args(doc, "kube-controller-manager", manager)},
        "scheduler": {"extraArgs": extra_args(doc, "kube-scheduler")},
    }
    cluster["apiServer"] = api_server.extend(doc, cluster["apiServer"])
    init = {
        "apiVersion": "kubeadm.k8s.io/v1beta4",
        "kind": "InitConfiguration",
        "nodeRegistration": {
            "name": doc["node"]["name"],
            "criSocket": "unix:///run/containerd/containerd.sock",
            "imagePullPolicy": "IfNotPresent",
            "taints": kubelet.taints(doc),
        },
        "localAPIEndpoint": {"advertiseAddress": address, "bindPort": endpoint["port"]},
    }
    return "\n---\n".join(yaml_document(part) for part in (cluster, init, kubelet.configuration(doc)))


def phase(kind, *words):
    run(["kubeadm", "init", "phase", *words, "--config", CONFIG % kind])


def certificates(doc):
    # kubeadm keeps what is there: what ended while the machine was off, and what an authority signed that the document does
    # not know. Made anew, a boot begins where the document is, and the agent brings it to where the cluster is
    for path in glob.glob(PKI + "/**/*.*", recursive=True):
        os.remove(path)
    trust(doc)
    for kind in ("local", "external"):
        write(CONFIG % kind, configuration(doc, kind == "external"), 0o600)
    for name in ("etcd-server", "etcd-peer", "etcd-healthcheck-client", "apiserver-etcd-client"):
        phase("local", "certs", name)
    phase("external", "certs", "all")


def issue_once(doc):
    """A stage that fails later starts all stages again, and by then etcd runs and reads these files at each handshake."""
    if os.path.exists(ISSUED):
        if lasts(PKI + "/etcd/peer.crt", 0):
            return
        os.remove(ISSUED)
    certificates(doc)
    write(ISSUED, "")


def components(doc):
    # made anew at each boot: kubelet does not start with one that has ended, whatever it holds beside it
    for path in glob.glob("/etc/kubernetes/*.conf"):
        os.remove(path)
    phase("external", "kubeconfig", "all")
    api_server.install(doc)
    phase("external", "control-plane", "all")
    kubelet.install(doc)
    phase("external", "kubelet-start")
    os.chmod("/var/lib/kubelet/config.yaml", 0o600)


def api(doc):
    """Waits for this machine's own API server."""
    context = ssl.create_default_context(cafile=PKI + "/ca.crt")
    url = "https://%s:%d/readyz" % (own_address(doc), doc["endpoint"]["port"])
    # short, so that the reason is on the console and in the marker soon; the stage is tried again for as long as it takes
    end, last = time.time() + 20, ""
    while time.time() < end:
        try:
            with urllib.request.urlopen(url, timeout=5, context=context):
                return
        except urllib.error.HTTPError as cause:
            last = "HTTP %d: %s" % (cause.code, cause.read().decode(errors="replace").replace("\n", " ")[-200:])
        except OSError as cause:
            last = str(cause)
        time.sleep(0.5)
    api_server.fall_back(doc)
    raise Waiting("the API server of this node is not ready: %s%s" % (last, crashed()))


def crashed():
    """The last words of a component that keeps ending: a wrong flag is found here and nowhere else."""
    # the newest that has an error: one that has only just been started again has none yet
    for path in sorted(glob.glob("/var/log/pods/kube-system_kube-apiserver*/*/*"), reverse=True):
        with open(path, encoding="utf-8", errors="replace") as f:
            lines = [x.strip() for x in f]
        # klog's fatal level and a refusal to start; the other errors are mostly their side effects
        for pattern in (r"\bF\d{4} |\bError: |command failed", r"\bE\d{4} "):
            found = [x for x in lines if re.search(pattern, x)]
            if found:
                return "; kube-apiserver log: " + found[-1][-200:]
    return ""


def role(doc):
    """The node's role label: only a person's or kubeadm's right, never the kubelet's own."""
    name = doc["node"]["name"]
    config = ["--kubeconfig=/etc/kubernetes/super-admin.conf"]
    there = patiently(["kubectl", *config, "get", "node", name, "-o", "name"], check=False).returncode == 0
    if not there or not lasts(kubelet.CERTIFICATE, 0):
        raise Waiting("the node %s is not registered yet" % name if not there else "kubelet has no certificate of its own yet")
    # from now on kubelet asks with what it renewed last: with the one in its file it would end with that
    # it restarts the kubelet, so not at every try
    if kubelet.CERTIFICATE not in read("/etc/kubernetes/kubelet.conf"):
        phase("external", "kubelet-finalize", "all")
    patiently(["kubectl", *config, "label", "--overwrite", "node", name, "node-role.kubernetes.io/control-plane="])
