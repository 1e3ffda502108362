resource "honest_pki" "adopted" {
  cluster       = "adopted"
  import_folder = "pki"
}

locals {
  adopted_keys = {
    ca_bundle      = honest_pki.adopted.ca_bundle
    client_ca_cert = honest_pki.adopted.client_ca_cert
    client_ca_key  = honest_pki.adopted.client_ca_key
  }
}

resource "honest_adoption" "adopted" {
  cluster           = "adopted"
  uid               = honest_pki.adopted.uid
  sa_pub            = honest_pki.adopted.sa_pub
  version           = "1.36.3"
  pod_ipv4_cidr     = "10.244.0.0/16"
  service_ipv4_cidr = "10.96.0.0/12"
  cert_names        = ["192.0.2.10"]
  endpoint_name     = "api.adopted.honest.internal"
  endpoint_address  = "192.0.2.200"
  namespace         = "hcp-eu-adopted"
  konnectivity_port = 8132
  old_access        = merge(local.adopted_keys, { endpoint = "https://192.0.2.10:6443", server_name = "kubernetes" })
  access            = merge(local.adopted_keys, { endpoint = "https://192.0.2.200:6443" })
}
