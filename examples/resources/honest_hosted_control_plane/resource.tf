resource "honest_hosted_control_plane" "demo" {
  cluster  = "demo"
  version  = "1.36.3"
  replicas = 3

  shard          = honest_shard.one.name
  management     = honest_shard.one.handle.access
  namespace      = honest_hosted_slot.demo.namespace
  port_set       = honest_hosted_slot.demo.port_set
  storage_class  = honest_hosted_slot.demo.storage_class
  priority_class = honest_hosted_slot.demo.priority_class

  endpoint_name      = "api.demo.honest.internal"
  endpoint_addresses = ["10.98.0.10"]
  pod_ipv4_cidr      = "10.244.0.0/16"
  service_ipv4_cidr  = "10.96.0.0/16"

  pki  = honest_pki.demo.bundle
  born = honest_pki.demo.born
}
