variable "management_access" {
  description = "How to reach the management cluster of shard eu."
  type        = object({ endpoint = string, ca_bundle = string, client_ca_cert = string, client_ca_key = string })
  sensitive   = true
}

resource "honest_move" "demo" {
  cluster          = "demo"
  version          = "1.36.3"
  endpoint_name    = "api.demo.honest.internal"
  endpoint_address = "10.98.0.10"

  from = { kind = "dedicated", addresses = { demo-cp-a = honest_local_machine.cp_a.ip_address } }
  to   = { kind = "hosted", shard = "eu", replicas = 1, port_set = 0, access = var.management_access }

  access = {
    endpoint       = "https://127.0.0.1:26443"
    ca_bundle      = honest_pki.demo.ca_cert
    client_ca_cert = honest_pki.demo.client_ca_cert
    client_ca_key  = honest_pki.demo.client_ca_key
  }

  # Also name the honest_hosted_control_plane here: both places must exist, and be behind the load balancer.
  depends_on = [honest_local_balancer.api]
}
