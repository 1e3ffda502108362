// Generated from the provider's schemas by test/tools/generate-arguments.ts. Do not edit.

import type { Arg, In } from "../resource.js";

/** The arguments of each resource. */
export interface Arguments {
  readonly honest_pki: {
    readonly cluster: In<string>;
    readonly endpoint?: In<string>;
    readonly server_name?: In<string>;
    readonly ca_hours?: In<number>;
    readonly leaf_lifetime?: In<string>;
    readonly ticket_minutes?: In<number>;
    readonly rotation?: In<{
      readonly number: In<number>;
      readonly state: In<string>;
    }>;
    readonly import_folder?: In<string>;
    readonly encryption?: In<{
      readonly number: In<number>;
      readonly state: In<string>;
    }>;
    readonly service_account_rotation?: In<{
      readonly number: In<number>;
      readonly state: In<string>;
      readonly retire_after?: In<string>;
    }>;
    readonly issuer_url?: In<string>;
  };
  readonly honest_boot: {
    readonly spec: In<{
      readonly cluster: In<string>;
      readonly pool: In<string>;
      readonly name: In<string>;
      readonly role: In<string>;
      readonly version: In<string>;
      readonly template_epoch: In<number>;
      readonly endpoint_name: In<string>;
      readonly endpoint_port: In<number>;
      readonly pod_ipv4_cidr: In<string>;
      readonly service_ipv4_cidr: In<string>;
      readonly cert_names: In<readonly In<string>[]>;
      readonly component_flags: In<{ readonly [key: string]: In<string> }>;
      readonly mirror_binaries?: In<string>;
      readonly mirror_images?: In<string>;
      readonly mirror_ca?: In<string>;
      readonly authorities?: In<number>;
      readonly restore?: In<{
        readonly number: In<number>;
        readonly sha256: In<string>;
      }>;
      readonly api_server?: In<{
        readonly flags?: In<{ readonly [key: string]: In<readonly In<string>[]> }>;
        readonly oidc?: In<boolean>;
        readonly token_webhook?: In<{
          readonly url: In<string>;
          readonly ca?: In<string>;
        }>;
        readonly audit?: In<{
          readonly level: In<string>;
          readonly max_size_mib: In<number>;
          readonly keep: In<number>;
        }>;
        readonly encryption?: In<{
          readonly number: In<number>;
          readonly state: In<string>;
        }>;
        readonly service_account?: In<{
          readonly number: In<number>;
          readonly state: In<string>;
        }>;
      }>;
      readonly provider_id?: In<string>;
      readonly gpu_runtime?: In<string>;
      readonly component_versions?: In<{ readonly [key: string]: In<string> }>;
      readonly user_data_parts?: In<{ readonly [key: string]: In<{
        readonly content_type: In<string>;
        readonly content: In<string>;
      }> }>;
      readonly extra_disks?: In<{ readonly [key: string]: In<{
        readonly size_gib: In<number>;
        readonly type?: In<string>;
      }> }>;
      readonly shape: In<{
        readonly instance_type: In<string>;
        readonly image: In<string>;
        readonly root_disk_gib: In<number>;
      }>;
    }>;
    readonly late: In<{
      readonly endpoint_address: In<string>;
      readonly address?: In<string>;
      readonly etcd_disk?: In<string>;
      readonly pki: In<string>;
      readonly keyring?: In<string>;
      readonly members: In<{ readonly [key: string]: In<string> }>;
    }>;
    readonly born?: In<boolean>;
    readonly joins?: In<boolean>;
    readonly retired?: In<number>;
    readonly members?: In<readonly In<string>[]>;
    readonly roster: In<{ readonly [key: string]: In<string> }>;
    readonly taints?: In<readonly In<string>[]>;
    readonly labels?: In<{ readonly [key: string]: In<string> }>;
    readonly roll?: In<string>;
    readonly max_unavailable?: In<number>;
    readonly max_surge?: In<number>;
    readonly repair_after_minutes?: In<number>;
    readonly window?: In<{
      readonly days?: In<readonly In<string>[]>;
      readonly hour: In<number>;
      readonly duration_hours: In<number>;
      readonly timezone?: In<string>;
    }>;
    readonly access?: In<{
      readonly endpoint: In<string>;
      readonly ca_bundle: In<string>;
      readonly client_ca_cert: In<string>;
      readonly client_ca_key: In<string>;
      readonly server_name?: In<string>;
    }>;
    readonly restore_source?: In<{
      readonly url: In<string>;
      readonly passphrase?: In<string>;
      readonly not_after: In<string>;
    }>;
    readonly network_cidr?: In<string>;
    readonly balancer_detection_seconds?: In<number>;
    readonly encoding?: In<string>;
    readonly user_data_limit?: In<number>;
  };
  readonly honest_node: {
    readonly cluster: In<string>;
    readonly name: In<string>;
    readonly role: In<string>;
    readonly pool: In<string>;
    readonly vm_id: In<string>;
    readonly release: In<string>;
    readonly version?: In<string>;
    readonly boot_stage?: In<string>;
    readonly etcd_number?: In<number>;
    readonly address?: In<string>;
    readonly addresses?: In<readonly In<string>[]>;
    readonly members?: In<readonly In<string>[]>;
    readonly labels?: In<{ readonly [key: string]: In<string> }>;
    readonly taints?: In<readonly In<string>[]>;
    readonly token_seed: In<string>;
    readonly access: In<{
      readonly endpoint: In<string>;
      readonly ca_bundle: In<string>;
      readonly client_ca_cert: In<string>;
      readonly client_ca_key: In<string>;
      readonly server_name?: In<string>;
    }>;
    readonly drain_timeout_sec?: In<number>;
    readonly min_ready?: In<number>;
    readonly gpu_resource?: In<string>;
    readonly timeouts?: In<{
      readonly create?: In<string>;
      readonly update?: In<string>;
      readonly delete?: In<string>;
    }>;
  };
  readonly honest_machine_pool: {
    readonly spec: In<{
      readonly cluster: In<string>;
      readonly pool: In<string>;
      readonly name: In<string>;
      readonly role: In<string>;
      readonly version: In<string>;
      readonly template_epoch: In<number>;
      readonly endpoint_name: In<string>;
      readonly endpoint_port: In<number>;
      readonly pod_ipv4_cidr: In<string>;
      readonly service_ipv4_cidr: In<string>;
      readonly cert_names: In<readonly In<string>[]>;
      readonly component_flags: In<{ readonly [key: string]: In<string> }>;
      readonly mirror_binaries?: In<string>;
      readonly mirror_images?: In<string>;
      readonly mirror_ca?: In<string>;
      readonly authorities?: In<number>;
      readonly restore?: In<{
        readonly number: In<number>;
        readonly sha256: In<string>;
      }>;
      readonly api_server?: In<{
        readonly flags?: In<{ readonly [key: string]: In<readonly In<string>[]> }>;
        readonly oidc?: In<boolean>;
        readonly token_webhook?: In<{
          readonly url: In<string>;
          readonly ca?: In<string>;
        }>;
        readonly audit?: In<{
          readonly level: In<string>;
          readonly max_size_mib: In<number>;
          readonly keep: In<number>;
        }>;
        readonly encryption?: In<{
          readonly number: In<number>;
          readonly state: In<string>;
        }>;
        readonly service_account?: In<{
          readonly number: In<number>;
          readonly state: In<string>;
        }>;
      }>;
      readonly provider_id?: In<string>;
      readonly gpu_runtime?: In<string>;
      readonly component_versions?: In<{ readonly [key: string]: In<string> }>;
      readonly user_data_parts?: In<{ readonly [key: string]: In<{
        readonly content_type: In<string>;
        readonly content: In<string>;
      }> }>;
      readonly extra_disks?: In<{ readonly [key: string]: In<{
        readonly size_gib: In<number>;
        readonly type?: In<string>;
      }> }>;
      readonly shape: In<{
        readonly instance_type: In<string>;
        readonly image: In<string>;
        readonly root_disk_gib: In<number>;
      }>;
    }>;
    readonly pki: In<string>;
    readonly retired?: In<number>;
    readonly max_size: In<number>;
    readonly zones: In<{ readonly [key: string]: In<{
      readonly endpoint_address: In<string>;
      readonly labels?: In<{ readonly [key: string]: In<string> }>;
      readonly template?: In<{ readonly [key: string]: In<string> }>;
    }> }>;
    readonly fallback_instance_types?: In<readonly In<string>[]>;
    readonly spot?: In<boolean>;
    readonly tags?: In<{ readonly [key: string]: In<string> }>;
    readonly taints?: In<readonly In<string>[]>;
    readonly accelerator?: In<{
      readonly resource: In<string>;
      readonly units_per_device?: In<number>;
    }>;
    readonly max_unavailable?: In<number>;
    readonly max_surge?: In<number>;
    readonly repair_after_minutes?: In<number>;
    readonly max_unavailable_percentage?: In<number>;
    readonly drain_timeout_sec?: In<number>;
    readonly window?: In<{
      readonly days?: In<readonly In<string>[]>;
      readonly hour: In<number>;
      readonly duration_hours: In<number>;
      readonly timezone?: In<string>;
    }>;
    readonly cloud: In<string>;
    readonly settings?: In<{ readonly [key: string]: In<string> }>;
    readonly credentials?: In<{ readonly [key: string]: In<string> }>;
    readonly network_cidr?: In<string>;
    readonly encoding?: In<string>;
    readonly user_data_limit?: In<number>;
    readonly access: In<{
      readonly endpoint: In<string>;
      readonly ca_bundle: In<string>;
      readonly client_ca_cert: In<string>;
      readonly client_ca_key: In<string>;
      readonly server_name?: In<string>;
    }>;
    readonly timeouts?: In<{
      readonly create?: In<string>;
      readonly update?: In<string>;
      readonly delete?: In<string>;
    }>;
  };
  readonly honest_barrier: {
    readonly cluster: In<string>;
    readonly version: In<string>;
    readonly uid: In<string>;
    readonly pod_ipv4_cidr: In<string>;
    readonly service_ipv4_cidr: In<string>;
    readonly cni?: In<string>;
    readonly kube_router_version?: In<string>;
    readonly boot_stages?: In<readonly In<string>[]>;
    readonly pod_traffic?: In<string>;
    readonly endpoint_name: In<string>;
    readonly endpoint_port?: In<number>;
    readonly members: In<{ readonly [key: string]: In<string> }>;
    readonly control_plane?: In<{
      readonly shard?: In<string>;
      readonly members?: In<readonly In<string>[]>;
      readonly from?: In<string>;
      readonly from_shard?: In<string>;
    }>;
    readonly workers: In<{ readonly [key: string]: In<{
      readonly vm_id: In<string>;
      readonly release: In<string>;
      readonly address?: In<string>;
      readonly version?: In<string>;
    }> }>;
    readonly worker_zones?: In<{ readonly [key: string]: In<readonly In<string>[]> }>;
    readonly token_seed: In<string>;
    readonly restore_number?: In<number>;
    readonly certificate_lifetime?: In<string>;
    readonly certificate_renew_before?: In<string>;
    readonly rotation?: In<string>;
    readonly release_channel?: In<string>;
    readonly backup?: In<{
      readonly schedule?: In<string>;
      readonly keep?: In<number>;
      readonly drill_every?: In<string>;
      readonly target?: In<{
        readonly s3: In<{
          readonly endpoint: In<string>;
          readonly bucket: In<string>;
          readonly prefix?: In<string>;
          readonly region?: In<string>;
          readonly access_key_id?: In<string>;
          readonly secret_access_key?: In<string>;
          readonly session_token?: In<string>;
          readonly instance_profile?: In<boolean>;
          readonly ca?: In<string>;
        }>;
        readonly passphrase: In<string>;
        readonly keep?: In<number>;
      }>;
    }>;
    readonly self_heal?: In<boolean>;
    readonly admin_groups?: In<readonly In<string>[]>;
    readonly role_bindings?: In<readonly In<{
      readonly group?: In<string>;
      readonly user?: In<string>;
      readonly cluster_role: In<string>;
      readonly namespaces?: In<readonly In<string>[]>;
    }>[]>;
    readonly oidc?: In<readonly In<{
      readonly name: In<string>;
      readonly issuer_url: In<string>;
      readonly audiences: In<readonly In<string>[]>;
      readonly ca?: In<string>;
      readonly username_claim?: In<string>;
      readonly username_prefix?: In<string>;
      readonly groups_claim?: In<string>;
      readonly groups_prefix?: In<string>;
      readonly required_claims?: In<{ readonly [key: string]: In<string> }>;
    }>[]>;
    readonly audit_target?: In<{
      readonly s3: In<{
        readonly endpoint: In<string>;
        readonly bucket: In<string>;
        readonly prefix?: In<string>;
        readonly region?: In<string>;
        readonly access_key_id?: In<string>;
        readonly secret_access_key?: In<string>;
        readonly session_token?: In<string>;
        readonly instance_profile?: In<boolean>;
        readonly ca?: In<string>;
      }>;
    }>;
    readonly rewrite_secrets?: In<boolean>;
    readonly cni_version?: In<string>;
    readonly cni_values?: In<string>;
    readonly cni_mirror?: In<{
      readonly url: In<string>;
      readonly ca?: In<string>;
    }>;
    readonly konnectivity_port?: In<number>;
    readonly cloud_integration?: In<{
      readonly cloud: In<string>;
      readonly load_balancers?: In<boolean>;
      readonly volumes?: In<boolean>;
      readonly default_class?: In<boolean>;
      readonly volume_type?: In<string>;
      readonly settings?: In<{ readonly [key: string]: In<string> }>;
      readonly credentials?: In<{ readonly [key: string]: In<string> }>;
    }>;
    readonly workload_identity?: In<{
      readonly issuer_url?: In<string>;
      readonly additional_issuers?: In<readonly In<string>[]>;
      readonly aws_region?: In<string>;
    }>;
    readonly autoscaler?: In<{
      readonly expander?: In<string>;
      readonly scale_down_unneeded_time?: In<string>;
      readonly scale_down_utilization_threshold?: In<number>;
      readonly version?: In<string>;
    }>;
    readonly access: In<{
      readonly endpoint: In<string>;
      readonly ca_bundle: In<string>;
      readonly client_ca_cert: In<string>;
      readonly client_ca_key: In<string>;
      readonly server_name?: In<string>;
    }>;
    readonly name_check?: In<{
      readonly found: In<readonly In<readonly In<string>[]>[]>;
      readonly tagged: In<readonly In<readonly In<string>[]>[]>;
      readonly own: In<readonly In<string>[]>;
      readonly state: In<string>;
    }>;
    readonly deletion_protection?: In<boolean>;
    readonly on_destroy_volumes?: In<string>;
    readonly timeouts?: In<{
      readonly create?: In<string>;
      readonly update?: In<string>;
      readonly delete?: In<string>;
    }>;
  };
  readonly honest_shard: {
    readonly name: In<string>;
    readonly access: In<{
      readonly endpoint: In<string>;
      readonly ca_bundle: In<string>;
      readonly client_ca_cert: In<string>;
      readonly client_ca_key: In<string>;
      readonly server_name?: In<string>;
    }>;
    readonly gateway: In<{
      readonly addresses: In<readonly In<string>[]>;
      readonly cidr: In<string>;
      readonly network_id?: In<string>;
      readonly subnet_id?: In<string>;
      readonly cluster?: In<string>;
    }>;
    readonly storage_class?: In<string>;
    readonly node_selector?: In<{ readonly [key: string]: In<string> }>;
    readonly capacity?: In<number>;
    readonly versions?: In<readonly In<string>[]>;
    readonly egress_cidrs?: In<readonly In<string>[]>;
    readonly state?: In<string>;
    readonly pricing?: In<readonly In<{
      readonly valid_from: In<string>;
      readonly currency: In<string>;
      readonly base_hour: In<string>;
      readonly cpu_core_hour: In<string>;
      readonly memory_gib_hour: In<string>;
      readonly disk_gib_hour: In<string>;
      readonly dedicated_member_hour: In<string>;
    }>[]>;
    readonly backup_target?: In<{
      readonly s3: In<{
        readonly endpoint: In<string>;
        readonly bucket: In<string>;
        readonly prefix?: In<string>;
        readonly region?: In<string>;
        readonly access_key_id: In<string>;
        readonly secret_access_key: In<string>;
        readonly session_token?: In<string>;
        readonly ca?: In<string>;
      }>;
    }>;
    readonly timeouts?: In<{
      readonly create?: In<string>;
      readonly update?: In<string>;
      readonly delete?: In<string>;
    }>;
  };
  readonly honest_hosted_slot: {
    readonly cluster: In<string>;
    readonly uid: In<string>;
    readonly shard: In<string>;
    readonly access: In<{
      readonly endpoint: In<string>;
      readonly ca_bundle: In<string>;
      readonly client_ca_cert: In<string>;
      readonly client_ca_key: In<string>;
      readonly server_name?: In<string>;
    }>;
    readonly version: In<string>;
    readonly replicas: In<number>;
    readonly size?: In<string>;
    readonly account?: In<string>;
    readonly moving?: In<boolean>;
    readonly other_port_set?: In<number>;
    readonly timeouts?: In<{
      readonly create?: In<string>;
      readonly update?: In<string>;
      readonly delete?: In<string>;
    }>;
  };
  readonly honest_adoption: {
    readonly cluster: In<string>;
    readonly uid: In<string>;
    readonly sa_pub: In<string>;
    readonly version: In<string>;
    readonly pod_ipv4_cidr: In<string>;
    readonly service_ipv4_cidr: In<string>;
    readonly cert_names: In<readonly In<string>[]>;
    readonly endpoint_name: In<string>;
    readonly endpoint_address: In<string>;
    readonly endpoint_port?: In<number>;
    readonly namespace: In<string>;
    readonly konnectivity_port: In<number>;
    readonly old_access: In<{
      readonly endpoint: In<string>;
      readonly ca_bundle: In<string>;
      readonly client_ca_cert: In<string>;
      readonly client_ca_key: In<string>;
      readonly server_name?: In<string>;
    }>;
    readonly access: In<{
      readonly endpoint: In<string>;
      readonly ca_bundle: In<string>;
      readonly client_ca_cert: In<string>;
      readonly client_ca_key: In<string>;
      readonly server_name?: In<string>;
    }>;
    readonly timeouts?: In<{
      readonly create?: In<string>;
      readonly delete?: In<string>;
    }>;
  };
  readonly honest_move: {
    readonly cluster: In<string>;
    readonly version: In<string>;
    readonly endpoint_name: In<string>;
    readonly endpoint_address: In<string>;
    readonly endpoint_port?: In<number>;
    readonly access: In<{
      readonly endpoint: In<string>;
      readonly ca_bundle: In<string>;
      readonly client_ca_cert: In<string>;
      readonly client_ca_key: In<string>;
      readonly server_name?: In<string>;
    }>;
    readonly from: In<{
      readonly kind: In<string>;
      readonly addresses?: In<{ readonly [key: string]: In<string> }>;
      readonly shard?: In<string>;
      readonly replicas?: In<number>;
      readonly port_set?: In<number>;
      readonly access?: In<{
        readonly endpoint: In<string>;
        readonly ca_bundle: In<string>;
        readonly client_ca_cert: In<string>;
        readonly client_ca_key: In<string>;
        readonly server_name?: In<string>;
      }>;
    }>;
    readonly to: In<{
      readonly kind: In<string>;
      readonly addresses?: In<{ readonly [key: string]: In<string> }>;
      readonly shard?: In<string>;
      readonly replicas?: In<number>;
      readonly port_set?: In<number>;
      readonly access?: In<{
        readonly endpoint: In<string>;
        readonly ca_bundle: In<string>;
        readonly client_ca_cert: In<string>;
        readonly client_ca_key: In<string>;
        readonly server_name?: In<string>;
      }>;
    }>;
    readonly boot_stages?: In<readonly In<string>[]>;
    readonly hold?: In<boolean>;
    readonly timeouts?: In<{
      readonly create?: In<string>;
      readonly update?: In<string>;
      readonly delete?: In<string>;
    }>;
  };
  readonly honest_hosted_control_plane: {
    readonly cluster: In<string>;
    readonly shard: In<string>;
    readonly namespace: In<string>;
    readonly port_set?: In<number>;
    readonly management: In<{
      readonly endpoint: In<string>;
      readonly ca_bundle: In<string>;
      readonly client_ca_cert: In<string>;
      readonly client_ca_key: In<string>;
      readonly server_name?: In<string>;
    }>;
    readonly replicas?: In<number>;
    readonly zones?: In<readonly In<string>[]>;
    readonly size?: In<string>;
    readonly storage_class?: In<string>;
    readonly volume_gib?: In<number>;
    readonly node_selector?: In<{ readonly [key: string]: In<string> }>;
    readonly priority_class?: In<string>;
    readonly version: In<string>;
    readonly endpoint_name: In<string>;
    readonly endpoint_port?: In<number>;
    readonly endpoint_addresses: In<readonly In<string>[]>;
    readonly cert_names?: In<readonly In<string>[]>;
    readonly pod_ipv4_cidr: In<string>;
    readonly service_ipv4_cidr: In<string>;
    readonly component_flags?: In<{ readonly [key: string]: In<string> }>;
    readonly balancer_detection_seconds?: In<number>;
    readonly pki: In<string>;
    readonly keyring?: In<string>;
    readonly rotation?: In<string>;
    readonly born?: In<boolean>;
    readonly certificate_lifetime?: In<string>;
    readonly certificate_renew_before?: In<string>;
    readonly self_heal?: In<boolean>;
    readonly api_server?: In<{
      readonly flags?: In<{ readonly [key: string]: In<readonly In<string>[]> }>;
      readonly oidc?: In<boolean>;
      readonly token_webhook?: In<{
        readonly url: In<string>;
        readonly ca?: In<string>;
      }>;
      readonly audit?: In<{
        readonly level: In<string>;
        readonly max_size_mib: In<number>;
        readonly keep: In<number>;
      }>;
      readonly encryption?: In<{
        readonly number: In<number>;
        readonly state: In<string>;
      }>;
      readonly service_account?: In<{
        readonly number: In<number>;
        readonly state: In<string>;
      }>;
    }>;
    readonly restore?: In<{
      readonly number: In<number>;
      readonly sha256: In<string>;
    }>;
    readonly restore_source?: In<{
      readonly url: In<string>;
      readonly passphrase?: In<string>;
      readonly not_after: In<string>;
    }>;
    readonly backup?: In<{
      readonly schedule?: In<string>;
      readonly keep?: In<number>;
      readonly drill_every?: In<string>;
      readonly target?: In<{
        readonly s3: In<{
          readonly endpoint: In<string>;
          readonly bucket: In<string>;
          readonly prefix?: In<string>;
          readonly region?: In<string>;
          readonly access_key_id?: In<string>;
          readonly secret_access_key?: In<string>;
          readonly session_token?: In<string>;
          readonly instance_profile?: In<boolean>;
          readonly ca?: In<string>;
        }>;
        readonly passphrase: In<string>;
        readonly keep?: In<number>;
      }>;
    }>;
    readonly oidc?: In<readonly In<{
      readonly name: In<string>;
      readonly issuer_url: In<string>;
      readonly audiences: In<readonly In<string>[]>;
      readonly ca?: In<string>;
      readonly username_claim?: In<string>;
      readonly username_prefix?: In<string>;
      readonly groups_claim?: In<string>;
      readonly groups_prefix?: In<string>;
      readonly required_claims?: In<{ readonly [key: string]: In<string> }>;
    }>[]>;
    readonly audit_target?: In<{
      readonly s3: In<{
        readonly endpoint: In<string>;
        readonly bucket: In<string>;
        readonly prefix?: In<string>;
        readonly region?: In<string>;
        readonly access_key_id?: In<string>;
        readonly secret_access_key?: In<string>;
        readonly session_token?: In<string>;
        readonly instance_profile?: In<boolean>;
        readonly ca?: In<string>;
      }>;
    }>;
    readonly window?: In<{
      readonly days?: In<readonly In<string>[]>;
      readonly hour: In<number>;
      readonly duration_hours: In<number>;
      readonly timezone?: In<string>;
    }>;
    readonly move?: In<string>;
    readonly timeouts?: In<{
      readonly create?: In<string>;
      readonly update?: In<string>;
      readonly delete?: In<string>;
    }>;
  };
  readonly honest_local_network: {
    readonly cluster: In<string>;
    readonly name: In<string>;
    readonly cidr: In<string>;
    readonly internal?: In<boolean>;
    readonly mtu?: In<number>;
  };
  readonly honest_local_disk: {
    readonly cluster: In<string>;
    readonly name: In<string>;
    readonly size_gib: In<number>;
    readonly zone?: In<string>;
  };
  readonly honest_local_machine: {
    readonly cluster: In<string>;
    readonly name: In<string>;
    readonly network_id: In<string>;
    readonly address?: In<string>;
    readonly zone?: In<string>;
    readonly image: In<string>;
    readonly instance_type: In<string>;
    readonly root_disk_gib?: In<number>;
    readonly user_data_base64: In<string>;
    readonly hostname?: In<string>;
    readonly disk_ids?: In<readonly In<string>[]>;
    readonly timeouts?: In<{
      readonly create?: In<string>;
      readonly update?: In<string>;
      readonly delete?: In<string>;
    }>;
  };
  readonly honest_local_balancer: {
    readonly cluster: In<string>;
    readonly name: In<string>;
    readonly network_id: In<string>;
    readonly address: In<string>;
    readonly image: In<string>;
    readonly port: In<number>;
    readonly backends: In<{ readonly [key: string]: In<string> }>;
    readonly listeners?: In<{ readonly [key: string]: In<{
      readonly port: In<number>;
      readonly backends: In<{ readonly [key: string]: In<string> }>;
    }> }>;
    readonly other_network_ids?: In<readonly In<string>[]>;
    readonly published_port?: In<number>;
    readonly published_address?: In<string>;
    readonly timeouts?: In<{
      readonly create?: In<string>;
      readonly update?: In<string>;
      readonly delete?: In<string>;
    }>;
  };
  readonly honest_local_api: {
    readonly cluster: In<string>;
    readonly network_id: In<string>;
    readonly machine_image: In<string>;
    readonly published_address?: In<string>;
    readonly docker_socket?: In<string>;
    readonly timeouts?: In<{
      readonly create?: In<string>;
      readonly update?: In<string>;
      readonly delete?: In<string>;
    }>;
  };
  readonly honest_local_images: {
    readonly cluster: In<string>;
    readonly images: In<readonly In<string>[]>;
  };
  readonly honest_addon: {
    readonly addon_name: In<string>;
    readonly cluster?: In<{
      readonly spec: In<string>;
      readonly trust: In<string>;
    }>;
    readonly addon_version?: In<string>;
    readonly catalogue_name?: In<string>;
    readonly namespace?: In<string>;
    readonly configuration_values?: In<string>;
    readonly sensitive_values?: In<string>;
    readonly manifest?: In<string>;
    readonly source?: In<{
      readonly url: In<string>;
      readonly sha256: In<string>;
    }>;
    readonly chart?: In<{
      readonly repository?: In<string>;
      readonly name?: In<string>;
      readonly version?: In<string>;
      readonly path?: In<string>;
      readonly digest?: In<string>;
      readonly skip_crds?: In<boolean>;
      readonly username?: In<string>;
      readonly password?: In<string>;
      readonly ca?: In<string>;
    }>;
    readonly resolve_conflicts_on_create?: In<string>;
    readonly resolve_conflicts_on_update?: In<string>;
    readonly preserve?: In<boolean>;
    readonly wait?: In<boolean>;
    readonly service_account_role_arn?: In<string>;
    readonly timeouts?: In<{
      readonly create?: In<string>;
      readonly update?: In<string>;
      readonly delete?: In<string>;
    }>;
    readonly access?: In<{
      readonly endpoint: In<string>;
      readonly ca_bundle: In<string>;
      readonly client_ca_cert: In<string>;
      readonly client_ca_key: In<string>;
      readonly server_name?: In<string>;
    }>;
    readonly cluster_name?: In<string>;
    readonly kubernetes_version?: In<string>;
    readonly mirror?: In<{
      readonly binaries: In<string>;
      readonly ca?: In<string>;
    }>;
  };
  readonly honest_spec: {
    readonly spec: In<string>;
    readonly values: In<{ readonly [key: string]: In<string> }>;
    readonly secrets?: In<readonly In<string>[]>;
  };
  readonly honest_addon_versions: {
    readonly addon_name: In<string>;
    readonly kubernetes_version: In<string>;
    readonly most_recent?: In<boolean>;
  };
  readonly honest_cluster_versions: {
    readonly release_channel?: In<string>;
    readonly current_version?: In<string>;
  };
  readonly honest_state: {
  };
}

/** The names of its computed attributes. */
export interface Computed {
  readonly honest_pki: "imported" | "uid" | "ca_cert" | "ca_bundle" | "client_ca_cert" | "client_ca_key" | "etcd_ca_cert" | "front_proxy_ca_cert" | "sa_pub" | "token_seed" | "bundle" | "generation" | "next" | "rotation_set" | "ticket_not_after" | "expires_at" | "born" | "keyring" | "openid_configuration" | "jwks";
  readonly honest_boot: "authorities" | "release" | "user_data" | "boot_stage" | "user_data_bytes" | "version" | "instance_type" | "image" | "root_disk_gib" | "etcd_number" | "repairs" | "etcd_disk" | "pending" | "pending_count" | "late_seen";
  readonly honest_node: "node_name" | "membership" | "gen";
  readonly honest_machine_pool: "id" | "release" | "boot_template" | "published" | "machines" | "pending" | "pending_count";
  readonly honest_barrier: "kube_router_version" | "cni_version" | "id" | "complete" | "cluster_uid" | "core_version" | "api_endpoint" | "agent_sha256";
  readonly honest_shard: "id" | "platform_version" | "in_sync" | "handle";
  readonly honest_hosted_slot: "id" | "namespace" | "slot" | "port_set" | "konnectivity_port" | "api_node_port" | "konnectivity_node_port" | "peer_ports" | "peer_node_ports" | "storage_class" | "node_selector" | "priority_class" | "in_sync";
  readonly honest_adoption: "control_plane_addresses" | "nodes";
  readonly honest_move: "id" | "steps" | "state";
  readonly honest_hosted_control_plane: "id" | "revision" | "running_version" | "pending" | "pending_count";
  readonly honest_local_network: "id" | "gateway";
  readonly honest_local_disk: "id" | "device_id";
  readonly honest_local_machine: "id" | "ip_address" | "running";
  readonly honest_local_balancer: "published_port" | "id" | "endpoint" | "running";
  readonly honest_local_api: "url" | "token" | "running";
  readonly honest_local_images: never;
  readonly honest_addon: "addon_version" | "cluster_name" | "kubernetes_version" | "id" | "status" | "health_issues" | "objects" | "images" | "drifted" | "chart_digest" | "input_digest";
  readonly honest_spec: never;
  readonly honest_addon_versions: "version" | "versions" | "namespace" | "images";
  readonly honest_cluster_versions: "versions" | "default_version" | "release_channels" | "latest_version" | "valid_upgrades" | "available_upgrade";
  readonly honest_state: "id";
}
