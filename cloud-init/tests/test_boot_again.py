"""A control plane node's boot stage that starts again after a fault, while etcd already runs. kubeadm is a fake."""

import pytest
from honest import boot, control_plane, host


@pytest.fixture
def node(monkeypatch, tmp_path):
    class Node:
        issued, valid, failing = 0, True, False

        def certificates(self, _doc):
            self.issued, self.valid = self.issued + 1, True
            if self.failing:
                raise host.StageError("kubeadm failed after the peer certificate")

        def run_stage(self):
            dict(boot.stages({"node": {"role": "control-plane"}}))["certificates"]({})

    made = Node()
    monkeypatch.setattr(control_plane, "ISSUED", str(tmp_path / "issued"), raising=False)
    monkeypatch.setattr(control_plane, "certificates", made.certificates)
    monkeypatch.setattr(control_plane, "lasts", lambda _path, _seconds: made.valid)
    made.run_stage()
    return made


def test_it_keeps_the_certificates_of_this_boot(node):
    node.run_stage()
    assert node.issued == 1


def test_a_reboot_issues_new_ones(node, tmp_path):
    (tmp_path / "issued").unlink()
    node.run_stage()
    assert node.issued == 2


def test_expired_ones_are_replaced_until_that_has_succeeded(node):
    node.valid, node.failing = False, True
    with pytest.raises(host.StageError):
        node.run_stage()
    node.failing = False
    node.run_stage()
    node.run_stage()
    assert node.issued == 3
