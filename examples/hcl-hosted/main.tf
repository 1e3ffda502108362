# A management cluster with one shard, and a cluster whose control plane runs in it. The machines are Docker containers.
terraform {
  required_providers {
    honest = { source = "honest-paas/honest" }
  }
}

variable "name" {
  type    = string
  default = "tenant"
}

resource "honest_cluster" "management" {
  name    = "${var.name}-mgmt"
  version = "1.36.3"
  # Local machines cannot pull images, so the members' are loaded into them.
  iaas = { local = { images = ["python", "etcd", "konnectivity-server"] } }
  # No hosted cluster may overlap this range.
  vpc_config = { cidr = "10.95.1.0/24" }
  # For the etcd volumes.
  cloud_integration = {}

  # Lets terraform destroy delete this trial cluster. Remove it in production.
  deletion_protection = false
}

resource "honest_node_group" "members" {
  cluster        = honest_cluster.management.handle
  name           = "members"
  instance_types = ["local.cpu2.mem4096"]
  scaling_config = { desired_size = 1 }

  # A new member gets its volume up to 10 s sooner.
  component_flags = { "kubelet.node-status-update-frequency" = "1s" }
}

resource "honest_shard" "one" {
  name    = "one"
  access  = honest_cluster.management.admin_access
  gateway = honest_cluster.management.gateway

  # The members need these workers, also while a hosted cluster is destroyed.
  depends_on = [honest_node_group.members]
}

resource "honest_cluster" "this" {
  name    = var.name
  version = "1.36.3"
  iaas    = { local = {} }

  control_plane = {
    mode   = "hosted"
    hosted = { shard = honest_shard.one.handle }
  }

  deletion_protection = false
}

resource "honest_node_group" "workers" {
  cluster        = honest_cluster.this.handle
  name           = "workers"
  scaling_config = { desired_size = 1 }
}
