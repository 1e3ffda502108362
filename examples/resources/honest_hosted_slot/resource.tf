resource "honest_hosted_slot" "demo" {
  cluster  = "demo"
  uid      = honest_pki.demo.uid
  shard    = honest_shard.one.name
  access   = honest_shard.one.handle.access
  version  = "1.36.3"
  replicas = 3
}
