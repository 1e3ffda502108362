resource "honest_shard" "one" {
  name    = "one"
  access  = honest_cluster.prod.admin_access
  gateway = honest_cluster.prod.gateway

  capacity     = 200
  versions     = ["1.36", "1.37"]
  egress_cidrs = ["203.0.113.0/24"]
}
