# A production cluster on AWS. The control plane nodes' IAM role authenticates the controllers, the autoscaler and the backups.
terraform {
  required_providers {
    honest = { source = "honest-paas/honest" }
    # Needs no provider block: honest_cluster runs the installed provider with credentials from the environment.
    aws = { source = "hashicorp/aws", version = "~> 6.10" }
  }
}

variable "image" {
  type        = string
  description = "ID of a Debian image in the region. A new one replaces all machines."
}

variable "public_access" {
  type        = list(string)
  description = "CIDR ranges that may reach the API, including your pipeline's."
}

variable "oidc_issuer" {
  type        = string
  description = "URL of your identity provider."
}

variable "bucket" {
  type        = string
  description = "An existing bucket for etcd snapshots."
}

variable "backup_passphrase" {
  type        = string
  sensitive   = true
  description = "Encrypts the snapshots. Keep it outside the state too: a restore needs it."
}

variable "pricing" {
  type        = any
  default     = null
  description = "Your prices, for the output monthly_cost (docs/guides/cost.md)."
}

locals {
  region = "eu-central-1"
  zones  = [for letter in ["a", "b", "c"] : "${local.region}${letter}"]
}

resource "honest_cluster" "prod" {
  name = "prod"
  # honest-paas upgrade writes this file.
  version = trimspace(file("${path.module}/kubernetes-version"))
  # A new account has too few vCPUs. Raise the quotas that the warnings name, and state them here (README.md).
  iaas = { aws = { region = local.region } }

  # The egress "nat_per_zone" lasts through the outage of a zone, but needs six Elastic IPs in all; a new account has five.
  vpc_config = {
    cidr                = "10.98.0.0/16"
    subnets             = { for n, zone in local.zones : zone => { cidr = "10.98.${n * 16}.0/20", public_cidr = "10.98.${240 + n}.0/24" } }
    egress              = "nat"
    public_access_cidrs = var.public_access
  }

  control_plane = {
    replicas      = 3
    zones         = local.zones
    instance_type = "m7i.large"
    image         = var.image
    etcd_volume   = { size_gib = 10 }
  }

  cloud_integration = { volumes = { type = "gp3" } }
  autoscaler        = {}

  access_config = {
    oidc = [{ name = "sso", issuer_url = var.oidc_issuer, audiences = ["kubernetes"], username_claim = "email" }]
    role_bindings = [
      { group = "sso:platform", cluster_role = "cluster-admin" },
      { group = "sso:developers", cluster_role = "edit", namespaces = ["apps"] },
    ]
  }
  encryption_config         = {}
  enabled_cluster_log_types = ["audit"]

  backup = {
    schedule = "1h"
    target = {
      s3         = { endpoint = "https://s3.${local.region}.amazonaws.com", region = local.region, bucket = var.bucket, instance_profile = true }
      passphrase = var.backup_passphrase
      keep       = 72
    }
  }

  upgrade_policy = {
    release_channel    = "regular"
    maintenance_window = { days = ["tuesday", "wednesday"], hour = 2, duration_hours = 4 }
  }

  pricing = var.pricing
  tags    = { environment = "prod" }
}

# Terraform manages three workers, and the autoscaler adds up to nine.
resource "honest_node_group" "web" {
  cluster            = honest_cluster.prod.handle
  name               = "web"
  instance_types     = ["m7i.xlarge"]
  image              = var.image
  disk_size          = 50
  scaling_config     = { desired_size = 3, min_size = 3, max_size = 12 }
  autoscaling        = { enabled = true }
  node_repair_config = { enabled = true }
}

# Spot machines for jobs that tolerate the taint, and none while there is no job. The types have the same CPU and memory.
resource "honest_node_group" "batch" {
  cluster        = honest_cluster.prod.handle
  name           = "batch"
  instance_types = ["c7i.2xlarge", "c6i.2xlarge", "c6a.2xlarge"]
  capacity_type  = "SPOT"
  image          = var.image
  disk_size      = 50
  scaling_config = { desired_size = 0, max_size = 20 }
  autoscaling    = { enabled = true }
  taint          = [{ key = "batch", effect = "NO_SCHEDULE" }]
}

resource "honest_addon" "metrics_server" {
  cluster    = honest_cluster.prod.handle
  addon_name = "metrics-server"
  # Its pods need a worker.
  depends_on = [honest_node_group.web]
}

output "endpoint" {
  value = honest_cluster.prod.endpoint
}

output "monthly_cost" {
  value = {
    control_plane = honest_cluster.prod.estimated_monthly_cost
    web           = honest_node_group.web.estimated_monthly_cost
    batch         = honest_node_group.batch.estimated_monthly_cost
  }
}
