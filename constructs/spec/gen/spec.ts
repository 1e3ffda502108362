// Generated from cluster.schema.json by test/tools/generate-spec.ts. Do not edit.

/** The desired state of a cluster. */
export interface ClusterProps {
  /**
   * Cluster name. It prefixes the names of all nodes and cloud resources. Another name is another cluster, so a change is refused once the cluster runs.
   * Effect of a change: replace.
   */
  readonly name?: string | undefined;
  /**
   * Kubernetes version, such as "1.36.3". Upgrade by at most one minor version at a time; downgrades are rejected. There is no default, so updating honest-paas never upgrades a cluster.
   * Effect of a change: roll.
   */
  readonly version: string;
  /**
   * Increase it to replace all machines in a rolling update, so that they run the boot stage of this honest-paas release. New machines always run it. honest-paas status reports older machines that lack a fix.
   * @default 1
   * Effect of a change: roll.
   */
  readonly templateEpoch?: number | undefined;
  /** Versions of the container runtime, CNI plugins, etcd and kube-router. Set one to apply a security patch without waiting for an honest-paas release. */
  readonly componentVersions?: ComponentVersionsProps | undefined;
  /**
   * The cloud that runs the machines, and its settings.
   * Effect of a change: replace.
   */
  readonly iaas: IaasProps;
  /** How the host that runs Terraform reaches the Kubernetes API. Set it if the address that the cloud assigns does not work, for example behind a tunnel. */
  readonly access?: AccessProps | undefined;
  /** Authentication and authorization in the cluster. Client certificates from the cluster's CA (honest-paas kubeconfig, honest_kubeconfig) always work; cloud accounts do not. vpc_config controls network access to the API, and access sets its URL. */
  readonly accessConfig?: AccessConfigProps | undefined;
  /** The network of the machines and access to the API endpoint. */
  readonly vpcConfig?: VpcConfigProps | undefined;
  /** Pod and Service networking. */
  readonly kubernetesNetworkConfig?: KubernetesNetworkConfigProps | undefined;
  /** The control plane: etcd and the API servers, on control plane nodes or hosted in a management cluster. */
  readonly controlPlane?: ControlPlaneProps | undefined;
  /** How and when rolling updates replace machines. */
  readonly upgradePolicy?: UpgradePolicyProps | undefined;
  /** Validity and rotation of the cluster's certificate authorities (CAs) and the certificates that they issue. */
  readonly certificates?: CertificatesProps | undefined;
  /**
   * Encrypts Secrets in etcd and in its snapshots, with a key from the Terraform state. A new cluster needs only an empty object. An existing cluster turns encryption on through the three states of rotation number 1. It cannot be turned off. If omitted, Secrets are stored in plain text.
   * Effect of a change: roll.
   */
  readonly encryptionConfig?: EncryptionConfigProps | undefined;
  /**
   * Control plane logs to turn on. Only "audit" is supported; the components' own logs are those of their pods. See audit for its settings.
   * Effect of a change: roll.
   */
  readonly enabledClusterLogTypes?: readonly ("audit" | "AUDIT" | "Audit")[] | undefined;
  /** Settings of the audit log, which enabled_cluster_log_types turns on. Each control plane node writes it to /var/log/kubernetes/audit on its root disk. */
  readonly audit?: AuditProps | undefined;
  /** etcd snapshots. Each control plane node keeps snapshots on its etcd disk; target adds encrypted copies in an S3 bucket. */
  readonly backup?: BackupProps | undefined;
  /** Mirrors for the binaries and container images that the machine image does not include. */
  readonly mirror?: MirrorProps | undefined;
  /** Restores the cluster from an etcd snapshot when number increases. All control plane nodes are replaced at once, and everything written after the snapshot is lost. honest-paas snapshot restore prints these values. Afterwards keep number and sha256; you may remove the rest. */
  readonly restore?: RestoreProps | undefined;
  /**
   * Installs the cloud's load balancer controller and CSI driver, and gives workers the cloud's provider IDs. Setting or removing it starts a rolling update of the workers, but not of the control plane. If omitted, Services of type LoadBalancer get no address and claims get no volume.
   * Effect of a change: roll.
   */
  readonly cloudIntegration?: CloudIntegrationProps | undefined;
  /**
   * Lets services outside the cluster, such as AWS IAM, trust its service account tokens. Setting or removing it starts a rolling update of the control plane. If omitted, tokens have an issuer that only the cluster can verify.
   * Effect of a change: roll.
   */
  readonly workloadIdentity?: WorkloadIdentityProps | undefined;
  /**
   * Tags for all of the cluster's cloud resources.
   * Effect of a change: in place.
   */
  readonly tags?: Readonly<Record<string, string>> | undefined;
  /**
   * Whether terraform destroy fails at plan. To destroy the cluster, set it to false and apply first.
   * @default true
   * Effect of a change: in place.
   */
  readonly deletionProtection?: boolean | undefined;
  /** Your prices, from which the plan estimates the monthly cost. They affect no resource. If omitted, there is no estimate. */
  readonly pricing?: PricingProps | undefined;
  /** What terraform destroy deletes in addition to the cluster's own resources. */
  readonly onDestroy?: OnDestroyProps | undefined;
  /**
   * Runs the Cluster Autoscaler on a control plane node, for the node groups that set autoscaling. honest_node_group needs it on its honest_cluster; {} selects the defaults. A change restarts the autoscaler and replaces no machine.
   * @default - {} if a node group of the constructs is autoscaled, otherwise off
   */
  readonly autoscaler?: AutoscalerProps | undefined;
  /** Addons, by name. With honest_cluster they are installed before any node group exists; honest_addon can wait for one. */
  readonly addons?: Readonly<Record<string, AddonProps>> | undefined;
  /** Node groups, by name. */
  readonly nodeGroups?: Readonly<Record<string, NodeGroupProps>> | undefined;
}

/** Versions of the container runtime, CNI plugins, etcd and kube-router. Set one to apply a security patch without waiting for an honest-paas release. */
export interface ComponentVersionsProps {
  /**
   * containerd, 2.0.0 or later. Setting or changing it replaces all machines in a rolling update.
   * @default - the version that this release pins for the Kubernetes minor
   * Effect of a change: roll.
   */
  readonly containerd?: string | undefined;
  /**
   * runc, 1.2.0 or later. Setting or changing it replaces all machines in a rolling update.
   * @default - the version that this release pins for the Kubernetes minor
   * Effect of a change: roll.
   */
  readonly runc?: string | undefined;
  /**
   * The CNI reference plugins, 1.0.0 or later. Setting or changing it replaces all machines in a rolling update.
   * @default - the version that this release pins for the Kubernetes minor
   * Effect of a change: roll.
   */
  readonly cni?: string | undefined;
  /**
   * etcd: any patch of the minor that this release pins. Setting or changing it replaces the control plane nodes in a rolling update.
   * @default - the version that this release pins for the Kubernetes minor
   * Effect of a change: roll.
   */
  readonly etcd?: string | undefined;
  /**
   * Image tag of kube-router, 2.1.0 or later. A change updates its DaemonSet and replaces no machine.
   * @default - a new cluster gets the pinned version, and an existing one keeps its own
   * Effect of a change: in place.
   */
  readonly kubeRouter?: string | undefined;
}

/**
 * The cloud that runs the machines, and its settings.
 * Effect of a change: replace.
 */
export interface IaasProps {
  /** The local cloud: machines are containers on a Docker Engine. */
  readonly local?: LocalProps | undefined;
  /** OpenStack, using Nova, Neutron, Cinder and Octavia. Credentials come from the OpenStack provider's settings, such as OS_CLOUD. */
  readonly openstack?: OpenstackProps | undefined;
  /** Amazon Web Services. Credentials come from the AWS provider's settings, such as AWS_PROFILE. */
  readonly aws?: AwsProps | undefined;
  /** K2 Cloud. Credentials come from the settings of its Terraform provider. */
  readonly k2?: K2Props | undefined;
  /** Hetzner Cloud. Zones are Hetzner locations, such as "fsn1". Credentials come from the hcloud provider's settings, such as HCLOUD_TOKEN. */
  readonly hcloud?: HcloudProps | undefined;
  /** KubeVirt virtual machines on a Kube-OVN network, in another Kubernetes cluster (the infrastructure cluster). Credentials come from the kubernetes provider's settings, such as KUBE_CONFIG_PATH. */
  readonly kubevirt?: KubevirtProps | undefined;
  /** Preview a plan without a cloud account: every resource is a null_resource. */
  readonly preview?: Readonly<Record<string, never>> | undefined;
}

/** The local cloud: machines are containers on a Docker Engine. */
export interface LocalProps {
  /**
   * Port on the Docker host that publishes the Kubernetes API.
   * @default - a port from 20000 to 29999, derived from the cluster name
   * Effect of a change: in place.
   */
  readonly publishedPort?: number | undefined;
  /**
   * IPv4 address on the Docker host that the API port binds to. "0.0.0.0" binds to all addresses.
   * @default "127.0.0.1"
   * Effect of a change: in place.
   */
  readonly publishedAddress?: string | undefined;
  /**
   * Whether the Docker network is internal. If true, machines have no internet access.
   * @default true
   * Effect of a change: replace.
   */
  readonly internal?: boolean | undefined;
  /**
   * MTU of the Docker network, in bytes. If omitted, Docker's default applies.
   * Effect of a change: replace.
   */
  readonly mtu?: number | undefined;
  /**
   * Container images to load into every machine, because internal machines cannot pull any. Each is a reference with a tag, taken from the Docker Engine or else its registry, or the name of a component, such as "metrics-server". The images of features in this spec are loaded without being listed.
   * @default - none
   * Effect of a change: in place.
   */
  readonly images?: readonly string[] | undefined;
  /**
   * How pod traffic travels between nodes. "routed": without encapsulation. "tunnelled": with IP-in-IP encapsulation, to simulate clouds that drop packets with unknown source addresses (openstack, hcloud). "tunnelled" needs IP-in-IP support in the host's kernel.
   * @default "routed"
   * Effect of a change: in place.
   */
  readonly podTraffic?: "routed" | "tunnelled" | "ROUTED" | "Routed" | "TUNNELLED" | "Tunnelled" | "tunneled" | "TUNNELED" | "Tunneled" | undefined;
}

/** OpenStack, using Nova, Neutron, Cinder and Octavia. Credentials come from the OpenStack provider's settings, such as OS_CLOUD. */
export interface OpenstackProps {
  /**
   * Name of the external network for floating IPs and the router's gateway. Required for a public endpoint and for egress "nat".
   * Effect of a change: replace.
   */
  readonly externalNetwork?: string | undefined;
  /**
   * OpenStack region. If omitted, the region of the OpenStack provider's settings applies.
   * Effect of a change: replace.
   */
  readonly region?: string | undefined;
  /**
   * IPv4 addresses of the DNS servers that the cluster's subnet offers over DHCP. If omitted, the cloud's resolvers apply; they resolve external names only if its operator configured forwarding. Running machines pick up a change with their next DHCP lease.
   * Effect of a change: in place.
   */
  readonly dnsNameservers?: readonly string[] | undefined;
  /**
   * Cinder availability zone for each compute zone, such as { "az1": "nova" }. "none" lets Cinder choose. A compute zone that is not listed uses the volume zone of the same name. A change applies to volumes created afterwards and replaces none.
   * Effect of a change: in place.
   */
  readonly volumeZones?: Readonly<Record<string, string>> | undefined;
  /**
   * Name of an existing Nova key pair for SSH. A change applies to machines created afterwards and replaces none. Open port 22 with vpc_config.security_rules.
   * Effect of a change: in place.
   */
  readonly keyPair?: string | undefined;
  /**
   * Octavia provider of the API endpoint's load balancer and of those of Services, such as "amphora". "ovn" is not supported. If omitted, the endpoint gets the cloud's default provider, and Services get "amphora". A change applies to load balancers created afterwards and replaces none.
   * Effect of a change: in place.
   */
  readonly loadBalancerProvider?: string | undefined;
  /** The quotas of your project, as openstack quota show lists them, or -1 for no limit. Synth and plan warn if the cluster needs more. They change nothing in the cloud. */
  readonly quotas?: QuotasProps | undefined;
}

/** The quotas of your project, as openstack quota show lists them, or -1 for no limit. Synth and plan warn if the cluster needs more. They change nothing in the cloud. */
export interface QuotasProps {
  /**
   * Number of instances. If omitted, 10.
   * Effect of a change: in place.
   */
  readonly instances?: number | undefined;
  /**
   * Number of vCPUs. Only the flavors m1.small to m1.xlarge are counted. If omitted, 20.
   * Effect of a change: in place.
   */
  readonly cores?: number | undefined;
  /**
   * Memory in MiB. Only the flavors m1.small to m1.xlarge are counted. If omitted, 51200.
   * Effect of a change: in place.
   */
  readonly ram?: number | undefined;
  /**
   * Number of server groups. If omitted, 10.
   * Effect of a change: in place.
   */
  readonly serverGroups?: number | undefined;
  /**
   * Number of instances in one server group. If omitted, 10.
   * Effect of a change: in place.
   */
  readonly serverGroupMembers?: number | undefined;
  /**
   * Number of volumes. If omitted, 10.
   * Effect of a change: in place.
   */
  readonly volumes?: number | undefined;
  /**
   * Size of all volumes in GiB. If omitted, 1000.
   * Effect of a change: in place.
   */
  readonly gigabytes?: number | undefined;
}

/** Amazon Web Services. Credentials come from the AWS provider's settings, such as AWS_PROFILE. */
export interface AwsProps {
  /**
   * AWS region, such as "eu-central-1".
   * Effect of a change: replace.
   */
  readonly region: string;
  /**
   * Name of an existing EC2 key pair for SSH. A change applies to machines created afterwards and replaces none. Open port 22 with vpc_config.security_rules.
   * Effect of a change: in place.
   */
  readonly keyName?: string | undefined;
  /**
   * Whether the machines' IAM roles allow Session Manager. The image must run the SSM agent.
   * @default - false
   * Effect of a change: in place.
   */
  readonly ssm?: boolean | undefined;
  /** The quotas of your account in this region, or -1 for no limit. Synth and plan warn if the cluster needs more. They change nothing in the cloud. */
  readonly quotas?: QuotasProps | undefined;
}

/** K2 Cloud. Credentials come from the settings of its Terraform provider. */
export interface K2Props {
  /**
   * K2 Cloud region, such as "ru-msk".
   * Effect of a change: replace.
   */
  readonly region: string;
  /**
   * Name of an existing key pair for SSH. A change applies to machines created afterwards and replaces none. Open port 22 with vpc_config.security_rules.
   * Effect of a change: in place.
   */
  readonly keyName?: string | undefined;
}

/** Hetzner Cloud. Zones are Hetzner locations, such as "fsn1". Credentials come from the hcloud provider's settings, such as HCLOUD_TOKEN. */
export interface HcloudProps {
  /**
   * Hetzner network zone. It must contain all of the cluster's locations.
   * @default "eu-central"
   * Effect of a change: replace.
   */
  readonly networkZone?: string | undefined;
  /**
   * Hetzner load balancer type of the API endpoint.
   * @default "lb11"
   * Effect of a change: in place.
   */
  readonly balancerType?: string | undefined;
  /**
   * How a public endpoint is exposed. "balancer": through the load balancer, open to the whole internet because Hetzner load balancers cannot filter by source address. "control_planes": through a permanent public address on each control plane node, restricted to public_access_cidrs by the firewall; requires access.endpoint. Choose it when you create the cluster.
   * @default "balancer"
   * Effect of a change: replace.
   */
  readonly publicEndpoint?: "balancer" | "control_planes" | "BALANCER" | "Balancer" | "load_balancer" | "load-balancer" | "LOAD_BALANCER" | "LoadBalancer" | "loadBalancer" | "control-planes" | "CONTROL_PLANES" | "ControlPlanes" | "controlPlanes" | "control_plane" | "control-plane" | "CONTROL_PLANE" | "ControlPlane" | "controlPlane" | undefined;
  /**
   * Names of existing SSH keys to install on servers. A change applies to servers created afterwards and replaces none.
   * Effect of a change: in place.
   */
  readonly sshKeys?: readonly string[] | undefined;
  /** The quotas of your account, as the Limits page of the Hetzner Console lists them, or -1 for no limit. Synth and plan warn if the cluster needs more. They change nothing in the cloud. */
  readonly quotas?: QuotasProps | undefined;
}

/** KubeVirt virtual machines on a Kube-OVN network, in another Kubernetes cluster (the infrastructure cluster). Credentials come from the kubernetes provider's settings, such as KUBE_CONFIG_PATH. */
export interface KubevirtProps {
  /**
   * Existing namespace for the virtual machines, their disks and their user-data. Part of the names of the cluster-scoped network objects.
   * Effect of a change: replace.
   */
  readonly namespace: string;
  /**
   * Kubeconfig context of the infrastructure cluster. If omitted, the current context applies. Change it only to another context of the same cluster.
   * Effect of a change: in place.
   */
  readonly context?: string | undefined;
  /**
   * Namespace of the CDI DataSources that `image` names. If omitted, `namespace`. A change applies to machines created afterwards and replaces none.
   * Effect of a change: in place.
   */
  readonly imageNamespace?: string | undefined;
  /**
   * Storage class of disks that have no type of their own. It must offer block volumes. If omitted, the infrastructure cluster's default applies.
   * Effect of a change: replace.
   */
  readonly storageClass?: string | undefined;
  /**
   * Kube-OVN Subnet from which the addresses of egress and of a public endpoint come. Required for either.
   * Effect of a change: replace.
   */
  readonly externalSubnet?: string | undefined;
  /**
   * IPv4 address of the external subnet's gateway, for the VPC's default route. Required with external_subnet, unless the VPC exists.
   * Effect of a change: in place.
   */
  readonly externalGateway?: string | undefined;
  /**
   * IPv4 addresses of the machines' DNS servers. If omitted, those of the infrastructure cluster's nodes apply. A change applies to machines created afterwards and replaces none.
   * Effect of a change: in place.
   */
  readonly dnsNameservers?: readonly string[] | undefined;
}

/** How the host that runs Terraform reaches the Kubernetes API. Set it if the address that the cloud assigns does not work, for example behind a tunnel. */
export interface AccessProps {
  /**
   * URL of the Kubernetes API, "https://host:port". Its host is added to the API server's certificate, so changing the host starts a rolling update of the control plane. If omitted, the local cloud uses the published port; other clouds use the endpoint's public address, or its private address if it has no public one.
   * Effect of a change: roll.
   */
  readonly endpoint?: string | undefined;
  /**
   * TLS server name to verify the API server's certificate against, if it differs from the endpoint's host. If omitted, the local cloud verifies the endpoint's host; other clouds verify the API's internal DNS name, which every API server certificate includes.
   * Effect of a change: in place.
   */
  readonly serverName?: string | undefined;
  /**
   * Additional subject alternative names (host names or IPv4 addresses) for the API server's certificate.
   * Effect of a change: roll.
   */
  readonly certNames?: readonly string[] | undefined;
}

/** Authentication and authorization in the cluster. Client certificates from the cluster's CA (honest-paas kubeconfig, honest_kubeconfig) always work; cloud accounts do not. vpc_config controls network access to the API, and access sets its URL. */
export interface AccessConfigProps {
  /**
   * A server that authenticates the bearer tokens that the API server does not know itself. It receives a TokenReview (authentication.k8s.io/v1), and its answers are cached for 30 seconds. If omitted, there is none.
   * Effect of a change: roll.
   */
  readonly tokenWebhook?: TokenWebhookProps | undefined;
  /**
   * OpenID Connect issuers whose ID tokens the API server accepts. Issuers are added, changed and removed in place. Only setting or removing the list as a whole replaces the control plane nodes, so an empty list prepares a cluster for its first issuer. If omitted, OIDC is off.
   * Effect of a change: roll.
   */
  readonly oidc?: readonly OidcIssuerProps[] | undefined;
  /**
   * Grants ClusterRoles to groups or users of OIDC issuers, client certificates or the token webhook.
   * Effect of a change: in place.
   */
  readonly roleBindings?: readonly RoleBindingProps[] | undefined;
  /**
   * Groups to bind to the cluster-admin role. Issue a kubeconfig for a group with honest-paas kubeconfig --group.
   * Effect of a change: in place.
   */
  readonly adminGroups?: readonly string[] | undefined;
}

/**
 * A server that authenticates the bearer tokens that the API server does not know itself. It receives a TokenReview (authentication.k8s.io/v1), and its answers are cached for 30 seconds. If omitted, there is none.
 * Effect of a change: roll.
 */
export interface TokenWebhookProps {
  /**
   * HTTPS URL of the webhook. Control plane nodes must be able to reach it.
   * Effect of a change: roll.
   */
  readonly url: string;
  /**
   * PEM CA certificates to verify the webhook's certificate. If omitted, the system's trust store applies.
   * Effect of a change: roll.
   */
  readonly ca?: string | undefined;
}

export interface OidcIssuerProps {
  /**
   * Name of the issuer, for honest-paas kubeconfig --oidc and the default prefixes.
   * Effect of a change: in place.
   */
  readonly name: string;
  /**
   * HTTPS URL of the issuer, exactly as in the iss claim of its tokens, including any trailing slash. Control plane nodes must be able to reach it.
   * Effect of a change: in place.
   */
  readonly issuerUrl: string;
  /**
   * Client IDs, one of which must be in the aud claim. honest-paas kubeconfig --oidc signs in with the first.
   * Effect of a change: in place.
   */
  readonly audiences: readonly string[];
  /**
   * PEM CA certificates to verify the issuer's certificate. If omitted, the system's trust store applies.
   * Effect of a change: in place.
   */
  readonly ca?: string | undefined;
  /**
   * Claim that holds the user name. With "email", a token whose email_verified is false is rejected.
   * @default "sub"
   * Effect of a change: in place.
   */
  readonly usernameClaim?: string | undefined;
  /**
   * Prefix of every user name from this issuer, which keeps it apart from those of other issuers and of the cluster itself.
   * @default - the issuer's name and a colon
   * Effect of a change: in place.
   */
  readonly usernamePrefix?: string | undefined;
  /**
   * Claim that holds the user's groups, as a string or a list of strings.
   * @default "groups"
   * Effect of a change: in place.
   */
  readonly groupsClaim?: string | undefined;
  /**
   * Prefix of every group from this issuer, which keeps it apart from those of other issuers and of the cluster itself.
   * @default - the issuer's name and a colon
   * Effect of a change: in place.
   */
  readonly groupsPrefix?: string | undefined;
  /**
   * Claims that a token must have, with their exact string values. "true" and "false" also match a boolean claim, such as email_verified, and a whole number of up to 15 digits a numeric one.
   * Effect of a change: in place.
   */
  readonly requiredClaims?: Readonly<Record<string, string>> | undefined;
}

export interface RoleBindingProps {
  /**
   * The group, with its issuer's prefix, such as "corp:developers". Set either this or user.
   * Effect of a change: in place.
   */
  readonly group?: string | undefined;
  /**
   * The user, with the issuer's prefix, such as "corp:dave". Set either this or group.
   * Effect of a change: in place.
   */
  readonly user?: string | undefined;
  /**
   * Name of a ClusterRole, such as "view", "edit", "admin" or "cluster-admin".
   * Effect of a change: in place.
   */
  readonly clusterRole: string;
  /**
   * Namespaces in which the role applies. Missing ones are created, and never deleted. If omitted, it applies in the whole cluster.
   * Effect of a change: in place.
   */
  readonly namespaces?: readonly string[] | undefined;
}

/** The network of the machines and access to the API endpoint. */
export interface VpcConfigProps {
  /**
   * IPv4 CIDR range of the network, /8 to /27. It must contain all subnets. By default the tenth address of a subnet is the API endpoint's, and the next five are reserved for control plane nodes (see address_offset).
   * @default - local: 10.98.N.0/24, with N derived from the cluster name; elsewhere 10.98.0.0/16
   * Effect of a change: replace.
   */
  readonly cidr?: string | undefined;
  /**
   * Subnets by zone name, for clouds whose subnets are zonal (aws, k2). Other clouds use one subnet that spans all of cidr. Adding a zone replaces nothing.
   * Effect of a change: replace.
   */
  readonly subnets?: Readonly<Record<string, SubnetProps>> | undefined;
  /**
   * ID of an existing network (VPC). honest-paas does not modify it, so you provide its routes and internet access. Requires cidr. On OpenStack the cluster's subnet must be its only IPv4 subnet, because a worker could get an address from any of them. If omitted, a network is created.
   * Effect of a change: replace.
   */
  readonly networkId?: string | undefined;
  /**
   * ID of an existing subnet in network_id with the range cidr, for clouds that use one subnet. If omitted, a subnet is created. Required on OpenStack with network_id and a public endpoint, because a new subnet would have no router.
   * Effect of a change: replace.
   */
  readonly subnetId?: string | undefined;
  /**
   * IDs of existing security groups to attach to all machines, in addition to the cluster's own.
   * Effect of a change: in place.
   */
  readonly securityGroupIds?: readonly string[] | undefined;
  /**
   * "managed": honest-paas creates the firewall rules. "own": it creates none, and security_group_ids must allow the traffic listed in docs/clouds/firewall.md.
   * @default "managed"
   * Effect of a change: in place.
   */
  readonly firewall?: "managed" | "own" | "MANAGED" | "Managed" | "OWN" | "Own" | undefined;
  /**
   * Additional inbound firewall rules, by name. Each is a separate resource.
   * Effect of a change: in place.
   */
  readonly securityRules?: Readonly<Record<string, SecurityRuleProps>> | undefined;
  /**
   * How machines reach the internet. "none": no internet access; use a mirror inside the network. "nat": one NAT gateway. "nat_per_zone": a NAT gateway in each zone. "public": a public address on each machine, closed to inbound traffic. With network_id, only "none" (use the network's existing routes) and "public" are allowed.
   * @default - local: none, see iaas.local.internal; with network_id: none; hcloud: public; elsewhere nat
   * Effect of a change: in place.
   */
  readonly egress?: "none" | "nat" | "nat_per_zone" | "public" | "NONE" | "None" | "NAT" | "Nat" | "nat-per-zone" | "NAT_PER_ZONE" | "NatPerZone" | "natPerZone" | "PUBLIC" | "Public" | undefined;
  /**
   * Whether the API endpoint is reachable from the internet, from the ranges in public_access_cidrs. Turning it off releases the public address that the cluster allocated.
   * @default - true if public_access_cidrs is not empty
   * Effect of a change: in place.
   */
  readonly endpointPublicAccess?: boolean | undefined;
  /**
   * Whether other hosts in the network can reach the API at its private address. The cluster's own machines always can.
   * @default true
   * Effect of a change: in place.
   */
  readonly endpointPrivateAccess?: boolean | undefined;
  /**
   * IPv4 CIDR ranges that may reach the public API endpoint. All other sources are blocked. Unless endpoint_public_access is set, an empty list turns public access off and releases the public address.
   * Effect of a change: in place.
   */
  readonly publicAccessCidrs?: readonly string[] | undefined;
  /**
   * Existing public addresses for the API endpoint. OpenStack: one floating IP. aws and k2: one allocation ID for each zone with a public subnet, ordered by zone name. Destroying the cluster does not release them. A change releases the addresses that the cluster allocated; on aws it replaces the public load balancer, and so the endpoint's DNS name, which deletion_protection prevents.
   * Effect of a change: in place.
   */
  readonly endpointPublicAddresses?: readonly string[] | undefined;
  /**
   * Offset of the API endpoint's address from the start of each subnet. The next five addresses are reserved for control plane nodes. Change it if those addresses are in use in an existing subnet.
   * @default 10
   * Effect of a change: replace.
   */
  readonly addressOffset?: number | undefined;
}

/** The private subnet of one zone, and optionally a public one. */
export interface SubnetProps {
  /**
   * CIDR range of the zone's private subnet, which holds the machines, /8 to /27.
   * Effect of a change: replace.
   */
  readonly cidr: string;
  /**
   * ID of an existing private subnet with that range. honest-paas does not modify it. If omitted, a subnet is created.
   * Effect of a change: replace.
   */
  readonly id?: string | undefined;
  /**
   * CIDR range of the zone's public subnet, /8 to /28. It holds the public load balancer and the NAT gateway, and no machines.
   * Effect of a change: replace.
   */
  readonly publicCidr?: string | undefined;
  /**
   * ID of an existing public subnet with the range public_cidr. honest-paas does not modify it. If omitted, a subnet is created.
   * Effect of a change: replace.
   */
  readonly publicId?: string | undefined;
}

/** An inbound firewall rule. */
export interface SecurityRuleProps {
  /**
   * Machines that the rule applies to.
   * Effect of a change: in place.
   */
  readonly to: "control-plane" | "worker" | "all" | "control_plane" | "CONTROL_PLANE" | "ControlPlane" | "controlPlane" | "WORKER" | "Worker" | "workers" | "WORKERS" | "Workers" | "ALL" | "All";
  /**
   * IP protocol to allow.
   * Effect of a change: in place.
   */
  readonly protocol: "tcp" | "udp" | "icmp" | "TCP" | "Tcp" | "UDP" | "Udp" | "ICMP" | "Icmp";
  /**
   * First port of the range. Required for tcp and udp; not allowed for icmp.
   * Effect of a change: in place.
   */
  readonly fromPort?: number | undefined;
  /**
   * Last port of the range. If omitted, only from_port is opened.
   * Effect of a change: in place.
   */
  readonly toPort?: number | undefined;
  /**
   * Source IPv4 CIDR range.
   * Effect of a change: in place.
   */
  readonly cidr: string;
  /**
   * Purpose of the rule. It becomes the rule's description in the cloud, except on k2, whose rules have none.
   * Effect of a change: in place.
   */
  readonly reason: string;
}

/** Pod and Service networking. */
export interface KubernetesNetworkConfigProps {
  /**
   * IPv4 CIDR range for pods, /8 to /28.
   * @default "10.244.0.0/16"
   * Effect of a change: replace.
   */
  readonly podIpv4Cidr?: string | undefined;
  /**
   * IPv4 CIDR range for Services, /12 to /24. Cluster DNS uses its tenth address.
   * @default "10.96.0.0/16"
   * Effect of a change: replace.
   */
  readonly serviceIpv4Cidr?: string | undefined;
  /**
   * Prefix length of each node's pod CIDR. With 24, a node has 256 pod addresses.
   * @default 24
   * Effect of a change: roll.
   */
  readonly nodeCidrMask?: number | undefined;
  /**
   * CNI plugin to install. With "none", install your own. A running cluster can change only to or from "none".
   * @default "kube-router"
   * Effect of a change: in place.
   */
  readonly cni?: "kube-router" | "cilium" | "calico" | "none" | "kube_router" | "KUBE_ROUTER" | "KubeRouter" | "kubeRouter" | "CILIUM" | "Cilium" | "CALICO" | "Calico" | "NONE" | "None" | undefined;
  /**
   * Version of Cilium or Calico. A change upgrades it in place.
   * @default - the addon catalogue's default, which changes only with the cluster's minor version
   * Effect of a change: in place.
   */
  readonly cniVersion?: string | undefined;
  /**
   * Helm values of Cilium's or Calico's chart as YAML or JSON, merged over those of honest-paas. A change is applied in place.
   * Effect of a change: in place.
   */
  readonly cniValues?: string | undefined;
  /**
   * IP family of pods and Services, as in EKS. Clusters are IPv4 only, so setting it changes nothing.
   * Effect of a change: in place.
   */
  readonly ipFamily?: "ipv4" | "IPV4" | "Ipv4" | undefined;
}

/** The control plane: etcd and the API servers, on control plane nodes or hosted in a management cluster. */
export interface ControlPlaneProps {
  /**
   * Where the control plane runs. "dedicated": on machines of this cluster. "hosted": in pods of a management cluster, which `hosted` names. A change is a migration, and is refused without `move`.
   * @default - "dedicated"
   * Effect of a change: in place.
   */
  readonly mode?: "dedicated" | "hosted" | "DEDICATED" | "Dedicated" | "HOSTED" | "Hosted" | undefined;
  /** Settings of a hosted control plane. Required with mode "hosted", and during a migration from it. */
  readonly hosted?: HostedProps | undefined;
  /** Migrates the control plane without downtime to the place that `mode` and `hosted` name. Both places exist while it is set. Remove it when the migration has finished, which deletes the old place. */
  readonly move?: MoveProps | undefined;
  /** The kubeadm cluster that this cluster continues. Required with move.from "adopted". */
  readonly adopt?: AdoptProps | undefined;
  /**
   * Number of control plane nodes, or of members if the control plane is hosted. Three tolerate the loss of one node, and five the loss of two. An even number would add no fault tolerance. Lowering it deletes the last nodes and their etcd disks.
   * @default 1
   * Effect of a change: in place.
   */
  readonly replicas?: 1 | 3 | 5 | undefined;
  /**
   * Instance type (OpenStack flavor, Hetzner server type).
   * @default - local: local.cpu2.mem2048; required on clouds
   * Effect of a change: roll.
   */
  readonly instanceType?: string | undefined;
  /**
   * Machine image, such as an AMI ID or an OpenStack image ID.
   * @default - local: the honest-paas image for the Kubernetes version; required on clouds
   * Effect of a change: roll.
   */
  readonly image?: string | undefined;
  /**
   * Root disk size in GiB. If omitted, it is 20 (24 on k2), or the instance type's own disk where the cloud provides one.
   * Effect of a change: roll.
   */
  readonly diskSize?: number | undefined;
  /**
   * Zones of the control plane nodes: node a is in the first, node b in the second, and so on, starting over at the end of the list. A change that would move an existing node is refused, because its etcd disk cannot follow. To add a zone, repeat zones as needed: three nodes in ["a", "b"] stay where they are with ["a", "b", "a", "c"].
   * @default - local: a; required on clouds
   * Effect of a change: replace.
   */
  readonly zones?: readonly string[] | undefined;
  /** The etcd data disk of each control plane node. It outlives the machine. */
  readonly etcdVolume?: EtcdVolumeProps | undefined;
  /**
   * Extra command-line flags as "component.flag": "value", such as "kubelet.max-pods": "50". Node groups accept only kubelet flags. A value reaches the component as one argument, without quoting or escaping.
   * Effect of a change: roll.
   */
  readonly componentFlags?: Readonly<Record<string, string>> | undefined;
  /**
   * Additional user-data parts, by file name. cloud-init processes them after those of honest-paas. They appear in the plan and the state, so do not put secrets in them.
   * Effect of a change: roll.
   */
  readonly userDataParts?: Readonly<Record<string, UserDataPartProps>> | undefined;
  /**
   * Additional disks for each machine, by name. They are created empty with the machine and deleted with it.
   * Effect of a change: roll.
   */
  readonly extraDisks?: Readonly<Record<string, ExtraDiskProps>> | undefined;
  /**
   * Drain timeout in seconds. If pods remain on a node after it, the node's removal fails.
   * @default 600
   * Effect of a change: in place.
   */
  readonly drainTimeoutSec?: number | string | undefined;
  /**
   * Whether the node agent on all nodes repairs kubelet, containerd and etcd, including an etcd that has exceeded its space quota. If false, it only reports failures.
   * @default true
   * Effect of a change: in place.
   */
  readonly selfHeal?: boolean | undefined;
}

/** Settings of a hosted control plane. Required with mode "hosted", and during a migration from it. */
export interface HostedProps {
  /** A shard of a management cluster: the `handle` of a honest_shard or of the Shard construct. In `move`, it is the shard that a migration between shards leaves. */
  readonly shard: ShardHandleProps;
  /**
   * Resources of each member. "small" requests 100 millicores and 512 MiB and may use 2 GiB; "medium" 500 millicores, 2 GiB and 8 GiB; "large" 2 cores, 8 GiB and 32 GiB. A change restarts the members one at a time.
   * @default "small"
   * Effect of a change: in place.
   */
  readonly size?: "small" | "medium" | "large" | "SMALL" | "Small" | "MEDIUM" | "Medium" | "LARGE" | "Large" | undefined;
  /**
   * The billing account that usage is reported under. If omitted, it is the cluster's name.
   * Effect of a change: in place.
   */
  readonly account?: string | undefined;
}

/** A shard of a management cluster: the `handle` of a honest_shard or of the Shard construct. In `move`, it is the shard that a migration between shards leaves. */
export interface ShardHandleProps {
  /**
   * Name of the shard. Another shard is a migration, and is refused without `move`.
   * Effect of a change: in place.
   */
  readonly name: string;
  /** How the host that runs Terraform reaches the management cluster. */
  readonly access: ShardAccessProps;
  /** The management nodes to which the cluster's load balancer forwards. */
  readonly gateway: ShardGatewayProps;
}

/** How the host that runs Terraform reaches the management cluster. */
export interface ShardAccessProps {
  /**
   * URL of the management cluster's Kubernetes API.
   * Effect of a change: in place.
   */
  readonly endpoint: string;
  /**
   * PEM certificates of the CAs that verify its API server's certificate.
   * Effect of a change: in place.
   */
  readonly caBundle: string;
  /**
   * PEM certificate of the CA that signs its client certificates.
   * Effect of a change: in place.
   */
  readonly clientCaCert: string;
  /**
   * PEM key of that CA; should be a reference.
   * Effect of a change: in place.
   */
  readonly clientCaKey: string;
  /**
   * TLS server name to verify. If omitted, it is the endpoint's host.
   * Effect of a change: in place.
   */
  readonly serverName?: string | undefined;
}

/** The management nodes to which the cluster's load balancer forwards. */
export interface ShardGatewayProps {
  /**
   * Fixed IPv4 addresses of management nodes.
   * Effect of a change: in place.
   */
  readonly addresses: readonly string[];
  /**
   * IPv4 CIDR range of the management network. The cluster's own network must not overlap it.
   * Effect of a change: in place.
   */
  readonly cidr: string;
  /**
   * ID of the management network. Required on local, k2 and hcloud.
   * Effect of a change: in place.
   */
  readonly networkId?: string | undefined;
  /**
   * Name of the management cluster. Required on hcloud, whose load balancers select servers by label.
   * Effect of a change: in place.
   */
  readonly cluster?: string | undefined;
  /**
   * ID of the subnet of the addresses. Required on openstack.
   * Effect of a change: in place.
   */
  readonly subnetId?: string | undefined;
}

/** Migrates the control plane without downtime to the place that `mode` and `hosted` name. Both places exist while it is set. Remove it when the migration has finished, which deletes the old place. */
export interface MoveProps {
  /**
   * Where the control plane runs before the migration: on this cluster's machines, in a shard, or on the machines of a kubeadm cluster that `adopt` describes.
   * Effect of a change: in place.
   */
  readonly from: "dedicated" | "hosted" | "adopted" | "DEDICATED" | "Dedicated" | "HOSTED" | "Hosted" | "ADOPTED" | "Adopted";
  /** A shard of a management cluster: the `handle` of a honest_shard or of the Shard construct. In `move`, it is the shard that a migration between shards leaves. */
  readonly shard?: ShardHandleProps | undefined;
}

/** The kubeadm cluster that this cluster continues. Required with move.from "adopted". */
export interface AdoptProps {
  /**
   * URL of the old API endpoint, as reached from the host that runs Terraform. Required during the adoption.
   * Effect of a change: in place.
   */
  readonly endpoint?: string | undefined;
  /**
   * Path of a copy of /etc/kubernetes/pki from a control plane node, with the CA keys, on the host that runs Terraform. Required during the adoption, and read only by the first apply.
   * Effect of a change: in place.
   */
  readonly pkiFolder?: string | undefined;
  /**
   * Host names and IPv4 addresses of the old API endpoint. They are added to the API server's certificate, like access.cert_names.
   * Effect of a change: roll.
   */
  readonly endpointNames?: readonly string[] | undefined;
}

/** The etcd data disk of each control plane node. It outlives the machine. */
export interface EtcdVolumeProps {
  /**
   * Size in GiB. An increase resizes the volume in place, and the node agent grows its file system. Volumes cannot shrink. On the local cloud a change applies to disks created afterwards.
   * @default 8
   * Effect of a change: in place.
   */
  readonly sizeGib?: number | undefined;
  /**
   * Volume type, such as "gp3" on AWS. If omitted, the default for the cloud applies. A change converts the volume, or fails if the cloud cannot convert it.
   * Effect of a change: in place.
   */
  readonly type?: string | undefined;
  /**
   * Provisioned IOPS, for volume types that support it (aws, k2).
   * Effect of a change: in place.
   */
  readonly iops?: number | undefined;
}

/** One part of the multipart user-data. */
export interface UserDataPartProps {
  /**
   * MIME type, which tells cloud-init how to process the part.
   * Effect of a change: roll.
   */
  readonly contentType: "text/cloud-config" | "text/x-shellscript" | "text/cloud-boothook" | "cloud-config" | "cloud_config" | "CLOUD_CONFIG" | "CloudConfig" | "cloudConfig" | "x-shellscript" | "x_shellscript" | "X_SHELLSCRIPT" | "XShellscript" | "xShellscript" | "cloud-boothook" | "cloud_boothook" | "CLOUD_BOOTHOOK" | "CloudBoothook" | "cloudBoothook";
  /**
   * Content of the part. A cloud-config must start with "#cloud-config", and a script with "#!".
   * Effect of a change: roll.
   */
  readonly content: string;
}

/** A disk in addition to the root disk. */
export interface ExtraDiskProps {
  /**
   * Size in GiB.
   * Effect of a change: roll.
   */
  readonly sizeGib: number;
  /**
   * Volume type, such as "gp3" on AWS. If omitted, the default for the cloud applies.
   * Effect of a change: roll.
   */
  readonly type?: string | undefined;
}

/** How and when rolling updates replace machines. */
export interface UpgradePolicyProps {
  /**
   * "one_per_apply": each apply replaces one control plane node. "in_one_apply": one apply replaces all of them in sequence; this works only if no resource that they share changes in the same apply.
   * @default "one_per_apply"
   * Effect of a change: in place.
   */
  readonly roll?: "one_per_apply" | "in_one_apply" | "one-per-apply" | "ONE_PER_APPLY" | "OnePerApply" | "onePerApply" | "in-one-apply" | "IN_ONE_APPLY" | "InOneApply" | "inOneApply" | undefined;
  /**
   * Maximum number of control plane nodes that are unavailable during an update. Only 1 is allowed, because more could cost etcd its quorum. For workers, set the node group's update_config.
   * Effect of a change: in place.
   */
  readonly maxUnavailable?: number | undefined;
  /**
   * The release channel whose upgrades the plan and honest-paas status offer, and honest-paas upgrade follows. It never changes version by itself. If omitted, no upgrade is offered.
   * Effect of a change: in place.
   */
  readonly releaseChannel?: "rapid" | "regular" | "stable" | "RAPID" | "Rapid" | "REGULAR" | "Regular" | "STABLE" | "Stable" | undefined;
  /** When rolling updates may replace machines. If omitted, at any time. */
  readonly maintenanceWindow?: MaintenanceWindowProps | undefined;
}

/** When rolling updates may replace machines. If omitted, at any time. */
export interface MaintenanceWindowProps {
  /**
   * Days on which the window opens.
   * @default ["monday","tuesday","wednesday","thursday","friday","saturday","sunday"]
   * Effect of a change: in place.
   */
  readonly days?: readonly ("monday" | "tuesday" | "wednesday" | "thursday" | "friday" | "saturday" | "sunday" | "MONDAY" | "Monday" | "mon" | "MON" | "Mon" | "TUESDAY" | "Tuesday" | "tue" | "TUE" | "Tue" | "tues" | "TUES" | "Tues" | "WEDNESDAY" | "Wednesday" | "wed" | "WED" | "Wed" | "THURSDAY" | "Thursday" | "thu" | "THU" | "Thu" | "thur" | "THUR" | "Thur" | "thurs" | "THURS" | "Thurs" | "FRIDAY" | "Friday" | "fri" | "FRI" | "Fri" | "SATURDAY" | "Saturday" | "sat" | "SAT" | "Sat" | "SUNDAY" | "Sunday" | "sun" | "SUN" | "Sun")[] | undefined;
  /**
   * Hour of the day at which the window opens, in timezone.
   * Effect of a change: in place.
   */
  readonly hour: number | string;
  /**
   * Length of the window in hours.
   * Effect of a change: in place.
   */
  readonly durationHours: number | string;
  /**
   * IANA time zone of days and hour, such as "Europe/Berlin".
   * @default "UTC"
   * Effect of a change: in place.
   */
  readonly timezone?: string | undefined;
}

/** Validity and rotation of the cluster's certificate authorities (CAs) and the certificates that they issue. */
export interface CertificatesProps {
  /**
   * Validity period of the CAs in hours. The default is ten years. A change is rejected after the cluster has bootstrapped.
   * @default 87600
   * Effect of a change: replace.
   */
  readonly caHours?: number | string | undefined;
  /**
   * Validity period of node and component certificates, from 3m to ca_hours. The nodes renew them automatically.
   * @default "8760h"
   * Effect of a change: in place.
   */
  readonly lifetime?: string | undefined;
  /**
   * How long before expiry the node agent renews a certificate: at least 1m, and less than lifetime. The kubelet renews its own certificates when 10 to 30% of their validity remains.
   * @default - a third of lifetime
   * Effect of a change: in place.
   */
  readonly renewBefore?: string | undefined;
  /**
   * CA rotation. Apply the states "create", "promote" and "retire" in order, and keep this setting afterwards. If omitted, the cluster uses its original CAs.
   * Effect of a change: in place.
   */
  readonly rotation?: RotationProps | undefined;
  /**
   * Rotation of the key that signs service account tokens. Apply the states "create", "promote" and "retire" in order; each replaces the control plane nodes in a rolling update. Keep this setting afterwards. If omitted, the cluster uses its original key.
   * Effect of a change: roll.
   */
  readonly serviceAccountRotation?: ServiceAccountRotationProps | undefined;
  /**
   * Bootstrap deadline, in minutes from the start of the first apply. After it, a control plane node with an empty etcd disk never bootstraps a new cluster. Changing it later does not move the deadline.
   * @default 180
   * Effect of a change: in place.
   */
  readonly ticketMinutes?: number | string | undefined;
}

/**
 * CA rotation. Apply the states "create", "promote" and "retire" in order, and keep this setting afterwards. If omitted, the cluster uses its original CAs.
 * Effect of a change: in place.
 */
export interface RotationProps {
  /**
   * Sequence number: 1 for the first rotation. Increase it by one for each later rotation.
   * Effect of a change: in place.
   */
  readonly number: number;
  /**
   * "create": trust new CAs alongside the old ones. "promote": sign with the new CAs, and replace the machines in a rolling update so that their user-data includes them. "retire": remove the old CAs.
   * Effect of a change: roll.
   */
  readonly state: "create" | "promote" | "retire" | "CREATE" | "Create" | "PROMOTE" | "Promote" | "RETIRE" | "Retire";
}

/**
 * Rotation of the key that signs service account tokens. Apply the states "create", "promote" and "retire" in order; each replaces the control plane nodes in a rolling update. Keep this setting afterwards. If omitted, the cluster uses its original key.
 * Effect of a change: roll.
 */
export interface ServiceAccountRotationProps {
  /**
   * Sequence number: 1 for the first rotation. Increase it by one for each later rotation.
   * Effect of a change: roll.
   */
  readonly number: number;
  /**
   * "create": accept tokens of a new key too. "promote": sign with the new key. "retire": reject tokens of the old key.
   * Effect of a change: roll.
   */
  readonly state: "create" | "promote" | "retire" | "CREATE" | "Create" | "PROMOTE" | "Promote" | "RETIRE" | "Retire";
  /**
   * How long tokens of the old key get to expire. "retire" is refused until this long after the last control plane node has booted with "promote". "0s" turns the wait off, for a key that has leaked.
   * @default "24h"
   * Effect of a change: in place.
   */
  readonly retireAfter?: string | undefined;
}

/**
 * Encrypts Secrets in etcd and in its snapshots, with a key from the Terraform state. A new cluster needs only an empty object. An existing cluster turns encryption on through the three states of rotation number 1. It cannot be turned off. If omitted, Secrets are stored in plain text.
 * Effect of a change: roll.
 */
export interface EncryptionConfigProps {
  /**
   * The resources to encrypt, as in EKS. Only Secrets are encrypted, so setting it changes nothing.
   * Effect of a change: in place.
   */
  readonly resources?: readonly ("secrets" | "SECRETS" | "Secrets")[] | undefined;
  /**
   * Rotation of the key. Apply the states "create", "promote" and "retire" in order; each replaces the control plane nodes in a rolling update. Keep this setting afterwards. If omitted, the cluster uses the key that it was created with.
   * Effect of a change: roll.
   */
  readonly rotation?: EncryptionKeyRotationProps | undefined;
}

/**
 * Rotation of the key. Apply the states "create", "promote" and "retire" in order; each replaces the control plane nodes in a rolling update. Keep this setting afterwards. If omitted, the cluster uses the key that it was created with.
 * Effect of a change: roll.
 */
export interface EncryptionKeyRotationProps {
  /**
   * Sequence number: 1 for the first rotation. Increase it by one for each later rotation.
   * Effect of a change: roll.
   */
  readonly number: number;
  /**
   * "create": every API server learns to read a new key. "promote": they write with it. "retire": every Secret is rewritten, then the API servers forget the old key. The state keeps it for snapshots.
   * Effect of a change: roll.
   */
  readonly state: "create" | "promote" | "retire" | "CREATE" | "Create" | "PROMOTE" | "Promote" | "RETIRE" | "Retire";
}

/** Settings of the audit log, which enabled_cluster_log_types turns on. Each control plane node writes it to /var/log/kubernetes/audit on its root disk. */
export interface AuditProps {
  /**
   * "minimal": writes, sessions in pods and every access to Secrets. "metadata": all requests. "request": also the bodies of writes. "request_response": also the responses to writes. The bodies of Secrets, ConfigMaps and tokens are never logged.
   * @default "metadata"
   * Effect of a change: roll.
   */
  readonly level?: "minimal" | "metadata" | "request" | "request_response" | "MINIMAL" | "Minimal" | "METADATA" | "Metadata" | "REQUEST" | "Request" | "request-response" | "REQUEST_RESPONSE" | "RequestResponse" | "requestResponse" | undefined;
  /**
   * Size in MiB at which the log file is rotated.
   * @default 100
   * Effect of a change: roll.
   */
  readonly maxSizeMib?: number | undefined;
  /**
   * Number of rotated files to keep on each node. The oldest are deleted first, even if they were not uploaded.
   * @default 5
   * Effect of a change: roll.
   */
  readonly keep?: number | undefined;
  /** Remote storage to which each control plane node uploads its new events every minute. If omitted, the log is lost when its machine is replaced. */
  readonly target?: AuditTargetProps | undefined;
}

/** Remote storage to which each control plane node uploads its new events every minute. If omitted, the log is lost when its machine is replaced. */
export interface AuditTargetProps {
  /** A bucket on any S3-compatible server. */
  readonly s3: AuditBucketProps;
}

/** A bucket on any S3-compatible server. */
export interface AuditBucketProps {
  /**
   * URL of the S3 server without a path, such as "https://s3.example.com". Control plane nodes must be able to reach it.
   * Effect of a change: in place.
   */
  readonly endpoint: string;
  /**
   * Name of an existing bucket.
   * Effect of a change: in place.
   */
  readonly bucket: string;
  /**
   * Prefix of all object keys, such as "clusters/".
   * @default ""
   * Effect of a change: in place.
   */
  readonly prefix?: string | undefined;
  /**
   * Region used to sign requests.
   * @default "us-east-1"
   * Effect of a change: in place.
   */
  readonly region?: string | undefined;
  /**
   * Access key of the control plane nodes; may be a reference to a sensitive variable. Required unless instance_profile is true.
   * Effect of a change: in place.
   */
  readonly accessKeyId?: string | undefined;
  /**
   * Secret access key; may be a reference to a sensitive variable. Required unless instance_profile is true.
   * Effect of a change: in place.
   */
  readonly secretAccessKey?: string | undefined;
  /**
   * Session token of temporary credentials; may be a reference to a sensitive variable. Apply a new one before it expires.
   * Effect of a change: in place.
   */
  readonly sessionToken?: string | undefined;
  /**
   * AWS only: control plane nodes sign with their IAM role, which may then write audit logs to the bucket. Leave the keys out.
   * @default - false
   * Effect of a change: in place.
   */
  readonly instanceProfile?: boolean | undefined;
  /**
   * PEM CA certificates to verify the S3 server's certificate. If omitted, the system's trust store applies.
   * Effect of a change: in place.
   */
  readonly ca?: string | undefined;
}

/** etcd snapshots. Each control plane node keeps snapshots on its etcd disk; target adds encrypted copies in an S3 bucket. */
export interface BackupProps {
  /**
   * Interval between snapshots on each control plane node, from 1m to 168h. "off" disables them. The nodes take their snapshots at staggered times.
   * @default "6h"
   * Effect of a change: in place.
   */
  readonly schedule?: string | undefined;
  /**
   * Number of snapshots to keep on each etcd disk. The oldest are deleted first.
   * @default 8
   * Effect of a change: in place.
   */
  readonly keep?: number | undefined;
  /**
   * Interval between test restores, from 1m to 720h. "off" disables them. A test restores the newest snapshot into a temporary etcd and counts its objects.
   * @default "24h"
   * Effect of a change: in place.
   */
  readonly drillEvery?: string | undefined;
  /** Remote storage to which one control plane node uploads an encrypted copy of its newest snapshot. If omitted, nothing is uploaded, and losing all etcd disks loses the cluster. */
  readonly target?: TargetProps | undefined;
}

/** Remote storage to which one control plane node uploads an encrypted copy of its newest snapshot. If omitted, nothing is uploaded, and losing all etcd disks loses the cluster. */
export interface TargetProps {
  /** A bucket on any S3-compatible server. */
  readonly s3: S3Props;
  /**
   * Passphrase that encrypts every upload, at least 16 characters; may be a reference to a sensitive variable. Store it outside the cluster: snapshots cannot be restored without it.
   * Effect of a change: in place.
   */
  readonly passphrase: string;
  /**
   * Number of snapshots to keep in the bucket. The oldest are deleted first.
   * @default 30
   * Effect of a change: in place.
   */
  readonly keep?: number | undefined;
}

/** A bucket on any S3-compatible server. */
export interface S3Props {
  /**
   * URL of the S3 server without a path, such as "https://s3.example.com". Control plane nodes must be able to reach it.
   * Effect of a change: in place.
   */
  readonly endpoint: string;
  /**
   * Name of an existing bucket.
   * Effect of a change: in place.
   */
  readonly bucket: string;
  /**
   * Prefix of all object keys, such as "clusters/".
   * @default ""
   * Effect of a change: in place.
   */
  readonly prefix?: string | undefined;
  /**
   * Region used to sign requests.
   * @default "us-east-1"
   * Effect of a change: in place.
   */
  readonly region?: string | undefined;
  /**
   * Access key of the control plane nodes; may be a reference to a sensitive variable. Required unless instance_profile is true.
   * Effect of a change: in place.
   */
  readonly accessKeyId?: string | undefined;
  /**
   * Secret access key; may be a reference to a sensitive variable. Required unless instance_profile is true.
   * Effect of a change: in place.
   */
  readonly secretAccessKey?: string | undefined;
  /**
   * Session token of temporary credentials; may be a reference to a sensitive variable. Apply a new one before it expires.
   * Effect of a change: in place.
   */
  readonly sessionToken?: string | undefined;
  /**
   * AWS only: control plane nodes sign with their IAM role, which is granted access to the bucket and prefix. Leave the keys out.
   * @default - false
   * Effect of a change: in place.
   */
  readonly instanceProfile?: boolean | undefined;
  /**
   * PEM CA certificates to verify the S3 server's certificate. If omitted, the system's trust store applies.
   * Effect of a change: in place.
   */
  readonly ca?: string | undefined;
}

/** Mirrors for the binaries and container images that the machine image does not include. */
export interface MirrorProps {
  /**
   * Base URL of a mirror with the directory layout of the upstream release sites. If omitted, machines download from upstream.
   * Effect of a change: roll.
   */
  readonly binaries?: string | undefined;
  /**
   * URL of a registry that mirrors the container images. If omitted, machines pull from upstream.
   * Effect of a change: roll.
   */
  readonly images?: string | undefined;
  /**
   * PEM CA certificate to verify both mirrors.
   * Effect of a change: roll.
   */
  readonly ca?: string | undefined;
}

/** Restores the cluster from an etcd snapshot when number increases. All control plane nodes are replaced at once, and everything written after the snapshot is lost. honest-paas snapshot restore prints these values. Afterwards keep number and sha256; you may remove the rest. */
export interface RestoreProps {
  /**
   * Sequence number: 1 for the first restore. Increase it by one for each attempt, including after a failed one. Never decrease it.
   * Effect of a change: roll.
   */
  readonly number: number;
  /**
   * SHA-256 checksum of the snapshot file as downloaded.
   * Effect of a change: roll.
   */
  readonly sha256: string;
  /**
   * URL from which control plane nodes download the snapshot. It may be presigned.
   * Effect of a change: in place.
   */
  readonly url?: string | undefined;
  /**
   * Passphrase of an encrypted snapshot. Omit it if the file is not encrypted.
   * Effect of a change: in place.
   */
  readonly passphrase?: string | undefined;
  /**
   * Deadline for the restore, at most one week ahead. After it, a recreated machine does not restore the snapshot, even if all etcd disks are lost.
   * Effect of a change: in place.
   */
  readonly notAfter?: string | undefined;
}

/**
 * Installs the cloud's load balancer controller and CSI driver, and gives workers the cloud's provider IDs. Setting or removing it starts a rolling update of the workers, but not of the control plane. If omitted, Services of type LoadBalancer get no address and claims get no volume.
 * Effect of a change: roll.
 */
export interface CloudIntegrationProps {
  /**
   * Whether a Service of type LoadBalancer gets one of the cloud's load balancers. On K2 Cloud the default is false unless images.cloud_controller is set, because AWS's build of the controller does not work there.
   * @default true
   * Effect of a change: in place.
   */
  readonly loadBalancers?: boolean | undefined;
  /** Persistent volumes on the cloud's disks. */
  readonly volumes?: VolumesProps | undefined;
  /** Credentials of the cloud's controllers; Terraform's own are never copied. They are stored in the state and in one Secret, and a change restarts the controllers. Omit them on AWS, where the controllers use the control plane nodes' IAM role, and on the local cloud. */
  readonly credentials?: CredentialsProps | undefined;
  /** How the controllers reach the cloud's API from the control plane nodes. A change restarts them. */
  readonly endpoints?: EndpointsProps | undefined;
  /** Container images to run instead of the pinned upstream ones, each with a tag or a digest. A change restarts their pods. Not for the local cloud. */
  readonly images?: ImagesProps | undefined;
}

/** Persistent volumes on the cloud's disks. */
export interface VolumesProps {
  /**
   * Whether to install the cloud's CSI driver and a StorageClass for it.
   * @default true
   * Effect of a change: in place.
   */
  readonly enabled?: boolean | undefined;
  /**
   * Whether that StorageClass is the cluster's default, which claims without a storageClassName use.
   * @default true
   * Effect of a change: in place.
   */
  readonly defaultClass?: boolean | undefined;
  /**
   * The cloud's volume type for new volumes of that StorageClass, such as "gp3". Existing volumes keep their type. If omitted, the driver's default applies.
   * Effect of a change: in place.
   */
  readonly type?: string | undefined;
}

/** Credentials of the cloud's controllers; Terraform's own are never copied. They are stored in the state and in one Secret, and a change restarts the controllers. Omit them on AWS, where the controllers use the control plane nodes' IAM role, and on the local cloud. */
export interface CredentialsProps {
  /**
   * K2 Cloud, required: access key of a service user; may be a reference to a sensitive variable.
   * Effect of a change: in place.
   */
  readonly accessKeyId?: string | undefined;
  /**
   * K2 Cloud, required: its secret key; may be a reference to a sensitive variable.
   * Effect of a change: in place.
   */
  readonly secretAccessKey?: string | undefined;
  /**
   * OpenStack, required: ID of an application credential; may be a reference to a sensitive variable.
   * Effect of a change: in place.
   */
  readonly applicationCredentialId?: string | undefined;
  /**
   * OpenStack, required: its secret; may be a reference to a sensitive variable.
   * Effect of a change: in place.
   */
  readonly applicationCredentialSecret?: string | undefined;
  /**
   * Hetzner Cloud, required: a read-write API token, which covers the whole project; may be a reference to a sensitive variable.
   * Effect of a change: in place.
   */
  readonly token?: string | undefined;
}

/** How the controllers reach the cloud's API from the control plane nodes. A change restarts them. */
export interface EndpointsProps {
  /**
   * OpenStack, required: Keystone's URL, such as "https://keystone.example.com:5000/v3".
   * Effect of a change: in place.
   */
  readonly identity?: string | undefined;
  /**
   * AWS and K2 Cloud: URL of the EC2 API. If omitted, the region's public endpoint applies.
   * Effect of a change: in place.
   */
  readonly ec2?: string | undefined;
  /**
   * AWS and K2 Cloud: URL of the load balancing API. If omitted, the region's public endpoint applies.
   * Effect of a change: in place.
   */
  readonly elb?: string | undefined;
  /**
   * AWS, K2 Cloud and OpenStack: PEM CA certificates to verify these endpoints. If omitted, the images' trust stores apply.
   * Effect of a change: in place.
   */
  readonly ca?: string | undefined;
}

/** Container images to run instead of the pinned upstream ones, each with a tag or a digest. A change restarts their pods. Not for the local cloud. */
export interface ImagesProps {
  /**
   * Image of the cloud controller manager. If omitted, the pinned upstream image applies.
   * Effect of a change: in place.
   */
  readonly cloudController?: string | undefined;
  /**
   * Image of the CSI driver. If omitted, the pinned upstream image applies.
   * Effect of a change: in place.
   */
  readonly csiDriver?: string | undefined;
  /**
   * Image of external-provisioner. If omitted, the pinned upstream image applies.
   * Effect of a change: in place.
   */
  readonly csiProvisioner?: string | undefined;
  /**
   * Image of external-attacher. If omitted, the pinned upstream image applies.
   * Effect of a change: in place.
   */
  readonly csiAttacher?: string | undefined;
  /**
   * Image of external-resizer. If omitted, the pinned upstream image applies.
   * Effect of a change: in place.
   */
  readonly csiResizer?: string | undefined;
  /**
   * Image of node-driver-registrar. If omitted, the pinned upstream image applies.
   * Effect of a change: in place.
   */
  readonly csiRegistrar?: string | undefined;
}

/**
 * Lets services outside the cluster, such as AWS IAM, trust its service account tokens. Setting or removing it starts a rolling update of the control plane. If omitted, tokens have an issuer that only the cluster can verify.
 * Effect of a change: roll.
 */
export interface WorkloadIdentityProps {
  /**
   * Public HTTPS URL that new tokens name as their issuer, and below which the discovery document and the JWKS are served. Tokens of the default issuer stay valid. If omitted, the default issuer still signs, and additional_issuers is required.
   * Effect of a change: roll.
   */
  readonly issuerUrl?: string | undefined;
  /**
   * Further issuers whose tokens the API servers accept: the next issuer before it signs, or the previous one while its tokens are in use.
   * Effect of a change: roll.
   */
  readonly additionalIssuers?: readonly string[] | undefined;
  /**
   * AWS only: an existing S3 bucket that is served at issuer_url. The cluster writes both documents to it and creates an IAM OIDC provider. If omitted, publish the documents yourself.
   * Effect of a change: in place.
   */
  readonly bucket?: string | undefined;
}

/** Your prices, from which the plan estimates the monthly cost. They affect no resource. If omitted, there is no estimate. */
export interface PricingProps {
  /**
   * Currency of all prices, such as "EUR". It is only a label.
   * Effect of a change: in place.
   */
  readonly currency: string;
  /**
   * The time that a price is for. A month has 730 hours. Disks are always priced by the month.
   * @default "month"
   * Effect of a change: in place.
   */
  readonly period?: "month" | "hour" | "MONTH" | "Month" | "HOUR" | "Hour" | undefined;
  /**
   * Price of an on-demand machine per period, by instance type.
   * Effect of a change: in place.
   */
  readonly machines?: Readonly<Record<string, number>> | undefined;
  /**
   * Price of a spot machine per period, by instance type.
   * Effect of a change: in place.
   */
  readonly spotMachines?: Readonly<Record<string, number>> | undefined;
  /**
   * Price of one GiB for a month, by volume type. On AWS and K2 Cloud a volume without a type has the cloud's default type; elsewhere its key is "default".
   * Effect of a change: in place.
   */
  readonly disks?: Readonly<Record<string, number>> | undefined;
  /**
   * Price of a load balancer per period.
   * Effect of a change: in place.
   */
  readonly balancers?: number | undefined;
  /**
   * Price of a public IPv4 address per period.
   * Effect of a change: in place.
   */
  readonly addresses?: number | undefined;
  /**
   * Price of a NAT gateway, or of an OpenStack router, per period.
   * Effect of a change: in place.
   */
  readonly natGateways?: number | undefined;
}

/** What terraform destroy deletes in addition to the cluster's own resources. */
export interface OnDestroyProps {
  /**
   * Whether to keep or delete the persistent volumes that Kubernetes provisioned.
   * @default "keep"
   * Effect of a change: in place.
   */
  readonly volumes?: "keep" | "delete" | "KEEP" | "Keep" | "DELETE" | "Delete" | undefined;
}

/**
 * Runs the Cluster Autoscaler on a control plane node, for the node groups that set autoscaling. honest_node_group needs it on its honest_cluster; {} selects the defaults. A change restarts the autoscaler and replaces no machine.
 * @default - {} if a node group of the constructs is autoscaled, otherwise off
 */
export interface AutoscalerProps {
  /**
   * How the autoscaler chooses among the groups that fit the pending pods. "priority" reads your ConfigMap kube-system/cluster-autoscaler-priority-expander.
   * @default "least-waste"
   * Effect of a change: in place.
   */
  readonly expander?: "least-waste" | "most-pods" | "priority" | "random" | "least_waste" | "LEAST_WASTE" | "LeastWaste" | "leastWaste" | "most_pods" | "MOST_PODS" | "MostPods" | "mostPods" | "PRIORITY" | "Priority" | "RANDOM" | "Random" | undefined;
  /**
   * How long a node must be unneeded before the autoscaler removes it, at least 10s.
   * @default "10m"
   * Effect of a change: in place.
   */
  readonly scaleDownUnneededTime?: string | undefined;
  /**
   * A node is unneeded if its pods request less than this fraction of its CPU and memory and fit on other nodes. From 0 to 1.
   * @default 0.5
   * Effect of a change: in place.
   */
  readonly scaleDownUtilizationThreshold?: number | undefined;
  /**
   * Version of the Cluster Autoscaler, such as "1.36.1". Upstream tests each minor version with the same minor version of Kubernetes.
   * @default - the pinned version for the cluster's minor version
   * Effect of a change: in place.
   */
  readonly version?: string | undefined;
}

/** Software in the cluster. Set at most one of chart, manifest and source; without them the addon comes from the catalogue. No change replaces a machine. */
export interface AddonProps {
  /**
   * Version of a catalogue addon. The data source honest_addon_versions lists them.
   * @default - the catalogue's default, which then stays until the cluster's minor version changes
   * Effect of a change: in place.
   */
  readonly addonVersion?: string | undefined;
  /**
   * The catalogue entry, to install one under another name or twice.
   * @default - the addon's name
   * Effect of a change: in place.
   */
  readonly catalogueName?: string | undefined;
  /**
   * Namespace for objects that name none. It is created if it is missing. After a change, the objects are created there and deleted from the old one.
   * @default - the catalogue's namespace, otherwise "default"
   * Effect of a change: in place.
   */
  readonly namespace?: string | undefined;
  /**
   * Values for a chart or a catalogue addon, as YAML or JSON. A change upgrades the addon.
   * Effect of a change: in place.
   */
  readonly configurationValues?: string | undefined;
  /**
   * Values that are hidden in plans and errors, as YAML or JSON. They are merged over configuration_values, and stored in the state.
   * Effect of a change: in place.
   */
  readonly sensitiveValues?: string | undefined;
  /**
   * Kubernetes objects, as YAML documents or JSON. The text appears in the plan.
   * Effect of a change: in place.
   */
  readonly manifest?: string | undefined;
  /** A manifest to download. */
  readonly source?: AddonSourceProps | undefined;
  /** A Helm chart: repository, name and version, or path. */
  readonly chart?: AddonChartProps | undefined;
  /**
   * What the installation does with fields that another field manager owns: NONE fails, OVERWRITE takes them over.
   * @default "NONE"
   * Effect of a change: in place.
   */
  readonly resolveConflictsOnCreate?: "NONE" | "OVERWRITE" | "none" | "None" | "overwrite" | "Overwrite" | undefined;
  /**
   * What an update does with fields that another field manager has changed: NONE fails, OVERWRITE restores them, PRESERVE leaves them and does not report them as drift.
   * @default "OVERWRITE"
   * Effect of a change: in place.
   */
  readonly resolveConflictsOnUpdate?: "NONE" | "OVERWRITE" | "PRESERVE" | "none" | "None" | "overwrite" | "Overwrite" | "preserve" | "Preserve" | undefined;
  /**
   * Whether the objects stay in the cluster when the addon is removed. Apply it before the removal.
   * @default false
   * Effect of a change: in place.
   */
  readonly preserve?: boolean | undefined;
  /**
   * Whether an apply waits until the addon's Deployments, DaemonSets, StatefulSets and APIServices are available. It waits for hooks in any case.
   * @default true
   * Effect of a change: in place.
   */
  readonly wait?: boolean | undefined;
  /**
   * IAM role for the addon's ServiceAccounts. It needs the cluster's workload identity. A change restarts the pods.
   * Effect of a change: in place.
   */
  readonly serviceAccountRoleArn?: string | undefined;
  /**
   * Names of the addons that are installed before this one, and deleted after it.
   * Effect of a change: in place.
   */
  readonly dependsOn?: readonly string[] | undefined;
  /** How long an operation may take with its hooks and waits, as durations such as "20m". */
  readonly timeouts?: AddonTimeoutsProps | undefined;
}

/** A manifest to download. */
export interface AddonSourceProps {
  /**
   * URL of the manifest. It is downloaded by the host that runs Terraform, and only when the addon changes.
   * Effect of a change: in place.
   */
  readonly url: string;
  /**
   * SHA-256 of the file. A file with another digest is rejected.
   * Effect of a change: in place.
   */
  readonly sha256: string;
}

/** A Helm chart: repository, name and version, or path. */
export interface AddonChartProps {
  /**
   * URL of a chart repository, or of the parent of the chart in an OCI registry, such as "oci://ghcr.io/example/charts".
   * Effect of a change: in place.
   */
  readonly repository?: string | undefined;
  /**
   * Name of the chart in the repository.
   * Effect of a change: in place.
   */
  readonly name?: string | undefined;
  /**
   * Exact version of the chart.
   * Effect of a change: in place.
   */
  readonly version?: string | undefined;
  /**
   * Directory or archive of a chart, absolute or relative to Terraform's working directory. A change of its files upgrades the addon.
   * Effect of a change: in place.
   */
  readonly path?: string | undefined;
  /**
   * SHA-256 of the chart's archive or OCI manifest. A chart with another digest is rejected.
   * @default - the digest of the first download
   * Effect of a change: in place.
   */
  readonly digest?: string | undefined;
  /**
   * Whether the chart's crds folders are left out, as with helm install --skip-crds. CRDs that the addon installed earlier stay.
   * @default - false
   * Effect of a change: in place.
   */
  readonly skipCrds?: boolean | undefined;
  /**
   * User name for the repository.
   * Effect of a change: in place.
   */
  readonly username?: string | undefined;
  /**
   * Password or token for the repository. It is stored in the state.
   * Effect of a change: in place.
   */
  readonly password?: string | undefined;
  /**
   * PEM certificates that verify the repository.
   * @default - the system's CAs
   * Effect of a change: in place.
   */
  readonly ca?: string | undefined;
}

/** How long an operation may take with its hooks and waits, as durations such as "20m". */
export interface AddonTimeoutsProps {
  /**
   * Timeout for create.
   * @default - "20m"
   * Effect of a change: in place.
   */
  readonly create?: string | undefined;
  /**
   * Timeout for update.
   * @default - "20m"
   * Effect of a change: in place.
   */
  readonly update?: string | undefined;
  /**
   * Timeout for delete.
   * @default - "40m"
   * Effect of a change: in place.
   */
  readonly delete?: string | undefined;
}

/** A group of worker nodes with the same configuration. */
export interface NodeGroupProps {
  /** Size of the group. */
  readonly scalingConfig: ScalingConfigProps;
  /** Lets the Cluster Autoscaler add elastic machines for pending pods, up to max_size minus desired_size, and remove them when they are unneeded. Scaling never shows in a plan. Off if omitted. */
  readonly autoscaling?: AutoscalingProps | undefined;
  /**
   * Instance types. Machines use the first one. Elastic machines of an autoscaled group try the others in order if the cloud has no capacity.
   * @default - local: local.cpu2.mem2048; required on clouds
   * Effect of a change: roll.
   */
  readonly instanceTypes?: readonly string[] | undefined;
  /**
   * Machine image, such as an AMI ID or an OpenStack image ID.
   * @default - local: the honest-paas image for the Kubernetes version; required on clouds
   * Effect of a change: roll.
   */
  readonly image?: string | undefined;
  /**
   * Root disk size in GiB. If omitted, it is 20 (24 on k2), or the instance type's own disk where the cloud provides one.
   * Effect of a change: roll.
   */
  readonly diskSize?: number | undefined;
  /**
   * Whether the machines are on-demand or spot instances. A change applies to machines created afterwards and replaces none.
   * @default "ON_DEMAND"
   * Effect of a change: in place.
   */
  readonly capacityType?: "ON_DEMAND" | "SPOT" | "on_demand" | "on-demand" | "OnDemand" | "onDemand" | "spot" | "Spot" | undefined;
  /**
   * Kubernetes version of the workers. It must not be newer than the control plane's, or more than three minor versions older.
   * @default - the control plane's version
   * Effect of a change: roll.
   */
  readonly version?: string | undefined;
  /**
   * Zones to spread workers over, in order. A new zone gets workers as the group grows: honest_node_group keeps existing workers where they are, and with the constructs a plan that would move one is refused until you set workers_per_zone. Removing a zone drains its workers and creates them in the others.
   * @default - the control plane's zones
   * Effect of a change: in place.
   */
  readonly zones?: readonly string[] | undefined;
  /**
   * Number of workers by zone, such as { "a": 3, "b": 3, "c": 1 }. If the numbers add up to desired_size, they apply exactly, and surplus workers of a zone are drained. Otherwise the zones with the fewest workers get the missing ones, or those with the most lose the surplus. If omitted, workers are spread evenly.
   * Effect of a change: in place.
   */
  readonly workersPerZone?: Readonly<Record<string, number>> | undefined;
  /**
   * The name under which the group was created. Set it when you rename a group of the constructs, and keep it: machines, Nodes and Terraform addresses keep that name, so nothing is replaced. honest_node_group remembers it. Another value replaces all workers at once.
   * Effect of a change: replace.
   */
  readonly originalName?: string | undefined;
  /**
   * Kubernetes labels of the group's nodes.
   * Effect of a change: in place.
   */
  readonly labels?: Readonly<Record<string, string>> | undefined;
  /**
   * Kubernetes taints of the group's nodes.
   * Effect of a change: in place.
   */
  readonly taint?: readonly TaintProps[] | undefined;
  /** How many of the group's workers a rolling update replaces at a time. */
  readonly updateConfig?: UpdateConfigProps | undefined;
  /** Makes this a GPU node group: its nodes get the taint nvidia.com/gpu and the label nvidia.com/gpu.present, and a new node is in service only once its GPUs are allocatable. Choose instance_types that have GPUs. */
  readonly gpu?: GpuProps | undefined;
  /** Node repair: the next apply replaces workers that stay NotReady, as many at a time as update_config allows. Nothing is replaced while more than half of all nodes are NotReady, which points to a cluster-wide fault. The node agent first tries to repair the node in place (control_plane.self_heal). */
  readonly nodeRepairConfig?: NodeRepairConfigProps | undefined;
  /**
   * Extra command-line flags as "component.flag": "value", such as "kubelet.max-pods": "50". Node groups accept only kubelet flags. A value reaches the component as one argument, without quoting or escaping.
   * Effect of a change: roll.
   */
  readonly componentFlags?: Readonly<Record<string, string>> | undefined;
  /**
   * Additional user-data parts, by file name. cloud-init processes them after those of honest-paas. They appear in the plan and the state, so do not put secrets in them.
   * Effect of a change: roll.
   */
  readonly userDataParts?: Readonly<Record<string, UserDataPartProps>> | undefined;
  /**
   * Additional disks for each machine, by name. They are created empty with the machine and deleted with it.
   * Effect of a change: roll.
   */
  readonly extraDisks?: Readonly<Record<string, ExtraDiskProps>> | undefined;
  /**
   * Drain timeout in seconds. If pods remain on a node after it, the node's removal fails.
   * @default 600
   * Effect of a change: in place.
   */
  readonly drainTimeoutSec?: number | string | undefined;
}

/** Size of the group. */
export interface ScalingConfigProps {
  /**
   * Number of workers that Terraform manages. It may be 0. Workers are drained before they are removed. With autoscaling it is the size below which the group never shrinks.
   * Effect of a change: in place.
   */
  readonly desiredSize: number;
  /**
   * Lowest allowed desired_size. The autoscaler never goes below desired_size, so with autoscaling set both to the same number.
   * @default 0
   * Effect of a change: in place.
   */
  readonly minSize?: number | undefined;
  /**
   * Highest allowed desired_size. With autoscaling it is required, and is the most workers that the group may have.
   * @default 1000
   * Effect of a change: in place.
   */
  readonly maxSize?: number | undefined;
}

/** Lets the Cluster Autoscaler add elastic machines for pending pods, up to max_size minus desired_size, and remove them when they are unneeded. Scaling never shows in a plan. Off if omitted. */
export interface AutoscalingProps {
  /**
   * Whether the group is autoscaled. Turning it on replaces nothing. Turning it off drains and deletes the elastic machines.
   * Effect of a change: in place.
   */
  readonly enabled: boolean;
}

/** A taint, which repels pods that do not tolerate it. */
export interface TaintProps {
  /** Taint key, such as "dedicated". */
  readonly key: string;
  /**
   * Taint value.
   * @default ""
   */
  readonly value?: string | undefined;
  /** Effect on pods that do not tolerate the taint. */
  readonly effect: "NO_SCHEDULE" | "PREFER_NO_SCHEDULE" | "NO_EXECUTE" | "no_schedule" | "no-schedule" | "NoSchedule" | "noSchedule" | "prefer_no_schedule" | "prefer-no-schedule" | "PreferNoSchedule" | "preferNoSchedule" | "no_execute" | "no-execute" | "NoExecute" | "noExecute";
}

/** How many of the group's workers a rolling update replaces at a time. */
export interface UpdateConfigProps {
  /**
   * Number of workers to replace at a time using surge machines. Each replacement is Ready before the old worker is removed, so the group temporarily has this many extra machines.
   * @default - 1, or 0 if max_unavailable or max_unavailable_percentage is set
   * Effect of a change: in place.
   */
  readonly maxSurge?: number | undefined;
  /**
   * Number of workers to replace at a time without surge machines: each is drained and deleted before its replacement is created. Use it if your quota allows no extra machine. It is capped at the group's size. If omitted, max_surge applies.
   * Effect of a change: in place.
   */
  readonly maxUnavailable?: number | undefined;
  /**
   * max_unavailable as a percentage of desired_size, rounded down, and from 1 to 100 workers. Set only one of the two.
   * Effect of a change: in place.
   */
  readonly maxUnavailablePercentage?: number | undefined;
}

/** Makes this a GPU node group: its nodes get the taint nvidia.com/gpu and the label nvidia.com/gpu.present, and a new node is in service only once its GPUs are allocatable. Choose instance_types that have GPUs. */
export interface GpuProps {
  /**
   * With "image", the machine image has NVIDIA's driver and container toolkit; honest-paas configures containerd and installs the device plugin. With "operator", the addon gpu-operator does all that, and the image must be Ubuntu: NVIDIA publishes no driver image for Debian. A change replaces the workers in a rolling update, and installs or removes the device plugin.
   * @default "image"
   * Effect of a change: roll.
   */
  readonly driver?: "image" | "operator" | "IMAGE" | "Image" | "OPERATOR" | "Operator" | undefined;
  /**
   * Number of pods that can share one GPU; 1 is no sharing. With the operator, set it to what the operator is configured with, so that autoscaling knows.
   * @default 1
   * Effect of a change: in place.
   */
  readonly timeSlicing?: number | undefined;
  /**
   * The extended resource that the device plugin advertises. Set it if that is another, as with MIG. It does not rename the resource.
   * @default "nvidia.com/gpu"
   * Effect of a change: in place.
   */
  readonly resourceName?: string | undefined;
  /**
   * Version of NVIDIA's device plugin.
   * @default - the addon catalogue's default, which changes only with the cluster's minor version
   * Effect of a change: in place.
   */
  readonly pluginVersion?: string | undefined;
  /**
   * Container image to run in place of NVIDIA's device plugin, with its tag or digest.
   * Effect of a change: in place.
   */
  readonly pluginImage?: string | undefined;
  /**
   * Environment variables of the device plugin, such as MIG_STRATEGY.
   * Effect of a change: in place.
   */
  readonly pluginEnv?: Readonly<Record<string, string>> | undefined;
}

/** Node repair: the next apply replaces workers that stay NotReady, as many at a time as update_config allows. Nothing is replaced while more than half of all nodes are NotReady, which points to a cluster-wide fault. The node agent first tries to repair the node in place (control_plane.self_heal). */
export interface NodeRepairConfigProps {
  /**
   * Whether to replace workers that stay NotReady.
   * @default false
   * Effect of a change: in place.
   */
  readonly enabled?: boolean | undefined;
  /**
   * Minutes that a node must be NotReady before its machine is replaced.
   * @default 30
   * Effect of a change: in place.
   */
  readonly minRepairWaitTimeMins?: number | string | undefined;
}

/** The desired state of a cluster. */
export interface ClusterInput {
  /**
   * Cluster name. It prefixes the names of all nodes and cloud resources. Another name is another cluster, so a change is refused once the cluster runs.
   * Effect of a change: replace.
   */
  readonly name: string;
  /**
   * Kubernetes version, such as "1.36.3". Upgrade by at most one minor version at a time; downgrades are rejected. There is no default, so updating honest-paas never upgrades a cluster.
   * Effect of a change: roll.
   */
  readonly version: string;
  /**
   * Increase it to replace all machines in a rolling update, so that they run the boot stage of this honest-paas release. New machines always run it. honest-paas status reports older machines that lack a fix.
   * @default 1
   * Effect of a change: roll.
   */
  readonly template_epoch?: number | undefined;
  /** Versions of the container runtime, CNI plugins, etcd and kube-router. Set one to apply a security patch without waiting for an honest-paas release. */
  readonly component_versions?: ComponentVersionsInput | undefined;
  /**
   * The cloud that runs the machines, and its settings.
   * Effect of a change: replace.
   */
  readonly iaas: IaasInput;
  /** How the host that runs Terraform reaches the Kubernetes API. Set it if the address that the cloud assigns does not work, for example behind a tunnel. */
  readonly access?: AccessInput | undefined;
  /** Authentication and authorization in the cluster. Client certificates from the cluster's CA (honest-paas kubeconfig, honest_kubeconfig) always work; cloud accounts do not. vpc_config controls network access to the API, and access sets its URL. */
  readonly access_config?: AccessConfigInput | undefined;
  /** The network of the machines and access to the API endpoint. */
  readonly vpc_config?: VpcConfigInput | undefined;
  /** Pod and Service networking. */
  readonly kubernetes_network_config?: KubernetesNetworkConfigInput | undefined;
  /** The control plane: etcd and the API servers, on control plane nodes or hosted in a management cluster. */
  readonly control_plane?: ControlPlaneInput | undefined;
  /** How and when rolling updates replace machines. */
  readonly upgrade_policy?: UpgradePolicyInput | undefined;
  /** Validity and rotation of the cluster's certificate authorities (CAs) and the certificates that they issue. */
  readonly certificates?: CertificatesInput | undefined;
  /**
   * Encrypts Secrets in etcd and in its snapshots, with a key from the Terraform state. A new cluster needs only an empty object. An existing cluster turns encryption on through the three states of rotation number 1. It cannot be turned off. If omitted, Secrets are stored in plain text.
   * Effect of a change: roll.
   */
  readonly encryption_config?: EncryptionConfigInput | undefined;
  /**
   * Control plane logs to turn on. Only "audit" is supported; the components' own logs are those of their pods. See audit for its settings.
   * Effect of a change: roll.
   */
  readonly enabled_cluster_log_types?: readonly ("audit" | "AUDIT" | "Audit")[] | undefined;
  /** Settings of the audit log, which enabled_cluster_log_types turns on. Each control plane node writes it to /var/log/kubernetes/audit on its root disk. */
  readonly audit?: AuditInput | undefined;
  /** etcd snapshots. Each control plane node keeps snapshots on its etcd disk; target adds encrypted copies in an S3 bucket. */
  readonly backup?: BackupInput | undefined;
  /** Mirrors for the binaries and container images that the machine image does not include. */
  readonly mirror?: MirrorInput | undefined;
  /** Restores the cluster from an etcd snapshot when number increases. All control plane nodes are replaced at once, and everything written after the snapshot is lost. honest-paas snapshot restore prints these values. Afterwards keep number and sha256; you may remove the rest. */
  readonly restore?: RestoreInput | undefined;
  /**
   * Installs the cloud's load balancer controller and CSI driver, and gives workers the cloud's provider IDs. Setting or removing it starts a rolling update of the workers, but not of the control plane. If omitted, Services of type LoadBalancer get no address and claims get no volume.
   * Effect of a change: roll.
   */
  readonly cloud_integration?: CloudIntegrationInput | undefined;
  /**
   * Lets services outside the cluster, such as AWS IAM, trust its service account tokens. Setting or removing it starts a rolling update of the control plane. If omitted, tokens have an issuer that only the cluster can verify.
   * Effect of a change: roll.
   */
  readonly workload_identity?: WorkloadIdentityInput | undefined;
  /**
   * Tags for all of the cluster's cloud resources.
   * Effect of a change: in place.
   */
  readonly tags?: Readonly<Record<string, string>> | undefined;
  /**
   * Whether terraform destroy fails at plan. To destroy the cluster, set it to false and apply first.
   * @default true
   * Effect of a change: in place.
   */
  readonly deletion_protection?: boolean | undefined;
  /** Your prices, from which the plan estimates the monthly cost. They affect no resource. If omitted, there is no estimate. */
  readonly pricing?: PricingInput | undefined;
  /** What terraform destroy deletes in addition to the cluster's own resources. */
  readonly on_destroy?: OnDestroyInput | undefined;
  /**
   * Runs the Cluster Autoscaler on a control plane node, for the node groups that set autoscaling. honest_node_group needs it on its honest_cluster; {} selects the defaults. A change restarts the autoscaler and replaces no machine.
   * @default - {} if a node group of the constructs is autoscaled, otherwise off
   */
  readonly autoscaler?: AutoscalerInput | undefined;
  /** Addons, by name. With honest_cluster they are installed before any node group exists; honest_addon can wait for one. */
  readonly addons?: Readonly<Record<string, AddonInput>> | undefined;
  /** Node groups, by name. */
  readonly node_groups?: Readonly<Record<string, NodeGroupInput>> | undefined;
}

/** Versions of the container runtime, CNI plugins, etcd and kube-router. Set one to apply a security patch without waiting for an honest-paas release. */
export interface ComponentVersionsInput {
  /**
   * containerd, 2.0.0 or later. Setting or changing it replaces all machines in a rolling update.
   * @default - the version that this release pins for the Kubernetes minor
   * Effect of a change: roll.
   */
  readonly containerd?: string | undefined;
  /**
   * runc, 1.2.0 or later. Setting or changing it replaces all machines in a rolling update.
   * @default - the version that this release pins for the Kubernetes minor
   * Effect of a change: roll.
   */
  readonly runc?: string | undefined;
  /**
   * The CNI reference plugins, 1.0.0 or later. Setting or changing it replaces all machines in a rolling update.
   * @default - the version that this release pins for the Kubernetes minor
   * Effect of a change: roll.
   */
  readonly cni?: string | undefined;
  /**
   * etcd: any patch of the minor that this release pins. Setting or changing it replaces the control plane nodes in a rolling update.
   * @default - the version that this release pins for the Kubernetes minor
   * Effect of a change: roll.
   */
  readonly etcd?: string | undefined;
  /**
   * Image tag of kube-router, 2.1.0 or later. A change updates its DaemonSet and replaces no machine.
   * @default - a new cluster gets the pinned version, and an existing one keeps its own
   * Effect of a change: in place.
   */
  readonly kube_router?: string | undefined;
}

/**
 * The cloud that runs the machines, and its settings.
 * Effect of a change: replace.
 */
export interface IaasInput {
  /** The local cloud: machines are containers on a Docker Engine. */
  readonly local?: LocalInput | undefined;
  /** OpenStack, using Nova, Neutron, Cinder and Octavia. Credentials come from the OpenStack provider's settings, such as OS_CLOUD. */
  readonly openstack?: OpenstackInput | undefined;
  /** Amazon Web Services. Credentials come from the AWS provider's settings, such as AWS_PROFILE. */
  readonly aws?: AwsInput | undefined;
  /** K2 Cloud. Credentials come from the settings of its Terraform provider. */
  readonly k2?: K2Input | undefined;
  /** Hetzner Cloud. Zones are Hetzner locations, such as "fsn1". Credentials come from the hcloud provider's settings, such as HCLOUD_TOKEN. */
  readonly hcloud?: HcloudInput | undefined;
  /** KubeVirt virtual machines on a Kube-OVN network, in another Kubernetes cluster (the infrastructure cluster). Credentials come from the kubernetes provider's settings, such as KUBE_CONFIG_PATH. */
  readonly kubevirt?: KubevirtInput | undefined;
  /** Preview a plan without a cloud account: every resource is a null_resource. */
  readonly preview?: Readonly<Record<string, never>> | undefined;
}

/** The local cloud: machines are containers on a Docker Engine. */
export interface LocalInput {
  /**
   * Port on the Docker host that publishes the Kubernetes API.
   * @default - a port from 20000 to 29999, derived from the cluster name
   * Effect of a change: in place.
   */
  readonly published_port?: number | undefined;
  /**
   * IPv4 address on the Docker host that the API port binds to. "0.0.0.0" binds to all addresses.
   * @default "127.0.0.1"
   * Effect of a change: in place.
   */
  readonly published_address?: string | undefined;
  /**
   * Whether the Docker network is internal. If true, machines have no internet access.
   * @default true
   * Effect of a change: replace.
   */
  readonly internal?: boolean | undefined;
  /**
   * MTU of the Docker network, in bytes. If omitted, Docker's default applies.
   * Effect of a change: replace.
   */
  readonly mtu?: number | undefined;
  /**
   * Container images to load into every machine, because internal machines cannot pull any. Each is a reference with a tag, taken from the Docker Engine or else its registry, or the name of a component, such as "metrics-server". The images of features in this spec are loaded without being listed.
   * @default - none
   * Effect of a change: in place.
   */
  readonly images?: readonly string[] | undefined;
  /**
   * How pod traffic travels between nodes. "routed": without encapsulation. "tunnelled": with IP-in-IP encapsulation, to simulate clouds that drop packets with unknown source addresses (openstack, hcloud). "tunnelled" needs IP-in-IP support in the host's kernel.
   * @default "routed"
   * Effect of a change: in place.
   */
  readonly pod_traffic?: "routed" | "tunnelled" | "ROUTED" | "Routed" | "TUNNELLED" | "Tunnelled" | "tunneled" | "TUNNELED" | "Tunneled" | undefined;
}

/** OpenStack, using Nova, Neutron, Cinder and Octavia. Credentials come from the OpenStack provider's settings, such as OS_CLOUD. */
export interface OpenstackInput {
  /**
   * Name of the external network for floating IPs and the router's gateway. Required for a public endpoint and for egress "nat".
   * Effect of a change: replace.
   */
  readonly external_network?: string | undefined;
  /**
   * OpenStack region. If omitted, the region of the OpenStack provider's settings applies.
   * Effect of a change: replace.
   */
  readonly region?: string | undefined;
  /**
   * IPv4 addresses of the DNS servers that the cluster's subnet offers over DHCP. If omitted, the cloud's resolvers apply; they resolve external names only if its operator configured forwarding. Running machines pick up a change with their next DHCP lease.
   * Effect of a change: in place.
   */
  readonly dns_nameservers?: readonly string[] | undefined;
  /**
   * Cinder availability zone for each compute zone, such as { "az1": "nova" }. "none" lets Cinder choose. A compute zone that is not listed uses the volume zone of the same name. A change applies to volumes created afterwards and replaces none.
   * Effect of a change: in place.
   */
  readonly volume_zones?: Readonly<Record<string, string>> | undefined;
  /**
   * Name of an existing Nova key pair for SSH. A change applies to machines created afterwards and replaces none. Open port 22 with vpc_config.security_rules.
   * Effect of a change: in place.
   */
  readonly key_pair?: string | undefined;
  /**
   * Octavia provider of the API endpoint's load balancer and of those of Services, such as "amphora". "ovn" is not supported. If omitted, the endpoint gets the cloud's default provider, and Services get "amphora". A change applies to load balancers created afterwards and replaces none.
   * Effect of a change: in place.
   */
  readonly load_balancer_provider?: string | undefined;
  /** The quotas of your project, as openstack quota show lists them, or -1 for no limit. Synth and plan warn if the cluster needs more. They change nothing in the cloud. */
  readonly quotas?: QuotasInput | undefined;
}

/** The quotas of your project, as openstack quota show lists them, or -1 for no limit. Synth and plan warn if the cluster needs more. They change nothing in the cloud. */
export interface QuotasInput {
  /**
   * Number of instances. If omitted, 10.
   * Effect of a change: in place.
   */
  readonly instances?: number | undefined;
  /**
   * Number of vCPUs. Only the flavors m1.small to m1.xlarge are counted. If omitted, 20.
   * Effect of a change: in place.
   */
  readonly cores?: number | undefined;
  /**
   * Memory in MiB. Only the flavors m1.small to m1.xlarge are counted. If omitted, 51200.
   * Effect of a change: in place.
   */
  readonly ram?: number | undefined;
  /**
   * Number of server groups. If omitted, 10.
   * Effect of a change: in place.
   */
  readonly server_groups?: number | undefined;
  /**
   * Number of instances in one server group. If omitted, 10.
   * Effect of a change: in place.
   */
  readonly server_group_members?: number | undefined;
  /**
   * Number of volumes. If omitted, 10.
   * Effect of a change: in place.
   */
  readonly volumes?: number | undefined;
  /**
   * Size of all volumes in GiB. If omitted, 1000.
   * Effect of a change: in place.
   */
  readonly gigabytes?: number | undefined;
}

/** Amazon Web Services. Credentials come from the AWS provider's settings, such as AWS_PROFILE. */
export interface AwsInput {
  /**
   * AWS region, such as "eu-central-1".
   * Effect of a change: replace.
   */
  readonly region: string;
  /**
   * Name of an existing EC2 key pair for SSH. A change applies to machines created afterwards and replaces none. Open port 22 with vpc_config.security_rules.
   * Effect of a change: in place.
   */
  readonly key_name?: string | undefined;
  /**
   * Whether the machines' IAM roles allow Session Manager. The image must run the SSM agent.
   * @default - false
   * Effect of a change: in place.
   */
  readonly ssm?: boolean | undefined;
  /** The quotas of your account in this region, or -1 for no limit. Synth and plan warn if the cluster needs more. They change nothing in the cloud. */
  readonly quotas?: QuotasInput | undefined;
}

/** K2 Cloud. Credentials come from the settings of its Terraform provider. */
export interface K2Input {
  /**
   * K2 Cloud region, such as "ru-msk".
   * Effect of a change: replace.
   */
  readonly region: string;
  /**
   * Name of an existing key pair for SSH. A change applies to machines created afterwards and replaces none. Open port 22 with vpc_config.security_rules.
   * Effect of a change: in place.
   */
  readonly key_name?: string | undefined;
}

/** Hetzner Cloud. Zones are Hetzner locations, such as "fsn1". Credentials come from the hcloud provider's settings, such as HCLOUD_TOKEN. */
export interface HcloudInput {
  /**
   * Hetzner network zone. It must contain all of the cluster's locations.
   * @default "eu-central"
   * Effect of a change: replace.
   */
  readonly network_zone?: string | undefined;
  /**
   * Hetzner load balancer type of the API endpoint.
   * @default "lb11"
   * Effect of a change: in place.
   */
  readonly balancer_type?: string | undefined;
  /**
   * How a public endpoint is exposed. "balancer": through the load balancer, open to the whole internet because Hetzner load balancers cannot filter by source address. "control_planes": through a permanent public address on each control plane node, restricted to public_access_cidrs by the firewall; requires access.endpoint. Choose it when you create the cluster.
   * @default "balancer"
   * Effect of a change: replace.
   */
  readonly public_endpoint?: "balancer" | "control_planes" | "BALANCER" | "Balancer" | "load_balancer" | "load-balancer" | "LOAD_BALANCER" | "LoadBalancer" | "loadBalancer" | "control-planes" | "CONTROL_PLANES" | "ControlPlanes" | "controlPlanes" | "control_plane" | "control-plane" | "CONTROL_PLANE" | "ControlPlane" | "controlPlane" | undefined;
  /**
   * Names of existing SSH keys to install on servers. A change applies to servers created afterwards and replaces none.
   * Effect of a change: in place.
   */
  readonly ssh_keys?: readonly string[] | undefined;
  /** The quotas of your account, as the Limits page of the Hetzner Console lists them, or -1 for no limit. Synth and plan warn if the cluster needs more. They change nothing in the cloud. */
  readonly quotas?: QuotasInput | undefined;
}

/** KubeVirt virtual machines on a Kube-OVN network, in another Kubernetes cluster (the infrastructure cluster). Credentials come from the kubernetes provider's settings, such as KUBE_CONFIG_PATH. */
export interface KubevirtInput {
  /**
   * Existing namespace for the virtual machines, their disks and their user-data. Part of the names of the cluster-scoped network objects.
   * Effect of a change: replace.
   */
  readonly namespace: string;
  /**
   * Kubeconfig context of the infrastructure cluster. If omitted, the current context applies. Change it only to another context of the same cluster.
   * Effect of a change: in place.
   */
  readonly context?: string | undefined;
  /**
   * Namespace of the CDI DataSources that `image` names. If omitted, `namespace`. A change applies to machines created afterwards and replaces none.
   * Effect of a change: in place.
   */
  readonly image_namespace?: string | undefined;
  /**
   * Storage class of disks that have no type of their own. It must offer block volumes. If omitted, the infrastructure cluster's default applies.
   * Effect of a change: replace.
   */
  readonly storage_class?: string | undefined;
  /**
   * Kube-OVN Subnet from which the addresses of egress and of a public endpoint come. Required for either.
   * Effect of a change: replace.
   */
  readonly external_subnet?: string | undefined;
  /**
   * IPv4 address of the external subnet's gateway, for the VPC's default route. Required with external_subnet, unless the VPC exists.
   * Effect of a change: in place.
   */
  readonly external_gateway?: string | undefined;
  /**
   * IPv4 addresses of the machines' DNS servers. If omitted, those of the infrastructure cluster's nodes apply. A change applies to machines created afterwards and replaces none.
   * Effect of a change: in place.
   */
  readonly dns_nameservers?: readonly string[] | undefined;
}

/** How the host that runs Terraform reaches the Kubernetes API. Set it if the address that the cloud assigns does not work, for example behind a tunnel. */
export interface AccessInput {
  /**
   * URL of the Kubernetes API, "https://host:port". Its host is added to the API server's certificate, so changing the host starts a rolling update of the control plane. If omitted, the local cloud uses the published port; other clouds use the endpoint's public address, or its private address if it has no public one.
   * Effect of a change: roll.
   */
  readonly endpoint?: string | undefined;
  /**
   * TLS server name to verify the API server's certificate against, if it differs from the endpoint's host. If omitted, the local cloud verifies the endpoint's host; other clouds verify the API's internal DNS name, which every API server certificate includes.
   * Effect of a change: in place.
   */
  readonly server_name?: string | undefined;
  /**
   * Additional subject alternative names (host names or IPv4 addresses) for the API server's certificate.
   * Effect of a change: roll.
   */
  readonly cert_names?: readonly string[] | undefined;
}

/** Authentication and authorization in the cluster. Client certificates from the cluster's CA (honest-paas kubeconfig, honest_kubeconfig) always work; cloud accounts do not. vpc_config controls network access to the API, and access sets its URL. */
export interface AccessConfigInput {
  /**
   * A server that authenticates the bearer tokens that the API server does not know itself. It receives a TokenReview (authentication.k8s.io/v1), and its answers are cached for 30 seconds. If omitted, there is none.
   * Effect of a change: roll.
   */
  readonly token_webhook?: TokenWebhookInput | undefined;
  /**
   * OpenID Connect issuers whose ID tokens the API server accepts. Issuers are added, changed and removed in place. Only setting or removing the list as a whole replaces the control plane nodes, so an empty list prepares a cluster for its first issuer. If omitted, OIDC is off.
   * Effect of a change: roll.
   */
  readonly oidc?: readonly OidcIssuerInput[] | undefined;
  /**
   * Grants ClusterRoles to groups or users of OIDC issuers, client certificates or the token webhook.
   * Effect of a change: in place.
   */
  readonly role_bindings?: readonly RoleBindingInput[] | undefined;
  /**
   * Groups to bind to the cluster-admin role. Issue a kubeconfig for a group with honest-paas kubeconfig --group.
   * Effect of a change: in place.
   */
  readonly admin_groups?: readonly string[] | undefined;
}

/**
 * A server that authenticates the bearer tokens that the API server does not know itself. It receives a TokenReview (authentication.k8s.io/v1), and its answers are cached for 30 seconds. If omitted, there is none.
 * Effect of a change: roll.
 */
export interface TokenWebhookInput {
  /**
   * HTTPS URL of the webhook. Control plane nodes must be able to reach it.
   * Effect of a change: roll.
   */
  readonly url: string;
  /**
   * PEM CA certificates to verify the webhook's certificate. If omitted, the system's trust store applies.
   * Effect of a change: roll.
   */
  readonly ca?: string | undefined;
}

export interface OidcIssuerInput {
  /**
   * Name of the issuer, for honest-paas kubeconfig --oidc and the default prefixes.
   * Effect of a change: in place.
   */
  readonly name: string;
  /**
   * HTTPS URL of the issuer, exactly as in the iss claim of its tokens, including any trailing slash. Control plane nodes must be able to reach it.
   * Effect of a change: in place.
   */
  readonly issuer_url: string;
  /**
   * Client IDs, one of which must be in the aud claim. honest-paas kubeconfig --oidc signs in with the first.
   * Effect of a change: in place.
   */
  readonly audiences: readonly string[];
  /**
   * PEM CA certificates to verify the issuer's certificate. If omitted, the system's trust store applies.
   * Effect of a change: in place.
   */
  readonly ca?: string | undefined;
  /**
   * Claim that holds the user name. With "email", a token whose email_verified is false is rejected.
   * @default "sub"
   * Effect of a change: in place.
   */
  readonly username_claim?: string | undefined;
  /**
   * Prefix of every user name from this issuer, which keeps it apart from those of other issuers and of the cluster itself.
   * @default - the issuer's name and a colon
   * Effect of a change: in place.
   */
  readonly username_prefix?: string | undefined;
  /**
   * Claim that holds the user's groups, as a string or a list of strings.
   * @default "groups"
   * Effect of a change: in place.
   */
  readonly groups_claim?: string | undefined;
  /**
   * Prefix of every group from this issuer, which keeps it apart from those of other issuers and of the cluster itself.
   * @default - the issuer's name and a colon
   * Effect of a change: in place.
   */
  readonly groups_prefix?: string | undefined;
  /**
   * Claims that a token must have, with their exact string values. "true" and "false" also match a boolean claim, such as email_verified, and a whole number of up to 15 digits a numeric one.
   * Effect of a change: in place.
   */
  readonly required_claims?: Readonly<Record<string, string>> | undefined;
}

export interface RoleBindingInput {
  /**
   * The group, with its issuer's prefix, such as "corp:developers". Set either this or user.
   * Effect of a change: in place.
   */
  readonly group?: string | undefined;
  /**
   * The user, with the issuer's prefix, such as "corp:dave". Set either this or group.
   * Effect of a change: in place.
   */
  readonly user?: string | undefined;
  /**
   * Name of a ClusterRole, such as "view", "edit", "admin" or "cluster-admin".
   * Effect of a change: in place.
   */
  readonly cluster_role: string;
  /**
   * Namespaces in which the role applies. Missing ones are created, and never deleted. If omitted, it applies in the whole cluster.
   * Effect of a change: in place.
   */
  readonly namespaces?: readonly string[] | undefined;
}

/** The network of the machines and access to the API endpoint. */
export interface VpcConfigInput {
  /**
   * IPv4 CIDR range of the network, /8 to /27. It must contain all subnets. By default the tenth address of a subnet is the API endpoint's, and the next five are reserved for control plane nodes (see address_offset).
   * @default - local: 10.98.N.0/24, with N derived from the cluster name; elsewhere 10.98.0.0/16
   * Effect of a change: replace.
   */
  readonly cidr?: string | undefined;
  /**
   * Subnets by zone name, for clouds whose subnets are zonal (aws, k2). Other clouds use one subnet that spans all of cidr. Adding a zone replaces nothing.
   * Effect of a change: replace.
   */
  readonly subnets?: Readonly<Record<string, SubnetInput>> | undefined;
  /**
   * ID of an existing network (VPC). honest-paas does not modify it, so you provide its routes and internet access. Requires cidr. On OpenStack the cluster's subnet must be its only IPv4 subnet, because a worker could get an address from any of them. If omitted, a network is created.
   * Effect of a change: replace.
   */
  readonly network_id?: string | undefined;
  /**
   * ID of an existing subnet in network_id with the range cidr, for clouds that use one subnet. If omitted, a subnet is created. Required on OpenStack with network_id and a public endpoint, because a new subnet would have no router.
   * Effect of a change: replace.
   */
  readonly subnet_id?: string | undefined;
  /**
   * IDs of existing security groups to attach to all machines, in addition to the cluster's own.
   * Effect of a change: in place.
   */
  readonly security_group_ids?: readonly string[] | undefined;
  /**
   * "managed": honest-paas creates the firewall rules. "own": it creates none, and security_group_ids must allow the traffic listed in docs/clouds/firewall.md.
   * @default "managed"
   * Effect of a change: in place.
   */
  readonly firewall?: "managed" | "own" | "MANAGED" | "Managed" | "OWN" | "Own" | undefined;
  /**
   * Additional inbound firewall rules, by name. Each is a separate resource.
   * Effect of a change: in place.
   */
  readonly security_rules?: Readonly<Record<string, SecurityRuleInput>> | undefined;
  /**
   * How machines reach the internet. "none": no internet access; use a mirror inside the network. "nat": one NAT gateway. "nat_per_zone": a NAT gateway in each zone. "public": a public address on each machine, closed to inbound traffic. With network_id, only "none" (use the network's existing routes) and "public" are allowed.
   * @default - local: none, see iaas.local.internal; with network_id: none; hcloud: public; elsewhere nat
   * Effect of a change: in place.
   */
  readonly egress?: "none" | "nat" | "nat_per_zone" | "public" | "NONE" | "None" | "NAT" | "Nat" | "nat-per-zone" | "NAT_PER_ZONE" | "NatPerZone" | "natPerZone" | "PUBLIC" | "Public" | undefined;
  /**
   * Whether the API endpoint is reachable from the internet, from the ranges in public_access_cidrs. Turning it off releases the public address that the cluster allocated.
   * @default - true if public_access_cidrs is not empty
   * Effect of a change: in place.
   */
  readonly endpoint_public_access?: boolean | undefined;
  /**
   * Whether other hosts in the network can reach the API at its private address. The cluster's own machines always can.
   * @default true
   * Effect of a change: in place.
   */
  readonly endpoint_private_access?: boolean | undefined;
  /**
   * IPv4 CIDR ranges that may reach the public API endpoint. All other sources are blocked. Unless endpoint_public_access is set, an empty list turns public access off and releases the public address.
   * Effect of a change: in place.
   */
  readonly public_access_cidrs?: readonly string[] | undefined;
  /**
   * Existing public addresses for the API endpoint. OpenStack: one floating IP. aws and k2: one allocation ID for each zone with a public subnet, ordered by zone name. Destroying the cluster does not release them. A change releases the addresses that the cluster allocated; on aws it replaces the public load balancer, and so the endpoint's DNS name, which deletion_protection prevents.
   * Effect of a change: in place.
   */
  readonly endpoint_public_addresses?: readonly string[] | undefined;
  /**
   * Offset of the API endpoint's address from the start of each subnet. The next five addresses are reserved for control plane nodes. Change it if those addresses are in use in an existing subnet.
   * @default 10
   * Effect of a change: replace.
   */
  readonly address_offset?: number | undefined;
}

/** The private subnet of one zone, and optionally a public one. */
export interface SubnetInput {
  /**
   * CIDR range of the zone's private subnet, which holds the machines, /8 to /27.
   * Effect of a change: replace.
   */
  readonly cidr: string;
  /**
   * ID of an existing private subnet with that range. honest-paas does not modify it. If omitted, a subnet is created.
   * Effect of a change: replace.
   */
  readonly id?: string | undefined;
  /**
   * CIDR range of the zone's public subnet, /8 to /28. It holds the public load balancer and the NAT gateway, and no machines.
   * Effect of a change: replace.
   */
  readonly public_cidr?: string | undefined;
  /**
   * ID of an existing public subnet with the range public_cidr. honest-paas does not modify it. If omitted, a subnet is created.
   * Effect of a change: replace.
   */
  readonly public_id?: string | undefined;
}

/** An inbound firewall rule. */
export interface SecurityRuleInput {
  /**
   * Machines that the rule applies to.
   * Effect of a change: in place.
   */
  readonly to: "control-plane" | "worker" | "all" | "control_plane" | "CONTROL_PLANE" | "ControlPlane" | "controlPlane" | "WORKER" | "Worker" | "workers" | "WORKERS" | "Workers" | "ALL" | "All";
  /**
   * IP protocol to allow.
   * Effect of a change: in place.
   */
  readonly protocol: "tcp" | "udp" | "icmp" | "TCP" | "Tcp" | "UDP" | "Udp" | "ICMP" | "Icmp";
  /**
   * First port of the range. Required for tcp and udp; not allowed for icmp.
   * Effect of a change: in place.
   */
  readonly from_port?: number | undefined;
  /**
   * Last port of the range. If omitted, only from_port is opened.
   * Effect of a change: in place.
   */
  readonly to_port?: number | undefined;
  /**
   * Source IPv4 CIDR range.
   * Effect of a change: in place.
   */
  readonly cidr: string;
  /**
   * Purpose of the rule. It becomes the rule's description in the cloud, except on k2, whose rules have none.
   * Effect of a change: in place.
   */
  readonly reason: string;
}

/** Pod and Service networking. */
export interface KubernetesNetworkConfigInput {
  /**
   * IPv4 CIDR range for pods, /8 to /28.
   * @default "10.244.0.0/16"
   * Effect of a change: replace.
   */
  readonly pod_ipv4_cidr?: string | undefined;
  /**
   * IPv4 CIDR range for Services, /12 to /24. Cluster DNS uses its tenth address.
   * @default "10.96.0.0/16"
   * Effect of a change: replace.
   */
  readonly service_ipv4_cidr?: string | undefined;
  /**
   * Prefix length of each node's pod CIDR. With 24, a node has 256 pod addresses.
   * @default 24
   * Effect of a change: roll.
   */
  readonly node_cidr_mask?: number | undefined;
  /**
   * CNI plugin to install. With "none", install your own. A running cluster can change only to or from "none".
   * @default "kube-router"
   * Effect of a change: in place.
   */
  readonly cni?: "kube-router" | "cilium" | "calico" | "none" | "kube_router" | "KUBE_ROUTER" | "KubeRouter" | "kubeRouter" | "CILIUM" | "Cilium" | "CALICO" | "Calico" | "NONE" | "None" | undefined;
  /**
   * Version of Cilium or Calico. A change upgrades it in place.
   * @default - the addon catalogue's default, which changes only with the cluster's minor version
   * Effect of a change: in place.
   */
  readonly cni_version?: string | undefined;
  /**
   * Helm values of Cilium's or Calico's chart as YAML or JSON, merged over those of honest-paas. A change is applied in place.
   * Effect of a change: in place.
   */
  readonly cni_values?: string | undefined;
  /**
   * IP family of pods and Services, as in EKS. Clusters are IPv4 only, so setting it changes nothing.
   * Effect of a change: in place.
   */
  readonly ip_family?: "ipv4" | "IPV4" | "Ipv4" | undefined;
}

/** The control plane: etcd and the API servers, on control plane nodes or hosted in a management cluster. */
export interface ControlPlaneInput {
  /**
   * Where the control plane runs. "dedicated": on machines of this cluster. "hosted": in pods of a management cluster, which `hosted` names. A change is a migration, and is refused without `move`.
   * @default - "dedicated"
   * Effect of a change: in place.
   */
  readonly mode?: "dedicated" | "hosted" | "DEDICATED" | "Dedicated" | "HOSTED" | "Hosted" | undefined;
  /** Settings of a hosted control plane. Required with mode "hosted", and during a migration from it. */
  readonly hosted?: HostedInput | undefined;
  /** Migrates the control plane without downtime to the place that `mode` and `hosted` name. Both places exist while it is set. Remove it when the migration has finished, which deletes the old place. */
  readonly move?: MoveInput | undefined;
  /** The kubeadm cluster that this cluster continues. Required with move.from "adopted". */
  readonly adopt?: AdoptInput | undefined;
  /**
   * Number of control plane nodes, or of members if the control plane is hosted. Three tolerate the loss of one node, and five the loss of two. An even number would add no fault tolerance. Lowering it deletes the last nodes and their etcd disks.
   * @default 1
   * Effect of a change: in place.
   */
  readonly replicas?: 1 | 3 | 5 | undefined;
  /**
   * Instance type (OpenStack flavor, Hetzner server type).
   * @default - local: local.cpu2.mem2048; required on clouds
   * Effect of a change: roll.
   */
  readonly instance_type?: string | undefined;
  /**
   * Machine image, such as an AMI ID or an OpenStack image ID.
   * @default - local: the honest-paas image for the Kubernetes version; required on clouds
   * Effect of a change: roll.
   */
  readonly image?: string | undefined;
  /**
   * Root disk size in GiB. If omitted, it is 20 (24 on k2), or the instance type's own disk where the cloud provides one.
   * Effect of a change: roll.
   */
  readonly disk_size?: number | undefined;
  /**
   * Zones of the control plane nodes: node a is in the first, node b in the second, and so on, starting over at the end of the list. A change that would move an existing node is refused, because its etcd disk cannot follow. To add a zone, repeat zones as needed: three nodes in ["a", "b"] stay where they are with ["a", "b", "a", "c"].
   * @default - local: a; required on clouds
   * Effect of a change: replace.
   */
  readonly zones?: readonly string[] | undefined;
  /** The etcd data disk of each control plane node. It outlives the machine. */
  readonly etcd_volume?: EtcdVolumeInput | undefined;
  /**
   * Extra command-line flags as "component.flag": "value", such as "kubelet.max-pods": "50". Node groups accept only kubelet flags. A value reaches the component as one argument, without quoting or escaping.
   * Effect of a change: roll.
   */
  readonly component_flags?: Readonly<Record<string, string>> | undefined;
  /**
   * Additional user-data parts, by file name. cloud-init processes them after those of honest-paas. They appear in the plan and the state, so do not put secrets in them.
   * Effect of a change: roll.
   */
  readonly user_data_parts?: Readonly<Record<string, UserDataPartInput>> | undefined;
  /**
   * Additional disks for each machine, by name. They are created empty with the machine and deleted with it.
   * Effect of a change: roll.
   */
  readonly extra_disks?: Readonly<Record<string, ExtraDiskInput>> | undefined;
  /**
   * Drain timeout in seconds. If pods remain on a node after it, the node's removal fails.
   * @default 600
   * Effect of a change: in place.
   */
  readonly drain_timeout_sec?: number | string | undefined;
  /**
   * Whether the node agent on all nodes repairs kubelet, containerd and etcd, including an etcd that has exceeded its space quota. If false, it only reports failures.
   * @default true
   * Effect of a change: in place.
   */
  readonly self_heal?: boolean | undefined;
}

/** Settings of a hosted control plane. Required with mode "hosted", and during a migration from it. */
export interface HostedInput {
  /** A shard of a management cluster: the `handle` of a honest_shard or of the Shard construct. In `move`, it is the shard that a migration between shards leaves. */
  readonly shard: ShardHandleInput;
  /**
   * Resources of each member. "small" requests 100 millicores and 512 MiB and may use 2 GiB; "medium" 500 millicores, 2 GiB and 8 GiB; "large" 2 cores, 8 GiB and 32 GiB. A change restarts the members one at a time.
   * @default "small"
   * Effect of a change: in place.
   */
  readonly size?: "small" | "medium" | "large" | "SMALL" | "Small" | "MEDIUM" | "Medium" | "LARGE" | "Large" | undefined;
  /**
   * The billing account that usage is reported under. If omitted, it is the cluster's name.
   * Effect of a change: in place.
   */
  readonly account?: string | undefined;
}

/** A shard of a management cluster: the `handle` of a honest_shard or of the Shard construct. In `move`, it is the shard that a migration between shards leaves. */
export interface ShardHandleInput {
  /**
   * Name of the shard. Another shard is a migration, and is refused without `move`.
   * Effect of a change: in place.
   */
  readonly name: string;
  /** How the host that runs Terraform reaches the management cluster. */
  readonly access: ShardAccessInput;
  /** The management nodes to which the cluster's load balancer forwards. */
  readonly gateway: ShardGatewayInput;
}

/** How the host that runs Terraform reaches the management cluster. */
export interface ShardAccessInput {
  /**
   * URL of the management cluster's Kubernetes API.
   * Effect of a change: in place.
   */
  readonly endpoint: string;
  /**
   * PEM certificates of the CAs that verify its API server's certificate.
   * Effect of a change: in place.
   */
  readonly ca_bundle: string;
  /**
   * PEM certificate of the CA that signs its client certificates.
   * Effect of a change: in place.
   */
  readonly client_ca_cert: string;
  /**
   * PEM key of that CA; should be a reference.
   * Effect of a change: in place.
   */
  readonly client_ca_key: string;
  /**
   * TLS server name to verify. If omitted, it is the endpoint's host.
   * Effect of a change: in place.
   */
  readonly server_name?: string | undefined;
}

/** The management nodes to which the cluster's load balancer forwards. */
export interface ShardGatewayInput {
  /**
   * Fixed IPv4 addresses of management nodes.
   * Effect of a change: in place.
   */
  readonly addresses: readonly string[];
  /**
   * IPv4 CIDR range of the management network. The cluster's own network must not overlap it.
   * Effect of a change: in place.
   */
  readonly cidr: string;
  /**
   * ID of the management network. Required on local, k2 and hcloud.
   * Effect of a change: in place.
   */
  readonly network_id?: string | undefined;
  /**
   * Name of the management cluster. Required on hcloud, whose load balancers select servers by label.
   * Effect of a change: in place.
   */
  readonly cluster?: string | undefined;
  /**
   * ID of the subnet of the addresses. Required on openstack.
   * Effect of a change: in place.
   */
  readonly subnet_id?: string | undefined;
}

/** Migrates the control plane without downtime to the place that `mode` and `hosted` name. Both places exist while it is set. Remove it when the migration has finished, which deletes the old place. */
export interface MoveInput {
  /**
   * Where the control plane runs before the migration: on this cluster's machines, in a shard, or on the machines of a kubeadm cluster that `adopt` describes.
   * Effect of a change: in place.
   */
  readonly from: "dedicated" | "hosted" | "adopted" | "DEDICATED" | "Dedicated" | "HOSTED" | "Hosted" | "ADOPTED" | "Adopted";
  /** A shard of a management cluster: the `handle` of a honest_shard or of the Shard construct. In `move`, it is the shard that a migration between shards leaves. */
  readonly shard?: ShardHandleInput | undefined;
}

/** The kubeadm cluster that this cluster continues. Required with move.from "adopted". */
export interface AdoptInput {
  /**
   * URL of the old API endpoint, as reached from the host that runs Terraform. Required during the adoption.
   * Effect of a change: in place.
   */
  readonly endpoint?: string | undefined;
  /**
   * Path of a copy of /etc/kubernetes/pki from a control plane node, with the CA keys, on the host that runs Terraform. Required during the adoption, and read only by the first apply.
   * Effect of a change: in place.
   */
  readonly pki_folder?: string | undefined;
  /**
   * Host names and IPv4 addresses of the old API endpoint. They are added to the API server's certificate, like access.cert_names.
   * Effect of a change: roll.
   */
  readonly endpoint_names?: readonly string[] | undefined;
}

/** The etcd data disk of each control plane node. It outlives the machine. */
export interface EtcdVolumeInput {
  /**
   * Size in GiB. An increase resizes the volume in place, and the node agent grows its file system. Volumes cannot shrink. On the local cloud a change applies to disks created afterwards.
   * @default 8
   * Effect of a change: in place.
   */
  readonly size_gib?: number | undefined;
  /**
   * Volume type, such as "gp3" on AWS. If omitted, the default for the cloud applies. A change converts the volume, or fails if the cloud cannot convert it.
   * Effect of a change: in place.
   */
  readonly type?: string | undefined;
  /**
   * Provisioned IOPS, for volume types that support it (aws, k2).
   * Effect of a change: in place.
   */
  readonly iops?: number | undefined;
}

/** One part of the multipart user-data. */
export interface UserDataPartInput {
  /**
   * MIME type, which tells cloud-init how to process the part.
   * Effect of a change: roll.
   */
  readonly content_type: "text/cloud-config" | "text/x-shellscript" | "text/cloud-boothook" | "cloud-config" | "cloud_config" | "CLOUD_CONFIG" | "CloudConfig" | "cloudConfig" | "x-shellscript" | "x_shellscript" | "X_SHELLSCRIPT" | "XShellscript" | "xShellscript" | "cloud-boothook" | "cloud_boothook" | "CLOUD_BOOTHOOK" | "CloudBoothook" | "cloudBoothook";
  /**
   * Content of the part. A cloud-config must start with "#cloud-config", and a script with "#!".
   * Effect of a change: roll.
   */
  readonly content: string;
}

/** A disk in addition to the root disk. */
export interface ExtraDiskInput {
  /**
   * Size in GiB.
   * Effect of a change: roll.
   */
  readonly size_gib: number;
  /**
   * Volume type, such as "gp3" on AWS. If omitted, the default for the cloud applies.
   * Effect of a change: roll.
   */
  readonly type?: string | undefined;
}

/** How and when rolling updates replace machines. */
export interface UpgradePolicyInput {
  /**
   * "one_per_apply": each apply replaces one control plane node. "in_one_apply": one apply replaces all of them in sequence; this works only if no resource that they share changes in the same apply.
   * @default "one_per_apply"
   * Effect of a change: in place.
   */
  readonly roll?: "one_per_apply" | "in_one_apply" | "one-per-apply" | "ONE_PER_APPLY" | "OnePerApply" | "onePerApply" | "in-one-apply" | "IN_ONE_APPLY" | "InOneApply" | "inOneApply" | undefined;
  /**
   * Maximum number of control plane nodes that are unavailable during an update. Only 1 is allowed, because more could cost etcd its quorum. For workers, set the node group's update_config.
   * Effect of a change: in place.
   */
  readonly max_unavailable?: number | undefined;
  /**
   * The release channel whose upgrades the plan and honest-paas status offer, and honest-paas upgrade follows. It never changes version by itself. If omitted, no upgrade is offered.
   * Effect of a change: in place.
   */
  readonly release_channel?: "rapid" | "regular" | "stable" | "RAPID" | "Rapid" | "REGULAR" | "Regular" | "STABLE" | "Stable" | undefined;
  /** When rolling updates may replace machines. If omitted, at any time. */
  readonly maintenance_window?: MaintenanceWindowInput | undefined;
}

/** When rolling updates may replace machines. If omitted, at any time. */
export interface MaintenanceWindowInput {
  /**
   * Days on which the window opens.
   * @default ["monday","tuesday","wednesday","thursday","friday","saturday","sunday"]
   * Effect of a change: in place.
   */
  readonly days?: readonly ("monday" | "tuesday" | "wednesday" | "thursday" | "friday" | "saturday" | "sunday" | "MONDAY" | "Monday" | "mon" | "MON" | "Mon" | "TUESDAY" | "Tuesday" | "tue" | "TUE" | "Tue" | "tues" | "TUES" | "Tues" | "WEDNESDAY" | "Wednesday" | "wed" | "WED" | "Wed" | "THURSDAY" | "Thursday" | "thu" | "THU" | "Thu" | "thur" | "THUR" | "Thur" | "thurs" | "THURS" | "Thurs" | "FRIDAY" | "Friday" | "fri" | "FRI" | "Fri" | "SATURDAY" | "Saturday" | "sat" | "SAT" | "Sat" | "SUNDAY" | "Sunday" | "sun" | "SUN" | "Sun")[] | undefined;
  /**
   * Hour of the day at which the window opens, in timezone.
   * Effect of a change: in place.
   */
  readonly hour: number | string;
  /**
   * Length of the window in hours.
   * Effect of a change: in place.
   */
  readonly duration_hours: number | string;
  /**
   * IANA time zone of days and hour, such as "Europe/Berlin".
   * @default "UTC"
   * Effect of a change: in place.
   */
  readonly timezone?: string | undefined;
}

/** Validity and rotation of the cluster's certificate authorities (CAs) and the certificates that they issue. */
export interface CertificatesInput {
  /**
   * Validity period of the CAs in hours. The default is ten years. A change is rejected after the cluster has bootstrapped.
   * @default 87600
   * Effect of a change: replace.
   */
  readonly ca_hours?: number | string | undefined;
  /**
   * Validity period of node and component certificates, from 3m to ca_hours. The nodes renew them automatically.
   * @default "8760h"
   * Effect of a change: in place.
   */
  readonly lifetime?: string | undefined;
  /**
   * How long before expiry the node agent renews a certificate: at least 1m, and less than lifetime. The kubelet renews its own certificates when 10 to 30% of their validity remains.
   * @default - a third of lifetime
   * Effect of a change: in place.
   */
  readonly renew_before?: string | undefined;
  /**
   * CA rotation. Apply the states "create", "promote" and "retire" in order, and keep this setting afterwards. If omitted, the cluster uses its original CAs.
   * Effect of a change: in place.
   */
  readonly rotation?: RotationInput | undefined;
  /**
   * Rotation of the key that signs service account tokens. Apply the states "create", "promote" and "retire" in order; each replaces the control plane nodes in a rolling update. Keep this setting afterwards. If omitted, the cluster uses its original key.
   * Effect of a change: roll.
   */
  readonly service_account_rotation?: ServiceAccountRotationInput | undefined;
  /**
   * Bootstrap deadline, in minutes from the start of the first apply. After it, a control plane node with an empty etcd disk never bootstraps a new cluster. Changing it later does not move the deadline.
   * @default 180
   * Effect of a change: in place.
   */
  readonly ticket_minutes?: number | string | undefined;
}

/**
 * CA rotation. Apply the states "create", "promote" and "retire" in order, and keep this setting afterwards. If omitted, the cluster uses its original CAs.
 * Effect of a change: in place.
 */
export interface RotationInput {
  /**
   * Sequence number: 1 for the first rotation. Increase it by one for each later rotation.
   * Effect of a change: in place.
   */
  readonly number: number;
  /**
   * "create": trust new CAs alongside the old ones. "promote": sign with the new CAs, and replace the machines in a rolling update so that their user-data includes them. "retire": remove the old CAs.
   * Effect of a change: roll.
   */
  readonly state: "create" | "promote" | "retire" | "CREATE" | "Create" | "PROMOTE" | "Promote" | "RETIRE" | "Retire";
}

/**
 * Rotation of the key that signs service account tokens. Apply the states "create", "promote" and "retire" in order; each replaces the control plane nodes in a rolling update. Keep this setting afterwards. If omitted, the cluster uses its original key.
 * Effect of a change: roll.
 */
export interface ServiceAccountRotationInput {
  /**
   * Sequence number: 1 for the first rotation. Increase it by one for each later rotation.
   * Effect of a change: roll.
   */
  readonly number: number;
  /**
   * "create": accept tokens of a new key too. "promote": sign with the new key. "retire": reject tokens of the old key.
   * Effect of a change: roll.
   */
  readonly state: "create" | "promote" | "retire" | "CREATE" | "Create" | "PROMOTE" | "Promote" | "RETIRE" | "Retire";
  /**
   * How long tokens of the old key get to expire. "retire" is refused until this long after the last control plane node has booted with "promote". "0s" turns the wait off, for a key that has leaked.
   * @default "24h"
   * Effect of a change: in place.
   */
  readonly retire_after?: string | undefined;
}

/**
 * Encrypts Secrets in etcd and in its snapshots, with a key from the Terraform state. A new cluster needs only an empty object. An existing cluster turns encryption on through the three states of rotation number 1. It cannot be turned off. If omitted, Secrets are stored in plain text.
 * Effect of a change: roll.
 */
export interface EncryptionConfigInput {
  /**
   * The resources to encrypt, as in EKS. Only Secrets are encrypted, so setting it changes nothing.
   * Effect of a change: in place.
   */
  readonly resources?: readonly ("secrets" | "SECRETS" | "Secrets")[] | undefined;
  /**
   * Rotation of the key. Apply the states "create", "promote" and "retire" in order; each replaces the control plane nodes in a rolling update. Keep this setting afterwards. If omitted, the cluster uses the key that it was created with.
   * Effect of a change: roll.
   */
  readonly rotation?: EncryptionKeyRotationInput | undefined;
}

/**
 * Rotation of the key. Apply the states "create", "promote" and "retire" in order; each replaces the control plane nodes in a rolling update. Keep this setting afterwards. If omitted, the cluster uses the key that it was created with.
 * Effect of a change: roll.
 */
export interface EncryptionKeyRotationInput {
  /**
   * Sequence number: 1 for the first rotation. Increase it by one for each later rotation.
   * Effect of a change: roll.
   */
  readonly number: number;
  /**
   * "create": every API server learns to read a new key. "promote": they write with it. "retire": every Secret is rewritten, then the API servers forget the old key. The state keeps it for snapshots.
   * Effect of a change: roll.
   */
  readonly state: "create" | "promote" | "retire" | "CREATE" | "Create" | "PROMOTE" | "Promote" | "RETIRE" | "Retire";
}

/** Settings of the audit log, which enabled_cluster_log_types turns on. Each control plane node writes it to /var/log/kubernetes/audit on its root disk. */
export interface AuditInput {
  /**
   * "minimal": writes, sessions in pods and every access to Secrets. "metadata": all requests. "request": also the bodies of writes. "request_response": also the responses to writes. The bodies of Secrets, ConfigMaps and tokens are never logged.
   * @default "metadata"
   * Effect of a change: roll.
   */
  readonly level?: "minimal" | "metadata" | "request" | "request_response" | "MINIMAL" | "Minimal" | "METADATA" | "Metadata" | "REQUEST" | "Request" | "request-response" | "REQUEST_RESPONSE" | "RequestResponse" | "requestResponse" | undefined;
  /**
   * Size in MiB at which the log file is rotated.
   * @default 100
   * Effect of a change: roll.
   */
  readonly max_size_mib?: number | undefined;
  /**
   * Number of rotated files to keep on each node. The oldest are deleted first, even if they were not uploaded.
   * @default 5
   * Effect of a change: roll.
   */
  readonly keep?: number | undefined;
  /** Remote storage to which each control plane node uploads its new events every minute. If omitted, the log is lost when its machine is replaced. */
  readonly target?: AuditTargetInput | undefined;
}

/** Remote storage to which each control plane node uploads its new events every minute. If omitted, the log is lost when its machine is replaced. */
export interface AuditTargetInput {
  /** A bucket on any S3-compatible server. */
  readonly s3: AuditBucketInput;
}

/** A bucket on any S3-compatible server. */
export interface AuditBucketInput {
  /**
   * URL of the S3 server without a path, such as "https://s3.example.com". Control plane nodes must be able to reach it.
   * Effect of a change: in place.
   */
  readonly endpoint: string;
  /**
   * Name of an existing bucket.
   * Effect of a change: in place.
   */
  readonly bucket: string;
  /**
   * Prefix of all object keys, such as "clusters/".
   * @default ""
   * Effect of a change: in place.
   */
  readonly prefix?: string | undefined;
  /**
   * Region used to sign requests.
   * @default "us-east-1"
   * Effect of a change: in place.
   */
  readonly region?: string | undefined;
  /**
   * Access key of the control plane nodes; may be a reference to a sensitive variable. Required unless instance_profile is true.
   * Effect of a change: in place.
   */
  readonly access_key_id?: string | undefined;
  /**
   * Secret access key; may be a reference to a sensitive variable. Required unless instance_profile is true.
   * Effect of a change: in place.
   */
  readonly secret_access_key?: string | undefined;
  /**
   * Session token of temporary credentials; may be a reference to a sensitive variable. Apply a new one before it expires.
   * Effect of a change: in place.
   */
  readonly session_token?: string | undefined;
  /**
   * AWS only: control plane nodes sign with their IAM role, which may then write audit logs to the bucket. Leave the keys out.
   * @default - false
   * Effect of a change: in place.
   */
  readonly instance_profile?: boolean | undefined;
  /**
   * PEM CA certificates to verify the S3 server's certificate. If omitted, the system's trust store applies.
   * Effect of a change: in place.
   */
  readonly ca?: string | undefined;
}

/** etcd snapshots. Each control plane node keeps snapshots on its etcd disk; target adds encrypted copies in an S3 bucket. */
export interface BackupInput {
  /**
   * Interval between snapshots on each control plane node, from 1m to 168h. "off" disables them. The nodes take their snapshots at staggered times.
   * @default "6h"
   * Effect of a change: in place.
   */
  readonly schedule?: string | undefined;
  /**
   * Number of snapshots to keep on each etcd disk. The oldest are deleted first.
   * @default 8
   * Effect of a change: in place.
   */
  readonly keep?: number | undefined;
  /**
   * Interval between test restores, from 1m to 720h. "off" disables them. A test restores the newest snapshot into a temporary etcd and counts its objects.
   * @default "24h"
   * Effect of a change: in place.
   */
  readonly drill_every?: string | undefined;
  /** Remote storage to which one control plane node uploads an encrypted copy of its newest snapshot. If omitted, nothing is uploaded, and losing all etcd disks loses the cluster. */
  readonly target?: TargetInput | undefined;
}

/** Remote storage to which one control plane node uploads an encrypted copy of its newest snapshot. If omitted, nothing is uploaded, and losing all etcd disks loses the cluster. */
export interface TargetInput {
  /** A bucket on any S3-compatible server. */
  readonly s3: S3Input;
  /**
   * Passphrase that encrypts every upload, at least 16 characters; may be a reference to a sensitive variable. Store it outside the cluster: snapshots cannot be restored without it.
   * Effect of a change: in place.
   */
  readonly passphrase: string;
  /**
   * Number of snapshots to keep in the bucket. The oldest are deleted first.
   * @default 30
   * Effect of a change: in place.
   */
  readonly keep?: number | undefined;
}

/** A bucket on any S3-compatible server. */
export interface S3Input {
  /**
   * URL of the S3 server without a path, such as "https://s3.example.com". Control plane nodes must be able to reach it.
   * Effect of a change: in place.
   */
  readonly endpoint: string;
  /**
   * Name of an existing bucket.
   * Effect of a change: in place.
   */
  readonly bucket: string;
  /**
   * Prefix of all object keys, such as "clusters/".
   * @default ""
   * Effect of a change: in place.
   */
  readonly prefix?: string | undefined;
  /**
   * Region used to sign requests.
   * @default "us-east-1"
   * Effect of a change: in place.
   */
  readonly region?: string | undefined;
  /**
   * Access key of the control plane nodes; may be a reference to a sensitive variable. Required unless instance_profile is true.
   * Effect of a change: in place.
   */
  readonly access_key_id?: string | undefined;
  /**
   * Secret access key; may be a reference to a sensitive variable. Required unless instance_profile is true.
   * Effect of a change: in place.
   */
  readonly secret_access_key?: string | undefined;
  /**
   * Session token of temporary credentials; may be a reference to a sensitive variable. Apply a new one before it expires.
   * Effect of a change: in place.
   */
  readonly session_token?: string | undefined;
  /**
   * AWS only: control plane nodes sign with their IAM role, which is granted access to the bucket and prefix. Leave the keys out.
   * @default - false
   * Effect of a change: in place.
   */
  readonly instance_profile?: boolean | undefined;
  /**
   * PEM CA certificates to verify the S3 server's certificate. If omitted, the system's trust store applies.
   * Effect of a change: in place.
   */
  readonly ca?: string | undefined;
}

/** Mirrors for the binaries and container images that the machine image does not include. */
export interface MirrorInput {
  /**
   * Base URL of a mirror with the directory layout of the upstream release sites. If omitted, machines download from upstream.
   * Effect of a change: roll.
   */
  readonly binaries?: string | undefined;
  /**
   * URL of a registry that mirrors the container images. If omitted, machines pull from upstream.
   * Effect of a change: roll.
   */
  readonly images?: string | undefined;
  /**
   * PEM CA certificate to verify both mirrors.
   * Effect of a change: roll.
   */
  readonly ca?: string | undefined;
}

/** Restores the cluster from an etcd snapshot when number increases. All control plane nodes are replaced at once, and everything written after the snapshot is lost. honest-paas snapshot restore prints these values. Afterwards keep number and sha256; you may remove the rest. */
export interface RestoreInput {
  /**
   * Sequence number: 1 for the first restore. Increase it by one for each attempt, including after a failed one. Never decrease it.
   * Effect of a change: roll.
   */
  readonly number: number;
  /**
   * SHA-256 checksum of the snapshot file as downloaded.
   * Effect of a change: roll.
   */
  readonly sha256: string;
  /**
   * URL from which control plane nodes download the snapshot. It may be presigned.
   * Effect of a change: in place.
   */
  readonly url?: string | undefined;
  /**
   * Passphrase of an encrypted snapshot. Omit it if the file is not encrypted.
   * Effect of a change: in place.
   */
  readonly passphrase?: string | undefined;
  /**
   * Deadline for the restore, at most one week ahead. After it, a recreated machine does not restore the snapshot, even if all etcd disks are lost.
   * Effect of a change: in place.
   */
  readonly not_after?: string | undefined;
}

/**
 * Installs the cloud's load balancer controller and CSI driver, and gives workers the cloud's provider IDs. Setting or removing it starts a rolling update of the workers, but not of the control plane. If omitted, Services of type LoadBalancer get no address and claims get no volume.
 * Effect of a change: roll.
 */
export interface CloudIntegrationInput {
  /**
   * Whether a Service of type LoadBalancer gets one of the cloud's load balancers. On K2 Cloud the default is false unless images.cloud_controller is set, because AWS's build of the controller does not work there.
   * @default true
   * Effect of a change: in place.
   */
  readonly load_balancers?: boolean | undefined;
  /** Persistent volumes on the cloud's disks. */
  readonly volumes?: VolumesInput | undefined;
  /** Credentials of the cloud's controllers; Terraform's own are never copied. They are stored in the state and in one Secret, and a change restarts the controllers. Omit them on AWS, where the controllers use the control plane nodes' IAM role, and on the local cloud. */
  readonly credentials?: CredentialsInput | undefined;
  /** How the controllers reach the cloud's API from the control plane nodes. A change restarts them. */
  readonly endpoints?: EndpointsInput | undefined;
  /** Container images to run instead of the pinned upstream ones, each with a tag or a digest. A change restarts their pods. Not for the local cloud. */
  readonly images?: ImagesInput | undefined;
}

/** Persistent volumes on the cloud's disks. */
export interface VolumesInput {
  /**
   * Whether to install the cloud's CSI driver and a StorageClass for it.
   * @default true
   * Effect of a change: in place.
   */
  readonly enabled?: boolean | undefined;
  /**
   * Whether that StorageClass is the cluster's default, which claims without a storageClassName use.
   * @default true
   * Effect of a change: in place.
   */
  readonly default_class?: boolean | undefined;
  /**
   * The cloud's volume type for new volumes of that StorageClass, such as "gp3". Existing volumes keep their type. If omitted, the driver's default applies.
   * Effect of a change: in place.
   */
  readonly type?: string | undefined;
}

/** Credentials of the cloud's controllers; Terraform's own are never copied. They are stored in the state and in one Secret, and a change restarts the controllers. Omit them on AWS, where the controllers use the control plane nodes' IAM role, and on the local cloud. */
export interface CredentialsInput {
  /**
   * K2 Cloud, required: access key of a service user; may be a reference to a sensitive variable.
   * Effect of a change: in place.
   */
  readonly access_key_id?: string | undefined;
  /**
   * K2 Cloud, required: its secret key; may be a reference to a sensitive variable.
   * Effect of a change: in place.
   */
  readonly secret_access_key?: string | undefined;
  /**
   * OpenStack, required: ID of an application credential; may be a reference to a sensitive variable.
   * Effect of a change: in place.
   */
  readonly application_credential_id?: string | undefined;
  /**
   * OpenStack, required: its secret; may be a reference to a sensitive variable.
   * Effect of a change: in place.
   */
  readonly application_credential_secret?: string | undefined;
  /**
   * Hetzner Cloud, required: a read-write API token, which covers the whole project; may be a reference to a sensitive variable.
   * Effect of a change: in place.
   */
  readonly token?: string | undefined;
}

/** How the controllers reach the cloud's API from the control plane nodes. A change restarts them. */
export interface EndpointsInput {
  /**
   * OpenStack, required: Keystone's URL, such as "https://keystone.example.com:5000/v3".
   * Effect of a change: in place.
   */
  readonly identity?: string | undefined;
  /**
   * AWS and K2 Cloud: URL of the EC2 API. If omitted, the region's public endpoint applies.
   * Effect of a change: in place.
   */
  readonly ec2?: string | undefined;
  /**
   * AWS and K2 Cloud: URL of the load balancing API. If omitted, the region's public endpoint applies.
   * Effect of a change: in place.
   */
  readonly elb?: string | undefined;
  /**
   * AWS, K2 Cloud and OpenStack: PEM CA certificates to verify these endpoints. If omitted, the images' trust stores apply.
   * Effect of a change: in place.
   */
  readonly ca?: string | undefined;
}

/** Container images to run instead of the pinned upstream ones, each with a tag or a digest. A change restarts their pods. Not for the local cloud. */
export interface ImagesInput {
  /**
   * Image of the cloud controller manager. If omitted, the pinned upstream image applies.
   * Effect of a change: in place.
   */
  readonly cloud_controller?: string | undefined;
  /**
   * Image of the CSI driver. If omitted, the pinned upstream image applies.
   * Effect of a change: in place.
   */
  readonly csi_driver?: string | undefined;
  /**
   * Image of external-provisioner. If omitted, the pinned upstream image applies.
   * Effect of a change: in place.
   */
  readonly csi_provisioner?: string | undefined;
  /**
   * Image of external-attacher. If omitted, the pinned upstream image applies.
   * Effect of a change: in place.
   */
  readonly csi_attacher?: string | undefined;
  /**
   * Image of external-resizer. If omitted, the pinned upstream image applies.
   * Effect of a change: in place.
   */
  readonly csi_resizer?: string | undefined;
  /**
   * Image of node-driver-registrar. If omitted, the pinned upstream image applies.
   * Effect of a change: in place.
   */
  readonly csi_registrar?: string | undefined;
}

/**
 * Lets services outside the cluster, such as AWS IAM, trust its service account tokens. Setting or removing it starts a rolling update of the control plane. If omitted, tokens have an issuer that only the cluster can verify.
 * Effect of a change: roll.
 */
export interface WorkloadIdentityInput {
  /**
   * Public HTTPS URL that new tokens name as their issuer, and below which the discovery document and the JWKS are served. Tokens of the default issuer stay valid. If omitted, the default issuer still signs, and additional_issuers is required.
   * Effect of a change: roll.
   */
  readonly issuer_url?: string | undefined;
  /**
   * Further issuers whose tokens the API servers accept: the next issuer before it signs, or the previous one while its tokens are in use.
   * Effect of a change: roll.
   */
  readonly additional_issuers?: readonly string[] | undefined;
  /**
   * AWS only: an existing S3 bucket that is served at issuer_url. The cluster writes both documents to it and creates an IAM OIDC provider. If omitted, publish the documents yourself.
   * Effect of a change: in place.
   */
  readonly bucket?: string | undefined;
}

/** Your prices, from which the plan estimates the monthly cost. They affect no resource. If omitted, there is no estimate. */
export interface PricingInput {
  /**
   * Currency of all prices, such as "EUR". It is only a label.
   * Effect of a change: in place.
   */
  readonly currency: string;
  /**
   * The time that a price is for. A month has 730 hours. Disks are always priced by the month.
   * @default "month"
   * Effect of a change: in place.
   */
  readonly period?: "month" | "hour" | "MONTH" | "Month" | "HOUR" | "Hour" | undefined;
  /**
   * Price of an on-demand machine per period, by instance type.
   * Effect of a change: in place.
   */
  readonly machines?: Readonly<Record<string, number>> | undefined;
  /**
   * Price of a spot machine per period, by instance type.
   * Effect of a change: in place.
   */
  readonly spot_machines?: Readonly<Record<string, number>> | undefined;
  /**
   * Price of one GiB for a month, by volume type. On AWS and K2 Cloud a volume without a type has the cloud's default type; elsewhere its key is "default".
   * Effect of a change: in place.
   */
  readonly disks?: Readonly<Record<string, number>> | undefined;
  /**
   * Price of a load balancer per period.
   * Effect of a change: in place.
   */
  readonly balancers?: number | undefined;
  /**
   * Price of a public IPv4 address per period.
   * Effect of a change: in place.
   */
  readonly addresses?: number | undefined;
  /**
   * Price of a NAT gateway, or of an OpenStack router, per period.
   * Effect of a change: in place.
   */
  readonly nat_gateways?: number | undefined;
}

/** What terraform destroy deletes in addition to the cluster's own resources. */
export interface OnDestroyInput {
  /**
   * Whether to keep or delete the persistent volumes that Kubernetes provisioned.
   * @default "keep"
   * Effect of a change: in place.
   */
  readonly volumes?: "keep" | "delete" | "KEEP" | "Keep" | "DELETE" | "Delete" | undefined;
}

/**
 * Runs the Cluster Autoscaler on a control plane node, for the node groups that set autoscaling. honest_node_group needs it on its honest_cluster; {} selects the defaults. A change restarts the autoscaler and replaces no machine.
 * @default - {} if a node group of the constructs is autoscaled, otherwise off
 */
export interface AutoscalerInput {
  /**
   * How the autoscaler chooses among the groups that fit the pending pods. "priority" reads your ConfigMap kube-system/cluster-autoscaler-priority-expander.
   * @default "least-waste"
   * Effect of a change: in place.
   */
  readonly expander?: "least-waste" | "most-pods" | "priority" | "random" | "least_waste" | "LEAST_WASTE" | "LeastWaste" | "leastWaste" | "most_pods" | "MOST_PODS" | "MostPods" | "mostPods" | "PRIORITY" | "Priority" | "RANDOM" | "Random" | undefined;
  /**
   * How long a node must be unneeded before the autoscaler removes it, at least 10s.
   * @default "10m"
   * Effect of a change: in place.
   */
  readonly scale_down_unneeded_time?: string | undefined;
  /**
   * A node is unneeded if its pods request less than this fraction of its CPU and memory and fit on other nodes. From 0 to 1.
   * @default 0.5
   * Effect of a change: in place.
   */
  readonly scale_down_utilization_threshold?: number | undefined;
  /**
   * Version of the Cluster Autoscaler, such as "1.36.1". Upstream tests each minor version with the same minor version of Kubernetes.
   * @default - the pinned version for the cluster's minor version
   * Effect of a change: in place.
   */
  readonly version?: string | undefined;
}

/** Software in the cluster. Set at most one of chart, manifest and source; without them the addon comes from the catalogue. No change replaces a machine. */
export interface AddonInput {
  /**
   * Version of a catalogue addon. The data source honest_addon_versions lists them.
   * @default - the catalogue's default, which then stays until the cluster's minor version changes
   * Effect of a change: in place.
   */
  readonly addon_version?: string | undefined;
  /**
   * The catalogue entry, to install one under another name or twice.
   * @default - the addon's name
   * Effect of a change: in place.
   */
  readonly catalogue_name?: string | undefined;
  /**
   * Namespace for objects that name none. It is created if it is missing. After a change, the objects are created there and deleted from the old one.
   * @default - the catalogue's namespace, otherwise "default"
   * Effect of a change: in place.
   */
  readonly namespace?: string | undefined;
  /**
   * Values for a chart or a catalogue addon, as YAML or JSON. A change upgrades the addon.
   * Effect of a change: in place.
   */
  readonly configuration_values?: string | undefined;
  /**
   * Values that are hidden in plans and errors, as YAML or JSON. They are merged over configuration_values, and stored in the state.
   * Effect of a change: in place.
   */
  readonly sensitive_values?: string | undefined;
  /**
   * Kubernetes objects, as YAML documents or JSON. The text appears in the plan.
   * Effect of a change: in place.
   */
  readonly manifest?: string | undefined;
  /** A manifest to download. */
  readonly source?: AddonSourceInput | undefined;
  /** A Helm chart: repository, name and version, or path. */
  readonly chart?: AddonChartInput | undefined;
  /**
   * What the installation does with fields that another field manager owns: NONE fails, OVERWRITE takes them over.
   * @default "NONE"
   * Effect of a change: in place.
   */
  readonly resolve_conflicts_on_create?: "NONE" | "OVERWRITE" | "none" | "None" | "overwrite" | "Overwrite" | undefined;
  /**
   * What an update does with fields that another field manager has changed: NONE fails, OVERWRITE restores them, PRESERVE leaves them and does not report them as drift.
   * @default "OVERWRITE"
   * Effect of a change: in place.
   */
  readonly resolve_conflicts_on_update?: "NONE" | "OVERWRITE" | "PRESERVE" | "none" | "None" | "overwrite" | "Overwrite" | "preserve" | "Preserve" | undefined;
  /**
   * Whether the objects stay in the cluster when the addon is removed. Apply it before the removal.
   * @default false
   * Effect of a change: in place.
   */
  readonly preserve?: boolean | undefined;
  /**
   * Whether an apply waits until the addon's Deployments, DaemonSets, StatefulSets and APIServices are available. It waits for hooks in any case.
   * @default true
   * Effect of a change: in place.
   */
  readonly wait?: boolean | undefined;
  /**
   * IAM role for the addon's ServiceAccounts. It needs the cluster's workload identity. A change restarts the pods.
   * Effect of a change: in place.
   */
  readonly service_account_role_arn?: string | undefined;
  /**
   * Names of the addons that are installed before this one, and deleted after it.
   * Effect of a change: in place.
   */
  readonly depends_on?: readonly string[] | undefined;
  /** How long an operation may take with its hooks and waits, as durations such as "20m". */
  readonly timeouts?: AddonTimeoutsInput | undefined;
}

/** A manifest to download. */
export interface AddonSourceInput {
  /**
   * URL of the manifest. It is downloaded by the host that runs Terraform, and only when the addon changes.
   * Effect of a change: in place.
   */
  readonly url: string;
  /**
   * SHA-256 of the file. A file with another digest is rejected.
   * Effect of a change: in place.
   */
  readonly sha256: string;
}

/** A Helm chart: repository, name and version, or path. */
export interface AddonChartInput {
  /**
   * URL of a chart repository, or of the parent of the chart in an OCI registry, such as "oci://ghcr.io/example/charts".
   * Effect of a change: in place.
   */
  readonly repository?: string | undefined;
  /**
   * Name of the chart in the repository.
   * Effect of a change: in place.
   */
  readonly name?: string | undefined;
  /**
   * Exact version of the chart.
   * Effect of a change: in place.
   */
  readonly version?: string | undefined;
  /**
   * Directory or archive of a chart, absolute or relative to Terraform's working directory. A change of its files upgrades the addon.
   * Effect of a change: in place.
   */
  readonly path?: string | undefined;
  /**
   * SHA-256 of the chart's archive or OCI manifest. A chart with another digest is rejected.
   * @default - the digest of the first download
   * Effect of a change: in place.
   */
  readonly digest?: string | undefined;
  /**
   * Whether the chart's crds folders are left out, as with helm install --skip-crds. CRDs that the addon installed earlier stay.
   * @default - false
   * Effect of a change: in place.
   */
  readonly skip_crds?: boolean | undefined;
  /**
   * User name for the repository.
   * Effect of a change: in place.
   */
  readonly username?: string | undefined;
  /**
   * Password or token for the repository. It is stored in the state.
   * Effect of a change: in place.
   */
  readonly password?: string | undefined;
  /**
   * PEM certificates that verify the repository.
   * @default - the system's CAs
   * Effect of a change: in place.
   */
  readonly ca?: string | undefined;
}

/** How long an operation may take with its hooks and waits, as durations such as "20m". */
export interface AddonTimeoutsInput {
  /**
   * Timeout for create.
   * @default - "20m"
   * Effect of a change: in place.
   */
  readonly create?: string | undefined;
  /**
   * Timeout for update.
   * @default - "20m"
   * Effect of a change: in place.
   */
  readonly update?: string | undefined;
  /**
   * Timeout for delete.
   * @default - "40m"
   * Effect of a change: in place.
   */
  readonly delete?: string | undefined;
}

/** A group of worker nodes with the same configuration. */
export interface NodeGroupInput {
  /** Size of the group. */
  readonly scaling_config: ScalingConfigInput;
  /** Lets the Cluster Autoscaler add elastic machines for pending pods, up to max_size minus desired_size, and remove them when they are unneeded. Scaling never shows in a plan. Off if omitted. */
  readonly autoscaling?: AutoscalingInput | undefined;
  /**
   * Instance types. Machines use the first one. Elastic machines of an autoscaled group try the others in order if the cloud has no capacity.
   * @default - local: local.cpu2.mem2048; required on clouds
   * Effect of a change: roll.
   */
  readonly instance_types?: readonly string[] | undefined;
  /**
   * Machine image, such as an AMI ID or an OpenStack image ID.
   * @default - local: the honest-paas image for the Kubernetes version; required on clouds
   * Effect of a change: roll.
   */
  readonly image?: string | undefined;
  /**
   * Root disk size in GiB. If omitted, it is 20 (24 on k2), or the instance type's own disk where the cloud provides one.
   * Effect of a change: roll.
   */
  readonly disk_size?: number | undefined;
  /**
   * Whether the machines are on-demand or spot instances. A change applies to machines created afterwards and replaces none.
   * @default "ON_DEMAND"
   * Effect of a change: in place.
   */
  readonly capacity_type?: "ON_DEMAND" | "SPOT" | "on_demand" | "on-demand" | "OnDemand" | "onDemand" | "spot" | "Spot" | undefined;
  /**
   * Kubernetes version of the workers. It must not be newer than the control plane's, or more than three minor versions older.
   * @default - the control plane's version
   * Effect of a change: roll.
   */
  readonly version?: string | undefined;
  /**
   * Zones to spread workers over, in order. A new zone gets workers as the group grows: honest_node_group keeps existing workers where they are, and with the constructs a plan that would move one is refused until you set workers_per_zone. Removing a zone drains its workers and creates them in the others.
   * @default - the control plane's zones
   * Effect of a change: in place.
   */
  readonly zones?: readonly string[] | undefined;
  /**
   * Number of workers by zone, such as { "a": 3, "b": 3, "c": 1 }. If the numbers add up to desired_size, they apply exactly, and surplus workers of a zone are drained. Otherwise the zones with the fewest workers get the missing ones, or those with the most lose the surplus. If omitted, workers are spread evenly.
   * Effect of a change: in place.
   */
  readonly workers_per_zone?: Readonly<Record<string, number>> | undefined;
  /**
   * The name under which the group was created. Set it when you rename a group of the constructs, and keep it: machines, Nodes and Terraform addresses keep that name, so nothing is replaced. honest_node_group remembers it. Another value replaces all workers at once.
   * Effect of a change: replace.
   */
  readonly original_name?: string | undefined;
  /**
   * Kubernetes labels of the group's nodes.
   * Effect of a change: in place.
   */
  readonly labels?: Readonly<Record<string, string>> | undefined;
  /**
   * Kubernetes taints of the group's nodes.
   * Effect of a change: in place.
   */
  readonly taint?: readonly TaintInput[] | undefined;
  /** How many of the group's workers a rolling update replaces at a time. */
  readonly update_config?: UpdateConfigInput | undefined;
  /** Makes this a GPU node group: its nodes get the taint nvidia.com/gpu and the label nvidia.com/gpu.present, and a new node is in service only once its GPUs are allocatable. Choose instance_types that have GPUs. */
  readonly gpu?: GpuInput | undefined;
  /** Node repair: the next apply replaces workers that stay NotReady, as many at a time as update_config allows. Nothing is replaced while more than half of all nodes are NotReady, which points to a cluster-wide fault. The node agent first tries to repair the node in place (control_plane.self_heal). */
  readonly node_repair_config?: NodeRepairConfigInput | undefined;
  /**
   * Extra command-line flags as "component.flag": "value", such as "kubelet.max-pods": "50". Node groups accept only kubelet flags. A value reaches the component as one argument, without quoting or escaping.
   * Effect of a change: roll.
   */
  readonly component_flags?: Readonly<Record<string, string>> | undefined;
  /**
   * Additional user-data parts, by file name. cloud-init processes them after those of honest-paas. They appear in the plan and the state, so do not put secrets in them.
   * Effect of a change: roll.
   */
  readonly user_data_parts?: Readonly<Record<string, UserDataPartInput>> | undefined;
  /**
   * Additional disks for each machine, by name. They are created empty with the machine and deleted with it.
   * Effect of a change: roll.
   */
  readonly extra_disks?: Readonly<Record<string, ExtraDiskInput>> | undefined;
  /**
   * Drain timeout in seconds. If pods remain on a node after it, the node's removal fails.
   * @default 600
   * Effect of a change: in place.
   */
  readonly drain_timeout_sec?: number | string | undefined;
}

/** Size of the group. */
export interface ScalingConfigInput {
  /**
   * Number of workers that Terraform manages. It may be 0. Workers are drained before they are removed. With autoscaling it is the size below which the group never shrinks.
   * Effect of a change: in place.
   */
  readonly desired_size: number;
  /**
   * Lowest allowed desired_size. The autoscaler never goes below desired_size, so with autoscaling set both to the same number.
   * @default 0
   * Effect of a change: in place.
   */
  readonly min_size?: number | undefined;
  /**
   * Highest allowed desired_size. With autoscaling it is required, and is the most workers that the group may have.
   * @default 1000
   * Effect of a change: in place.
   */
  readonly max_size?: number | undefined;
}

/** Lets the Cluster Autoscaler add elastic machines for pending pods, up to max_size minus desired_size, and remove them when they are unneeded. Scaling never shows in a plan. Off if omitted. */
export interface AutoscalingInput {
  /**
   * Whether the group is autoscaled. Turning it on replaces nothing. Turning it off drains and deletes the elastic machines.
   * Effect of a change: in place.
   */
  readonly enabled: boolean;
}

/** A taint, which repels pods that do not tolerate it. */
export interface TaintInput {
  /** Taint key, such as "dedicated". */
  readonly key: string;
  /**
   * Taint value.
   * @default ""
   */
  readonly value?: string | undefined;
  /** Effect on pods that do not tolerate the taint. */
  readonly effect: "NO_SCHEDULE" | "PREFER_NO_SCHEDULE" | "NO_EXECUTE" | "no_schedule" | "no-schedule" | "NoSchedule" | "noSchedule" | "prefer_no_schedule" | "prefer-no-schedule" | "PreferNoSchedule" | "preferNoSchedule" | "no_execute" | "no-execute" | "NoExecute" | "noExecute";
}

/** How many of the group's workers a rolling update replaces at a time. */
export interface UpdateConfigInput {
  /**
   * Number of workers to replace at a time using surge machines. Each replacement is Ready before the old worker is removed, so the group temporarily has this many extra machines.
   * @default - 1, or 0 if max_unavailable or max_unavailable_percentage is set
   * Effect of a change: in place.
   */
  readonly max_surge?: number | undefined;
  /**
   * Number of workers to replace at a time without surge machines: each is drained and deleted before its replacement is created. Use it if your quota allows no extra machine. It is capped at the group's size. If omitted, max_surge applies.
   * Effect of a change: in place.
   */
  readonly max_unavailable?: number | undefined;
  /**
   * max_unavailable as a percentage of desired_size, rounded down, and from 1 to 100 workers. Set only one of the two.
   * Effect of a change: in place.
   */
  readonly max_unavailable_percentage?: number | undefined;
}

/** Makes this a GPU node group: its nodes get the taint nvidia.com/gpu and the label nvidia.com/gpu.present, and a new node is in service only once its GPUs are allocatable. Choose instance_types that have GPUs. */
export interface GpuInput {
  /**
   * With "image", the machine image has NVIDIA's driver and container toolkit; honest-paas configures containerd and installs the device plugin. With "operator", the addon gpu-operator does all that, and the image must be Ubuntu: NVIDIA publishes no driver image for Debian. A change replaces the workers in a rolling update, and installs or removes the device plugin.
   * @default "image"
   * Effect of a change: roll.
   */
  readonly driver?: "image" | "operator" | "IMAGE" | "Image" | "OPERATOR" | "Operator" | undefined;
  /**
   * Number of pods that can share one GPU; 1 is no sharing. With the operator, set it to what the operator is configured with, so that autoscaling knows.
   * @default 1
   * Effect of a change: in place.
   */
  readonly time_slicing?: number | undefined;
  /**
   * The extended resource that the device plugin advertises. Set it if that is another, as with MIG. It does not rename the resource.
   * @default "nvidia.com/gpu"
   * Effect of a change: in place.
   */
  readonly resource_name?: string | undefined;
  /**
   * Version of NVIDIA's device plugin.
   * @default - the addon catalogue's default, which changes only with the cluster's minor version
   * Effect of a change: in place.
   */
  readonly plugin_version?: string | undefined;
  /**
   * Container image to run in place of NVIDIA's device plugin, with its tag or digest.
   * Effect of a change: in place.
   */
  readonly plugin_image?: string | undefined;
  /**
   * Environment variables of the device plugin, such as MIG_STRATEGY.
   * Effect of a change: in place.
   */
  readonly plugin_env?: Readonly<Record<string, string>> | undefined;
}

/** Node repair: the next apply replaces workers that stay NotReady, as many at a time as update_config allows. Nothing is replaced while more than half of all nodes are NotReady, which points to a cluster-wide fault. The node agent first tries to repair the node in place (control_plane.self_heal). */
export interface NodeRepairConfigInput {
  /**
   * Whether to replace workers that stay NotReady.
   * @default false
   * Effect of a change: in place.
   */
  readonly enabled?: boolean | undefined;
  /**
   * Minutes that a node must be NotReady before its machine is replaced.
   * @default 30
   * Effect of a change: in place.
   */
  readonly min_repair_wait_time_mins?: number | string | undefined;
}

/** The desired state of a cluster. */
export interface ClusterSpec {
  /**
   * Cluster name. It prefixes the names of all nodes and cloud resources. Another name is another cluster, so a change is refused once the cluster runs.
   * Effect of a change: replace.
   */
  readonly name: string;
  /**
   * Kubernetes version, such as "1.36.3". Upgrade by at most one minor version at a time; downgrades are rejected. There is no default, so updating honest-paas never upgrades a cluster.
   * Effect of a change: roll.
   */
  readonly version: string;
  /**
   * Increase it to replace all machines in a rolling update, so that they run the boot stage of this honest-paas release. New machines always run it. honest-paas status reports older machines that lack a fix.
   * @default 1
   * Effect of a change: roll.
   */
  readonly template_epoch: number;
  /** Versions of the container runtime, CNI plugins, etcd and kube-router. Set one to apply a security patch without waiting for an honest-paas release. */
  readonly component_versions: ComponentVersionsSpec;
  /**
   * The cloud that runs the machines, and its settings.
   * Effect of a change: replace.
   */
  readonly iaas: IaasSpec;
  /** How the host that runs Terraform reaches the Kubernetes API. Set it if the address that the cloud assigns does not work, for example behind a tunnel. */
  readonly access: AccessSpec;
  /** Authentication and authorization in the cluster. Client certificates from the cluster's CA (honest-paas kubeconfig, honest_kubeconfig) always work; cloud accounts do not. vpc_config controls network access to the API, and access sets its URL. */
  readonly access_config: AccessConfigSpec;
  /** The network of the machines and access to the API endpoint. */
  readonly vpc_config: VpcConfigSpec;
  /** Pod and Service networking. */
  readonly kubernetes_network_config: KubernetesNetworkConfigSpec;
  /** The control plane: etcd and the API servers, on control plane nodes or hosted in a management cluster. */
  readonly control_plane: ControlPlaneSpec;
  /** How and when rolling updates replace machines. */
  readonly upgrade_policy: UpgradePolicySpec;
  /** Validity and rotation of the cluster's certificate authorities (CAs) and the certificates that they issue. */
  readonly certificates: CertificatesSpec;
  /**
   * Encrypts Secrets in etcd and in its snapshots, with a key from the Terraform state. A new cluster needs only an empty object. An existing cluster turns encryption on through the three states of rotation number 1. It cannot be turned off. If omitted, Secrets are stored in plain text.
   * Effect of a change: roll.
   */
  readonly encryption_config: EncryptionConfigSpec | null;
  /**
   * Control plane logs to turn on. Only "audit" is supported; the components' own logs are those of their pods. See audit for its settings.
   * Effect of a change: roll.
   */
  readonly enabled_cluster_log_types: readonly "audit"[];
  /** Settings of the audit log, which enabled_cluster_log_types turns on. Each control plane node writes it to /var/log/kubernetes/audit on its root disk. */
  readonly audit: AuditSpec;
  /** etcd snapshots. Each control plane node keeps snapshots on its etcd disk; target adds encrypted copies in an S3 bucket. */
  readonly backup: BackupSpec;
  /** Mirrors for the binaries and container images that the machine image does not include. */
  readonly mirror: MirrorSpec;
  /** Restores the cluster from an etcd snapshot when number increases. All control plane nodes are replaced at once, and everything written after the snapshot is lost. honest-paas snapshot restore prints these values. Afterwards keep number and sha256; you may remove the rest. */
  readonly restore: RestoreSpec | null;
  /**
   * Installs the cloud's load balancer controller and CSI driver, and gives workers the cloud's provider IDs. Setting or removing it starts a rolling update of the workers, but not of the control plane. If omitted, Services of type LoadBalancer get no address and claims get no volume.
   * Effect of a change: roll.
   */
  readonly cloud_integration: CloudIntegrationSpec | null;
  /**
   * Lets services outside the cluster, such as AWS IAM, trust its service account tokens. Setting or removing it starts a rolling update of the control plane. If omitted, tokens have an issuer that only the cluster can verify.
   * Effect of a change: roll.
   */
  readonly workload_identity: WorkloadIdentitySpec | null;
  /**
   * Tags for all of the cluster's cloud resources.
   * Effect of a change: in place.
   */
  readonly tags: Readonly<Record<string, string>>;
  /**
   * Whether terraform destroy fails at plan. To destroy the cluster, set it to false and apply first.
   * @default true
   * Effect of a change: in place.
   */
  readonly deletion_protection: boolean;
  /** Your prices, from which the plan estimates the monthly cost. They affect no resource. If omitted, there is no estimate. */
  readonly pricing: PricingSpec | null;
  /** What terraform destroy deletes in addition to the cluster's own resources. */
  readonly on_destroy: OnDestroySpec;
  /**
   * Runs the Cluster Autoscaler on a control plane node, for the node groups that set autoscaling. honest_node_group needs it on its honest_cluster; {} selects the defaults. A change restarts the autoscaler and replaces no machine.
   * @default - {} if a node group of the constructs is autoscaled, otherwise off
   */
  readonly autoscaler: AutoscalerSpec;
  /** Addons, by name. With honest_cluster they are installed before any node group exists; honest_addon can wait for one. */
  readonly addons: Readonly<Record<string, AddonSpec>>;
  /** Node groups, by name. */
  readonly node_groups: Readonly<Record<string, NodeGroupSpec>>;
}

/** Versions of the container runtime, CNI plugins, etcd and kube-router. Set one to apply a security patch without waiting for an honest-paas release. */
export interface ComponentVersionsSpec {
  /**
   * containerd, 2.0.0 or later. Setting or changing it replaces all machines in a rolling update.
   * @default - the version that this release pins for the Kubernetes minor
   * Effect of a change: roll.
   */
  readonly containerd: string;
  /**
   * runc, 1.2.0 or later. Setting or changing it replaces all machines in a rolling update.
   * @default - the version that this release pins for the Kubernetes minor
   * Effect of a change: roll.
   */
  readonly runc: string;
  /**
   * The CNI reference plugins, 1.0.0 or later. Setting or changing it replaces all machines in a rolling update.
   * @default - the version that this release pins for the Kubernetes minor
   * Effect of a change: roll.
   */
  readonly cni: string;
  /**
   * etcd: any patch of the minor that this release pins. Setting or changing it replaces the control plane nodes in a rolling update.
   * @default - the version that this release pins for the Kubernetes minor
   * Effect of a change: roll.
   */
  readonly etcd: string;
  /**
   * Image tag of kube-router, 2.1.0 or later. A change updates its DaemonSet and replaces no machine.
   * @default - a new cluster gets the pinned version, and an existing one keeps its own
   * Effect of a change: in place.
   */
  readonly kube_router: string;
}

/**
 * The cloud that runs the machines, and its settings.
 * Effect of a change: replace.
 */
export interface IaasSpec {
  /** The local cloud: machines are containers on a Docker Engine. */
  readonly local: LocalSpec | null;
  /** OpenStack, using Nova, Neutron, Cinder and Octavia. Credentials come from the OpenStack provider's settings, such as OS_CLOUD. */
  readonly openstack: OpenstackSpec | null;
  /** Amazon Web Services. Credentials come from the AWS provider's settings, such as AWS_PROFILE. */
  readonly aws: AwsSpec | null;
  /** K2 Cloud. Credentials come from the settings of its Terraform provider. */
  readonly k2: K2Spec | null;
  /** Hetzner Cloud. Zones are Hetzner locations, such as "fsn1". Credentials come from the hcloud provider's settings, such as HCLOUD_TOKEN. */
  readonly hcloud: HcloudSpec | null;
  /** KubeVirt virtual machines on a Kube-OVN network, in another Kubernetes cluster (the infrastructure cluster). Credentials come from the kubernetes provider's settings, such as KUBE_CONFIG_PATH. */
  readonly kubevirt: KubevirtSpec | null;
  /** Preview a plan without a cloud account: every resource is a null_resource. */
  readonly preview: Readonly<Record<string, never>> | null;
}

/** The local cloud: machines are containers on a Docker Engine. */
export interface LocalSpec {
  /**
   * Port on the Docker host that publishes the Kubernetes API.
   * @default - a port from 20000 to 29999, derived from the cluster name
   * Effect of a change: in place.
   */
  readonly published_port: number;
  /**
   * IPv4 address on the Docker host that the API port binds to. "0.0.0.0" binds to all addresses.
   * @default "127.0.0.1"
   * Effect of a change: in place.
   */
  readonly published_address: string;
  /**
   * Whether the Docker network is internal. If true, machines have no internet access.
   * @default true
   * Effect of a change: replace.
   */
  readonly internal: boolean;
  /**
   * MTU of the Docker network, in bytes. If omitted, Docker's default applies.
   * Effect of a change: replace.
   */
  readonly mtu: number | null;
  /**
   * Container images to load into every machine, because internal machines cannot pull any. Each is a reference with a tag, taken from the Docker Engine or else its registry, or the name of a component, such as "metrics-server". The images of features in this spec are loaded without being listed.
   * @default - none
   * Effect of a change: in place.
   */
  readonly images: readonly string[];
  /**
   * How pod traffic travels between nodes. "routed": without encapsulation. "tunnelled": with IP-in-IP encapsulation, to simulate clouds that drop packets with unknown source addresses (openstack, hcloud). "tunnelled" needs IP-in-IP support in the host's kernel.
   * @default "routed"
   * Effect of a change: in place.
   */
  readonly pod_traffic: "routed" | "tunnelled";
}

/** OpenStack, using Nova, Neutron, Cinder and Octavia. Credentials come from the OpenStack provider's settings, such as OS_CLOUD. */
export interface OpenstackSpec {
  /**
   * Name of the external network for floating IPs and the router's gateway. Required for a public endpoint and for egress "nat".
   * Effect of a change: replace.
   */
  readonly external_network: string | null;
  /**
   * OpenStack region. If omitted, the region of the OpenStack provider's settings applies.
   * Effect of a change: replace.
   */
  readonly region: string | null;
  /**
   * IPv4 addresses of the DNS servers that the cluster's subnet offers over DHCP. If omitted, the cloud's resolvers apply; they resolve external names only if its operator configured forwarding. Running machines pick up a change with their next DHCP lease.
   * Effect of a change: in place.
   */
  readonly dns_nameservers: readonly string[] | null;
  /**
   * Cinder availability zone for each compute zone, such as { "az1": "nova" }. "none" lets Cinder choose. A compute zone that is not listed uses the volume zone of the same name. A change applies to volumes created afterwards and replaces none.
   * Effect of a change: in place.
   */
  readonly volume_zones: Readonly<Record<string, string>> | null;
  /**
   * Name of an existing Nova key pair for SSH. A change applies to machines created afterwards and replaces none. Open port 22 with vpc_config.security_rules.
   * Effect of a change: in place.
   */
  readonly key_pair: string | null;
  /**
   * Octavia provider of the API endpoint's load balancer and of those of Services, such as "amphora". "ovn" is not supported. If omitted, the endpoint gets the cloud's default provider, and Services get "amphora". A change applies to load balancers created afterwards and replaces none.
   * Effect of a change: in place.
   */
  readonly load_balancer_provider: string | null;
  /** The quotas of your project, as openstack quota show lists them, or -1 for no limit. Synth and plan warn if the cluster needs more. They change nothing in the cloud. */
  readonly quotas: QuotasSpec | null;
}

/** The quotas of your project, as openstack quota show lists them, or -1 for no limit. Synth and plan warn if the cluster needs more. They change nothing in the cloud. */
export interface QuotasSpec {
  /**
   * Number of instances. If omitted, 10.
   * Effect of a change: in place.
   */
  readonly instances: number | null;
  /**
   * Number of vCPUs. Only the flavors m1.small to m1.xlarge are counted. If omitted, 20.
   * Effect of a change: in place.
   */
  readonly cores: number | null;
  /**
   * Memory in MiB. Only the flavors m1.small to m1.xlarge are counted. If omitted, 51200.
   * Effect of a change: in place.
   */
  readonly ram: number | null;
  /**
   * Number of server groups. If omitted, 10.
   * Effect of a change: in place.
   */
  readonly server_groups: number | null;
  /**
   * Number of instances in one server group. If omitted, 10.
   * Effect of a change: in place.
   */
  readonly server_group_members: number | null;
  /**
   * Number of volumes. If omitted, 10.
   * Effect of a change: in place.
   */
  readonly volumes: number | null;
  /**
   * Size of all volumes in GiB. If omitted, 1000.
   * Effect of a change: in place.
   */
  readonly gigabytes: number | null;
}

/** Amazon Web Services. Credentials come from the AWS provider's settings, such as AWS_PROFILE. */
export interface AwsSpec {
  /**
   * AWS region, such as "eu-central-1".
   * Effect of a change: replace.
   */
  readonly region: string;
  /**
   * Name of an existing EC2 key pair for SSH. A change applies to machines created afterwards and replaces none. Open port 22 with vpc_config.security_rules.
   * Effect of a change: in place.
   */
  readonly key_name: string | null;
  /**
   * Whether the machines' IAM roles allow Session Manager. The image must run the SSM agent.
   * @default - false
   * Effect of a change: in place.
   */
  readonly ssm: boolean;
  /** The quotas of your account in this region, or -1 for no limit. Synth and plan warn if the cluster needs more. They change nothing in the cloud. */
  readonly quotas: QuotasSpec | null;
}

/** K2 Cloud. Credentials come from the settings of its Terraform provider. */
export interface K2Spec {
  /**
   * K2 Cloud region, such as "ru-msk".
   * Effect of a change: replace.
   */
  readonly region: string;
  /**
   * Name of an existing key pair for SSH. A change applies to machines created afterwards and replaces none. Open port 22 with vpc_config.security_rules.
   * Effect of a change: in place.
   */
  readonly key_name: string | null;
}

/** Hetzner Cloud. Zones are Hetzner locations, such as "fsn1". Credentials come from the hcloud provider's settings, such as HCLOUD_TOKEN. */
export interface HcloudSpec {
  /**
   * Hetzner network zone. It must contain all of the cluster's locations.
   * @default "eu-central"
   * Effect of a change: replace.
   */
  readonly network_zone: string;
  /**
   * Hetzner load balancer type of the API endpoint.
   * @default "lb11"
   * Effect of a change: in place.
   */
  readonly balancer_type: string;
  /**
   * How a public endpoint is exposed. "balancer": through the load balancer, open to the whole internet because Hetzner load balancers cannot filter by source address. "control_planes": through a permanent public address on each control plane node, restricted to public_access_cidrs by the firewall; requires access.endpoint. Choose it when you create the cluster.
   * @default "balancer"
   * Effect of a change: replace.
   */
  readonly public_endpoint: "balancer" | "control_planes";
  /**
   * Names of existing SSH keys to install on servers. A change applies to servers created afterwards and replaces none.
   * Effect of a change: in place.
   */
  readonly ssh_keys: readonly string[];
  /** The quotas of your account, as the Limits page of the Hetzner Console lists them, or -1 for no limit. Synth and plan warn if the cluster needs more. They change nothing in the cloud. */
  readonly quotas: QuotasSpec | null;
}

/** KubeVirt virtual machines on a Kube-OVN network, in another Kubernetes cluster (the infrastructure cluster). Credentials come from the kubernetes provider's settings, such as KUBE_CONFIG_PATH. */
export interface KubevirtSpec {
  /**
   * Existing namespace for the virtual machines, their disks and their user-data. Part of the names of the cluster-scoped network objects.
   * Effect of a change: replace.
   */
  readonly namespace: string;
  /**
   * Kubeconfig context of the infrastructure cluster. If omitted, the current context applies. Change it only to another context of the same cluster.
   * Effect of a change: in place.
   */
  readonly context: string | null;
  /**
   * Namespace of the CDI DataSources that `image` names. If omitted, `namespace`. A change applies to machines created afterwards and replaces none.
   * Effect of a change: in place.
   */
  readonly image_namespace: string | null;
  /**
   * Storage class of disks that have no type of their own. It must offer block volumes. If omitted, the infrastructure cluster's default applies.
   * Effect of a change: replace.
   */
  readonly storage_class: string | null;
  /**
   * Kube-OVN Subnet from which the addresses of egress and of a public endpoint come. Required for either.
   * Effect of a change: replace.
   */
  readonly external_subnet: string | null;
  /**
   * IPv4 address of the external subnet's gateway, for the VPC's default route. Required with external_subnet, unless the VPC exists.
   * Effect of a change: in place.
   */
  readonly external_gateway: string | null;
  /**
   * IPv4 addresses of the machines' DNS servers. If omitted, those of the infrastructure cluster's nodes apply. A change applies to machines created afterwards and replaces none.
   * Effect of a change: in place.
   */
  readonly dns_nameservers: readonly string[];
}

/** How the host that runs Terraform reaches the Kubernetes API. Set it if the address that the cloud assigns does not work, for example behind a tunnel. */
export interface AccessSpec {
  /**
   * URL of the Kubernetes API, "https://host:port". Its host is added to the API server's certificate, so changing the host starts a rolling update of the control plane. If omitted, the local cloud uses the published port; other clouds use the endpoint's public address, or its private address if it has no public one.
   * Effect of a change: roll.
   */
  readonly endpoint: string | null;
  /**
   * TLS server name to verify the API server's certificate against, if it differs from the endpoint's host. If omitted, the local cloud verifies the endpoint's host; other clouds verify the API's internal DNS name, which every API server certificate includes.
   * Effect of a change: in place.
   */
  readonly server_name: string | null;
  /**
   * Additional subject alternative names (host names or IPv4 addresses) for the API server's certificate.
   * Effect of a change: roll.
   */
  readonly cert_names: readonly string[];
}

/** Authentication and authorization in the cluster. Client certificates from the cluster's CA (honest-paas kubeconfig, honest_kubeconfig) always work; cloud accounts do not. vpc_config controls network access to the API, and access sets its URL. */
export interface AccessConfigSpec {
  /**
   * A server that authenticates the bearer tokens that the API server does not know itself. It receives a TokenReview (authentication.k8s.io/v1), and its answers are cached for 30 seconds. If omitted, there is none.
   * Effect of a change: roll.
   */
  readonly token_webhook: TokenWebhookSpec | null;
  /**
   * OpenID Connect issuers whose ID tokens the API server accepts. Issuers are added, changed and removed in place. Only setting or removing the list as a whole replaces the control plane nodes, so an empty list prepares a cluster for its first issuer. If omitted, OIDC is off.
   * Effect of a change: roll.
   */
  readonly oidc: readonly OidcIssuerSpec[] | null;
  /**
   * Grants ClusterRoles to groups or users of OIDC issuers, client certificates or the token webhook.
   * Effect of a change: in place.
   */
  readonly role_bindings: readonly RoleBindingSpec[];
  /**
   * Groups to bind to the cluster-admin role. Issue a kubeconfig for a group with honest-paas kubeconfig --group.
   * Effect of a change: in place.
   */
  readonly admin_groups: readonly string[];
}

/**
 * A server that authenticates the bearer tokens that the API server does not know itself. It receives a TokenReview (authentication.k8s.io/v1), and its answers are cached for 30 seconds. If omitted, there is none.
 * Effect of a change: roll.
 */
export interface TokenWebhookSpec {
  /**
   * HTTPS URL of the webhook. Control plane nodes must be able to reach it.
   * Effect of a change: roll.
   */
  readonly url: string;
  /**
   * PEM CA certificates to verify the webhook's certificate. If omitted, the system's trust store applies.
   * Effect of a change: roll.
   */
  readonly ca: string | null;
}

export interface OidcIssuerSpec {
  /**
   * Name of the issuer, for honest-paas kubeconfig --oidc and the default prefixes.
   * Effect of a change: in place.
   */
  readonly name: string;
  /**
   * HTTPS URL of the issuer, exactly as in the iss claim of its tokens, including any trailing slash. Control plane nodes must be able to reach it.
   * Effect of a change: in place.
   */
  readonly issuer_url: string;
  /**
   * Client IDs, one of which must be in the aud claim. honest-paas kubeconfig --oidc signs in with the first.
   * Effect of a change: in place.
   */
  readonly audiences: readonly string[];
  /**
   * PEM CA certificates to verify the issuer's certificate. If omitted, the system's trust store applies.
   * Effect of a change: in place.
   */
  readonly ca: string | null;
  /**
   * Claim that holds the user name. With "email", a token whose email_verified is false is rejected.
   * @default "sub"
   * Effect of a change: in place.
   */
  readonly username_claim: string;
  /**
   * Prefix of every user name from this issuer, which keeps it apart from those of other issuers and of the cluster itself.
   * @default - the issuer's name and a colon
   * Effect of a change: in place.
   */
  readonly username_prefix: string;
  /**
   * Claim that holds the user's groups, as a string or a list of strings.
   * @default "groups"
   * Effect of a change: in place.
   */
  readonly groups_claim: string;
  /**
   * Prefix of every group from this issuer, which keeps it apart from those of other issuers and of the cluster itself.
   * @default - the issuer's name and a colon
   * Effect of a change: in place.
   */
  readonly groups_prefix: string;
  /**
   * Claims that a token must have, with their exact string values. "true" and "false" also match a boolean claim, such as email_verified, and a whole number of up to 15 digits a numeric one.
   * Effect of a change: in place.
   */
  readonly required_claims: Readonly<Record<string, string>>;
}

export interface RoleBindingSpec {
  /**
   * The group, with its issuer's prefix, such as "corp:developers". Set either this or user.
   * Effect of a change: in place.
   */
  readonly group: string | null;
  /**
   * The user, with the issuer's prefix, such as "corp:dave". Set either this or group.
   * Effect of a change: in place.
   */
  readonly user: string | null;
  /**
   * Name of a ClusterRole, such as "view", "edit", "admin" or "cluster-admin".
   * Effect of a change: in place.
   */
  readonly cluster_role: string;
  /**
   * Namespaces in which the role applies. Missing ones are created, and never deleted. If omitted, it applies in the whole cluster.
   * Effect of a change: in place.
   */
  readonly namespaces: readonly string[] | null;
}

/** The network of the machines and access to the API endpoint. */
export interface VpcConfigSpec {
  /**
   * IPv4 CIDR range of the network, /8 to /27. It must contain all subnets. By default the tenth address of a subnet is the API endpoint's, and the next five are reserved for control plane nodes (see address_offset).
   * @default - local: 10.98.N.0/24, with N derived from the cluster name; elsewhere 10.98.0.0/16
   * Effect of a change: replace.
   */
  readonly cidr: string;
  /**
   * Subnets by zone name, for clouds whose subnets are zonal (aws, k2). Other clouds use one subnet that spans all of cidr. Adding a zone replaces nothing.
   * Effect of a change: replace.
   */
  readonly subnets: Readonly<Record<string, SubnetSpec>>;
  /**
   * ID of an existing network (VPC). honest-paas does not modify it, so you provide its routes and internet access. Requires cidr. On OpenStack the cluster's subnet must be its only IPv4 subnet, because a worker could get an address from any of them. If omitted, a network is created.
   * Effect of a change: replace.
   */
  readonly network_id: string | null;
  /**
   * ID of an existing subnet in network_id with the range cidr, for clouds that use one subnet. If omitted, a subnet is created. Required on OpenStack with network_id and a public endpoint, because a new subnet would have no router.
   * Effect of a change: replace.
   */
  readonly subnet_id: string | null;
  /**
   * IDs of existing security groups to attach to all machines, in addition to the cluster's own.
   * Effect of a change: in place.
   */
  readonly security_group_ids: readonly string[];
  /**
   * "managed": honest-paas creates the firewall rules. "own": it creates none, and security_group_ids must allow the traffic listed in docs/clouds/firewall.md.
   * @default "managed"
   * Effect of a change: in place.
   */
  readonly firewall: "managed" | "own";
  /**
   * Additional inbound firewall rules, by name. Each is a separate resource.
   * Effect of a change: in place.
   */
  readonly security_rules: Readonly<Record<string, SecurityRuleSpec>>;
  /**
   * How machines reach the internet. "none": no internet access; use a mirror inside the network. "nat": one NAT gateway. "nat_per_zone": a NAT gateway in each zone. "public": a public address on each machine, closed to inbound traffic. With network_id, only "none" (use the network's existing routes) and "public" are allowed.
   * @default - local: none, see iaas.local.internal; with network_id: none; hcloud: public; elsewhere nat
   * Effect of a change: in place.
   */
  readonly egress: "none" | "nat" | "nat_per_zone" | "public";
  /**
   * Whether the API endpoint is reachable from the internet, from the ranges in public_access_cidrs. Turning it off releases the public address that the cluster allocated.
   * @default - true if public_access_cidrs is not empty
   * Effect of a change: in place.
   */
  readonly endpoint_public_access: boolean;
  /**
   * Whether other hosts in the network can reach the API at its private address. The cluster's own machines always can.
   * @default true
   * Effect of a change: in place.
   */
  readonly endpoint_private_access: boolean;
  /**
   * IPv4 CIDR ranges that may reach the public API endpoint. All other sources are blocked. Unless endpoint_public_access is set, an empty list turns public access off and releases the public address.
   * Effect of a change: in place.
   */
  readonly public_access_cidrs: readonly string[];
  /**
   * Existing public addresses for the API endpoint. OpenStack: one floating IP. aws and k2: one allocation ID for each zone with a public subnet, ordered by zone name. Destroying the cluster does not release them. A change releases the addresses that the cluster allocated; on aws it replaces the public load balancer, and so the endpoint's DNS name, which deletion_protection prevents.
   * Effect of a change: in place.
   */
  readonly endpoint_public_addresses: readonly string[];
  /**
   * Offset of the API endpoint's address from the start of each subnet. The next five addresses are reserved for control plane nodes. Change it if those addresses are in use in an existing subnet.
   * @default 10
   * Effect of a change: replace.
   */
  readonly address_offset: number;
}

/** The private subnet of one zone, and optionally a public one. */
export interface SubnetSpec {
  /**
   * CIDR range of the zone's private subnet, which holds the machines, /8 to /27.
   * Effect of a change: replace.
   */
  readonly cidr: string;
  /**
   * ID of an existing private subnet with that range. honest-paas does not modify it. If omitted, a subnet is created.
   * Effect of a change: replace.
   */
  readonly id: string | null;
  /**
   * CIDR range of the zone's public subnet, /8 to /28. It holds the public load balancer and the NAT gateway, and no machines.
   * Effect of a change: replace.
   */
  readonly public_cidr: string | null;
  /**
   * ID of an existing public subnet with the range public_cidr. honest-paas does not modify it. If omitted, a subnet is created.
   * Effect of a change: replace.
   */
  readonly public_id: string | null;
}

/** An inbound firewall rule. */
export interface SecurityRuleSpec {
  /**
   * Machines that the rule applies to.
   * Effect of a change: in place.
   */
  readonly to: "control-plane" | "worker" | "all";
  /**
   * IP protocol to allow.
   * Effect of a change: in place.
   */
  readonly protocol: "tcp" | "udp" | "icmp";
  /**
   * First port of the range. Required for tcp and udp; not allowed for icmp.
   * Effect of a change: in place.
   */
  readonly from_port: number | null;
  /**
   * Last port of the range. If omitted, only from_port is opened.
   * Effect of a change: in place.
   */
  readonly to_port: number | null;
  /**
   * Source IPv4 CIDR range.
   * Effect of a change: in place.
   */
  readonly cidr: string;
  /**
   * Purpose of the rule. It becomes the rule's description in the cloud, except on k2, whose rules have none.
   * Effect of a change: in place.
   */
  readonly reason: string;
}

/** Pod and Service networking. */
export interface KubernetesNetworkConfigSpec {
  /**
   * IPv4 CIDR range for pods, /8 to /28.
   * @default "10.244.0.0/16"
   * Effect of a change: replace.
   */
  readonly pod_ipv4_cidr: string;
  /**
   * IPv4 CIDR range for Services, /12 to /24. Cluster DNS uses its tenth address.
   * @default "10.96.0.0/16"
   * Effect of a change: replace.
   */
  readonly service_ipv4_cidr: string;
  /**
   * Prefix length of each node's pod CIDR. With 24, a node has 256 pod addresses.
   * @default 24
   * Effect of a change: roll.
   */
  readonly node_cidr_mask: number;
  /**
   * CNI plugin to install. With "none", install your own. A running cluster can change only to or from "none".
   * @default "kube-router"
   * Effect of a change: in place.
   */
  readonly cni: "kube-router" | "cilium" | "calico" | "none";
  /**
   * Version of Cilium or Calico. A change upgrades it in place.
   * @default - the addon catalogue's default, which changes only with the cluster's minor version
   * Effect of a change: in place.
   */
  readonly cni_version: string;
  /**
   * Helm values of Cilium's or Calico's chart as YAML or JSON, merged over those of honest-paas. A change is applied in place.
   * Effect of a change: in place.
   */
  readonly cni_values: string | null;
  /**
   * IP family of pods and Services, as in EKS. Clusters are IPv4 only, so setting it changes nothing.
   * Effect of a change: in place.
   */
  readonly ip_family: "ipv4" | null;
}

/** The control plane: etcd and the API servers, on control plane nodes or hosted in a management cluster. */
export interface ControlPlaneSpec {
  /**
   * Where the control plane runs. "dedicated": on machines of this cluster. "hosted": in pods of a management cluster, which `hosted` names. A change is a migration, and is refused without `move`.
   * @default - "dedicated"
   * Effect of a change: in place.
   */
  readonly mode: "dedicated" | "hosted";
  /** Settings of a hosted control plane. Required with mode "hosted", and during a migration from it. */
  readonly hosted: HostedSpec | null;
  /** Migrates the control plane without downtime to the place that `mode` and `hosted` name. Both places exist while it is set. Remove it when the migration has finished, which deletes the old place. */
  readonly move: MoveSpec | null;
  /** The kubeadm cluster that this cluster continues. Required with move.from "adopted". */
  readonly adopt: AdoptSpec | null;
  /**
   * Number of control plane nodes, or of members if the control plane is hosted. Three tolerate the loss of one node, and five the loss of two. An even number would add no fault tolerance. Lowering it deletes the last nodes and their etcd disks.
   * @default 1
   * Effect of a change: in place.
   */
  readonly replicas: 1 | 3 | 5;
  /**
   * Instance type (OpenStack flavor, Hetzner server type).
   * @default - local: local.cpu2.mem2048; required on clouds
   * Effect of a change: roll.
   */
  readonly instance_type: string;
  /**
   * Machine image, such as an AMI ID or an OpenStack image ID.
   * @default - local: the honest-paas image for the Kubernetes version; required on clouds
   * Effect of a change: roll.
   */
  readonly image: string;
  /**
   * Root disk size in GiB. If omitted, it is 20 (24 on k2), or the instance type's own disk where the cloud provides one.
   * Effect of a change: roll.
   */
  readonly disk_size: number | null;
  /**
   * Zones of the control plane nodes: node a is in the first, node b in the second, and so on, starting over at the end of the list. A change that would move an existing node is refused, because its etcd disk cannot follow. To add a zone, repeat zones as needed: three nodes in ["a", "b"] stay where they are with ["a", "b", "a", "c"].
   * @default - local: a; required on clouds
   * Effect of a change: replace.
   */
  readonly zones: readonly string[];
  /** The etcd data disk of each control plane node. It outlives the machine. */
  readonly etcd_volume: EtcdVolumeSpec;
  /**
   * Extra command-line flags as "component.flag": "value", such as "kubelet.max-pods": "50". Node groups accept only kubelet flags. A value reaches the component as one argument, without quoting or escaping.
   * Effect of a change: roll.
   */
  readonly component_flags: Readonly<Record<string, string>>;
  /**
   * Additional user-data parts, by file name. cloud-init processes them after those of honest-paas. They appear in the plan and the state, so do not put secrets in them.
   * Effect of a change: roll.
   */
  readonly user_data_parts: Readonly<Record<string, UserDataPartSpec>>;
  /**
   * Additional disks for each machine, by name. They are created empty with the machine and deleted with it.
   * Effect of a change: roll.
   */
  readonly extra_disks: Readonly<Record<string, ExtraDiskSpec>>;
  /**
   * Drain timeout in seconds. If pods remain on a node after it, the node's removal fails.
   * @default 600
   * Effect of a change: in place.
   */
  readonly drain_timeout_sec: number;
  /**
   * Whether the node agent on all nodes repairs kubelet, containerd and etcd, including an etcd that has exceeded its space quota. If false, it only reports failures.
   * @default true
   * Effect of a change: in place.
   */
  readonly self_heal: boolean;
}

/** Settings of a hosted control plane. Required with mode "hosted", and during a migration from it. */
export interface HostedSpec {
  /** A shard of a management cluster: the `handle` of a honest_shard or of the Shard construct. In `move`, it is the shard that a migration between shards leaves. */
  readonly shard: ShardHandleSpec;
  /**
   * Resources of each member. "small" requests 100 millicores and 512 MiB and may use 2 GiB; "medium" 500 millicores, 2 GiB and 8 GiB; "large" 2 cores, 8 GiB and 32 GiB. A change restarts the members one at a time.
   * @default "small"
   * Effect of a change: in place.
   */
  readonly size: "small" | "medium" | "large";
  /**
   * The billing account that usage is reported under. If omitted, it is the cluster's name.
   * Effect of a change: in place.
   */
  readonly account: string | null;
}

/** A shard of a management cluster: the `handle` of a honest_shard or of the Shard construct. In `move`, it is the shard that a migration between shards leaves. */
export interface ShardHandleSpec {
  /**
   * Name of the shard. Another shard is a migration, and is refused without `move`.
   * Effect of a change: in place.
   */
  readonly name: string;
  /** How the host that runs Terraform reaches the management cluster. */
  readonly access: ShardAccessSpec;
  /** The management nodes to which the cluster's load balancer forwards. */
  readonly gateway: ShardGatewaySpec;
}

/** How the host that runs Terraform reaches the management cluster. */
export interface ShardAccessSpec {
  /**
   * URL of the management cluster's Kubernetes API.
   * Effect of a change: in place.
   */
  readonly endpoint: string;
  /**
   * PEM certificates of the CAs that verify its API server's certificate.
   * Effect of a change: in place.
   */
  readonly ca_bundle: string;
  /**
   * PEM certificate of the CA that signs its client certificates.
   * Effect of a change: in place.
   */
  readonly client_ca_cert: string;
  /**
   * PEM key of that CA; should be a reference.
   * Effect of a change: in place.
   */
  readonly client_ca_key: string;
  /**
   * TLS server name to verify. If omitted, it is the endpoint's host.
   * Effect of a change: in place.
   */
  readonly server_name: string | null;
}

/** The management nodes to which the cluster's load balancer forwards. */
export interface ShardGatewaySpec {
  /**
   * Fixed IPv4 addresses of management nodes.
   * Effect of a change: in place.
   */
  readonly addresses: readonly string[];
  /**
   * IPv4 CIDR range of the management network. The cluster's own network must not overlap it.
   * Effect of a change: in place.
   */
  readonly cidr: string;
  /**
   * ID of the management network. Required on local, k2 and hcloud.
   * Effect of a change: in place.
   */
  readonly network_id: string | null;
  /**
   * Name of the management cluster. Required on hcloud, whose load balancers select servers by label.
   * Effect of a change: in place.
   */
  readonly cluster: string | null;
  /**
   * ID of the subnet of the addresses. Required on openstack.
   * Effect of a change: in place.
   */
  readonly subnet_id: string | null;
}

/** Migrates the control plane without downtime to the place that `mode` and `hosted` name. Both places exist while it is set. Remove it when the migration has finished, which deletes the old place. */
export interface MoveSpec {
  /**
   * Where the control plane runs before the migration: on this cluster's machines, in a shard, or on the machines of a kubeadm cluster that `adopt` describes.
   * Effect of a change: in place.
   */
  readonly from: "dedicated" | "hosted" | "adopted";
  /** A shard of a management cluster: the `handle` of a honest_shard or of the Shard construct. In `move`, it is the shard that a migration between shards leaves. */
  readonly shard: ShardHandleSpec | null;
}

/** The kubeadm cluster that this cluster continues. Required with move.from "adopted". */
export interface AdoptSpec {
  /**
   * URL of the old API endpoint, as reached from the host that runs Terraform. Required during the adoption.
   * Effect of a change: in place.
   */
  readonly endpoint: string | null;
  /**
   * Path of a copy of /etc/kubernetes/pki from a control plane node, with the CA keys, on the host that runs Terraform. Required during the adoption, and read only by the first apply.
   * Effect of a change: in place.
   */
  readonly pki_folder: string | null;
  /**
   * Host names and IPv4 addresses of the old API endpoint. They are added to the API server's certificate, like access.cert_names.
   * Effect of a change: roll.
   */
  readonly endpoint_names: readonly string[];
}

/** The etcd data disk of each control plane node. It outlives the machine. */
export interface EtcdVolumeSpec {
  /**
   * Size in GiB. An increase resizes the volume in place, and the node agent grows its file system. Volumes cannot shrink. On the local cloud a change applies to disks created afterwards.
   * @default 8
   * Effect of a change: in place.
   */
  readonly size_gib: number;
  /**
   * Volume type, such as "gp3" on AWS. If omitted, the default for the cloud applies. A change converts the volume, or fails if the cloud cannot convert it.
   * Effect of a change: in place.
   */
  readonly type: string | null;
  /**
   * Provisioned IOPS, for volume types that support it (aws, k2).
   * Effect of a change: in place.
   */
  readonly iops: number | null;
}

/** One part of the multipart user-data. */
export interface UserDataPartSpec {
  /**
   * MIME type, which tells cloud-init how to process the part.
   * Effect of a change: roll.
   */
  readonly content_type: "text/cloud-config" | "text/x-shellscript" | "text/cloud-boothook";
  /**
   * Content of the part. A cloud-config must start with "#cloud-config", and a script with "#!".
   * Effect of a change: roll.
   */
  readonly content: string;
}

/** A disk in addition to the root disk. */
export interface ExtraDiskSpec {
  /**
   * Size in GiB.
   * Effect of a change: roll.
   */
  readonly size_gib: number;
  /**
   * Volume type, such as "gp3" on AWS. If omitted, the default for the cloud applies.
   * Effect of a change: roll.
   */
  readonly type: string | null;
}

/** How and when rolling updates replace machines. */
export interface UpgradePolicySpec {
  /**
   * "one_per_apply": each apply replaces one control plane node. "in_one_apply": one apply replaces all of them in sequence; this works only if no resource that they share changes in the same apply.
   * @default "one_per_apply"
   * Effect of a change: in place.
   */
  readonly roll: "one_per_apply" | "in_one_apply";
  /**
   * Maximum number of control plane nodes that are unavailable during an update. Only 1 is allowed, because more could cost etcd its quorum. For workers, set the node group's update_config.
   * Effect of a change: in place.
   */
  readonly max_unavailable: number | null;
  /**
   * The release channel whose upgrades the plan and honest-paas status offer, and honest-paas upgrade follows. It never changes version by itself. If omitted, no upgrade is offered.
   * Effect of a change: in place.
   */
  readonly release_channel: "rapid" | "regular" | "stable" | null;
  /** When rolling updates may replace machines. If omitted, at any time. */
  readonly maintenance_window: MaintenanceWindowSpec | null;
}

/** When rolling updates may replace machines. If omitted, at any time. */
export interface MaintenanceWindowSpec {
  /**
   * Days on which the window opens.
   * @default ["monday","tuesday","wednesday","thursday","friday","saturday","sunday"]
   * Effect of a change: in place.
   */
  readonly days: readonly ("monday" | "tuesday" | "wednesday" | "thursday" | "friday" | "saturday" | "sunday")[];
  /**
   * Hour of the day at which the window opens, in timezone.
   * Effect of a change: in place.
   */
  readonly hour: number;
  /**
   * Length of the window in hours.
   * Effect of a change: in place.
   */
  readonly duration_hours: number;
  /**
   * IANA time zone of days and hour, such as "Europe/Berlin".
   * @default "UTC"
   * Effect of a change: in place.
   */
  readonly timezone: string;
}

/** Validity and rotation of the cluster's certificate authorities (CAs) and the certificates that they issue. */
export interface CertificatesSpec {
  /**
   * Validity period of the CAs in hours. The default is ten years. A change is rejected after the cluster has bootstrapped.
   * @default 87600
   * Effect of a change: replace.
   */
  readonly ca_hours: number;
  /**
   * Validity period of node and component certificates, from 3m to ca_hours. The nodes renew them automatically.
   * @default "8760h"
   * Effect of a change: in place.
   */
  readonly lifetime: string;
  /**
   * How long before expiry the node agent renews a certificate: at least 1m, and less than lifetime. The kubelet renews its own certificates when 10 to 30% of their validity remains.
   * @default - a third of lifetime
   * Effect of a change: in place.
   */
  readonly renew_before: string;
  /**
   * CA rotation. Apply the states "create", "promote" and "retire" in order, and keep this setting afterwards. If omitted, the cluster uses its original CAs.
   * Effect of a change: in place.
   */
  readonly rotation: RotationSpec | null;
  /**
   * Rotation of the key that signs service account tokens. Apply the states "create", "promote" and "retire" in order; each replaces the control plane nodes in a rolling update. Keep this setting afterwards. If omitted, the cluster uses its original key.
   * Effect of a change: roll.
   */
  readonly service_account_rotation: ServiceAccountRotationSpec | null;
  /**
   * Bootstrap deadline, in minutes from the start of the first apply. After it, a control plane node with an empty etcd disk never bootstraps a new cluster. Changing it later does not move the deadline.
   * @default 180
   * Effect of a change: in place.
   */
  readonly ticket_minutes: number;
}

/**
 * CA rotation. Apply the states "create", "promote" and "retire" in order, and keep this setting afterwards. If omitted, the cluster uses its original CAs.
 * Effect of a change: in place.
 */
export interface RotationSpec {
  /**
   * Sequence number: 1 for the first rotation. Increase it by one for each later rotation.
   * Effect of a change: in place.
   */
  readonly number: number;
  /**
   * "create": trust new CAs alongside the old ones. "promote": sign with the new CAs, and replace the machines in a rolling update so that their user-data includes them. "retire": remove the old CAs.
   * Effect of a change: roll.
   */
  readonly state: "create" | "promote" | "retire";
}

/**
 * Rotation of the key that signs service account tokens. Apply the states "create", "promote" and "retire" in order; each replaces the control plane nodes in a rolling update. Keep this setting afterwards. If omitted, the cluster uses its original key.
 * Effect of a change: roll.
 */
export interface ServiceAccountRotationSpec {
  /**
   * Sequence number: 1 for the first rotation. Increase it by one for each later rotation.
   * Effect of a change: roll.
   */
  readonly number: number;
  /**
   * "create": accept tokens of a new key too. "promote": sign with the new key. "retire": reject tokens of the old key.
   * Effect of a change: roll.
   */
  readonly state: "create" | "promote" | "retire";
  /**
   * How long tokens of the old key get to expire. "retire" is refused until this long after the last control plane node has booted with "promote". "0s" turns the wait off, for a key that has leaked.
   * @default "24h"
   * Effect of a change: in place.
   */
  readonly retire_after: string;
}

/**
 * Encrypts Secrets in etcd and in its snapshots, with a key from the Terraform state. A new cluster needs only an empty object. An existing cluster turns encryption on through the three states of rotation number 1. It cannot be turned off. If omitted, Secrets are stored in plain text.
 * Effect of a change: roll.
 */
export interface EncryptionConfigSpec {
  /**
   * The resources to encrypt, as in EKS. Only Secrets are encrypted, so setting it changes nothing.
   * Effect of a change: in place.
   */
  readonly resources: readonly "secrets"[] | null;
  /**
   * Rotation of the key. Apply the states "create", "promote" and "retire" in order; each replaces the control plane nodes in a rolling update. Keep this setting afterwards. If omitted, the cluster uses the key that it was created with.
   * Effect of a change: roll.
   */
  readonly rotation: EncryptionKeyRotationSpec | null;
}

/**
 * Rotation of the key. Apply the states "create", "promote" and "retire" in order; each replaces the control plane nodes in a rolling update. Keep this setting afterwards. If omitted, the cluster uses the key that it was created with.
 * Effect of a change: roll.
 */
export interface EncryptionKeyRotationSpec {
  /**
   * Sequence number: 1 for the first rotation. Increase it by one for each later rotation.
   * Effect of a change: roll.
   */
  readonly number: number;
  /**
   * "create": every API server learns to read a new key. "promote": they write with it. "retire": every Secret is rewritten, then the API servers forget the old key. The state keeps it for snapshots.
   * Effect of a change: roll.
   */
  readonly state: "create" | "promote" | "retire";
}

/** Settings of the audit log, which enabled_cluster_log_types turns on. Each control plane node writes it to /var/log/kubernetes/audit on its root disk. */
export interface AuditSpec {
  /**
   * "minimal": writes, sessions in pods and every access to Secrets. "metadata": all requests. "request": also the bodies of writes. "request_response": also the responses to writes. The bodies of Secrets, ConfigMaps and tokens are never logged.
   * @default "metadata"
   * Effect of a change: roll.
   */
  readonly level: "minimal" | "metadata" | "request" | "request_response";
  /**
   * Size in MiB at which the log file is rotated.
   * @default 100
   * Effect of a change: roll.
   */
  readonly max_size_mib: number;
  /**
   * Number of rotated files to keep on each node. The oldest are deleted first, even if they were not uploaded.
   * @default 5
   * Effect of a change: roll.
   */
  readonly keep: number;
  /** Remote storage to which each control plane node uploads its new events every minute. If omitted, the log is lost when its machine is replaced. */
  readonly target: AuditTargetSpec | null;
}

/** Remote storage to which each control plane node uploads its new events every minute. If omitted, the log is lost when its machine is replaced. */
export interface AuditTargetSpec {
  /** A bucket on any S3-compatible server. */
  readonly s3: AuditBucketSpec;
}

/** A bucket on any S3-compatible server. */
export interface AuditBucketSpec {
  /**
   * URL of the S3 server without a path, such as "https://s3.example.com". Control plane nodes must be able to reach it.
   * Effect of a change: in place.
   */
  readonly endpoint: string;
  /**
   * Name of an existing bucket.
   * Effect of a change: in place.
   */
  readonly bucket: string;
  /**
   * Prefix of all object keys, such as "clusters/".
   * @default ""
   * Effect of a change: in place.
   */
  readonly prefix: string;
  /**
   * Region used to sign requests.
   * @default "us-east-1"
   * Effect of a change: in place.
   */
  readonly region: string;
  /**
   * Access key of the control plane nodes; may be a reference to a sensitive variable. Required unless instance_profile is true.
   * Effect of a change: in place.
   */
  readonly access_key_id: string | null;
  /**
   * Secret access key; may be a reference to a sensitive variable. Required unless instance_profile is true.
   * Effect of a change: in place.
   */
  readonly secret_access_key: string | null;
  /**
   * Session token of temporary credentials; may be a reference to a sensitive variable. Apply a new one before it expires.
   * Effect of a change: in place.
   */
  readonly session_token: string | null;
  /**
   * AWS only: control plane nodes sign with their IAM role, which may then write audit logs to the bucket. Leave the keys out.
   * @default - false
   * Effect of a change: in place.
   */
  readonly instance_profile: boolean;
  /**
   * PEM CA certificates to verify the S3 server's certificate. If omitted, the system's trust store applies.
   * Effect of a change: in place.
   */
  readonly ca: string | null;
}

/** etcd snapshots. Each control plane node keeps snapshots on its etcd disk; target adds encrypted copies in an S3 bucket. */
export interface BackupSpec {
  /**
   * Interval between snapshots on each control plane node, from 1m to 168h. "off" disables them. The nodes take their snapshots at staggered times.
   * @default "6h"
   * Effect of a change: in place.
   */
  readonly schedule: string;
  /**
   * Number of snapshots to keep on each etcd disk. The oldest are deleted first.
   * @default 8
   * Effect of a change: in place.
   */
  readonly keep: number;
  /**
   * Interval between test restores, from 1m to 720h. "off" disables them. A test restores the newest snapshot into a temporary etcd and counts its objects.
   * @default "24h"
   * Effect of a change: in place.
   */
  readonly drill_every: string;
  /** Remote storage to which one control plane node uploads an encrypted copy of its newest snapshot. If omitted, nothing is uploaded, and losing all etcd disks loses the cluster. */
  readonly target: TargetSpec | null;
}

/** Remote storage to which one control plane node uploads an encrypted copy of its newest snapshot. If omitted, nothing is uploaded, and losing all etcd disks loses the cluster. */
export interface TargetSpec {
  /** A bucket on any S3-compatible server. */
  readonly s3: S3Spec;
  /**
   * Passphrase that encrypts every upload, at least 16 characters; may be a reference to a sensitive variable. Store it outside the cluster: snapshots cannot be restored without it.
   * Effect of a change: in place.
   */
  readonly passphrase: string;
  /**
   * Number of snapshots to keep in the bucket. The oldest are deleted first.
   * @default 30
   * Effect of a change: in place.
   */
  readonly keep: number;
}

/** A bucket on any S3-compatible server. */
export interface S3Spec {
  /**
   * URL of the S3 server without a path, such as "https://s3.example.com". Control plane nodes must be able to reach it.
   * Effect of a change: in place.
   */
  readonly endpoint: string;
  /**
   * Name of an existing bucket.
   * Effect of a change: in place.
   */
  readonly bucket: string;
  /**
   * Prefix of all object keys, such as "clusters/".
   * @default ""
   * Effect of a change: in place.
   */
  readonly prefix: string;
  /**
   * Region used to sign requests.
   * @default "us-east-1"
   * Effect of a change: in place.
   */
  readonly region: string;
  /**
   * Access key of the control plane nodes; may be a reference to a sensitive variable. Required unless instance_profile is true.
   * Effect of a change: in place.
   */
  readonly access_key_id: string | null;
  /**
   * Secret access key; may be a reference to a sensitive variable. Required unless instance_profile is true.
   * Effect of a change: in place.
   */
  readonly secret_access_key: string | null;
  /**
   * Session token of temporary credentials; may be a reference to a sensitive variable. Apply a new one before it expires.
   * Effect of a change: in place.
   */
  readonly session_token: string | null;
  /**
   * AWS only: control plane nodes sign with their IAM role, which is granted access to the bucket and prefix. Leave the keys out.
   * @default - false
   * Effect of a change: in place.
   */
  readonly instance_profile: boolean;
  /**
   * PEM CA certificates to verify the S3 server's certificate. If omitted, the system's trust store applies.
   * Effect of a change: in place.
   */
  readonly ca: string | null;
}

/** Mirrors for the binaries and container images that the machine image does not include. */
export interface MirrorSpec {
  /**
   * Base URL of a mirror with the directory layout of the upstream release sites. If omitted, machines download from upstream.
   * Effect of a change: roll.
   */
  readonly binaries: string | null;
  /**
   * URL of a registry that mirrors the container images. If omitted, machines pull from upstream.
   * Effect of a change: roll.
   */
  readonly images: string | null;
  /**
   * PEM CA certificate to verify both mirrors.
   * Effect of a change: roll.
   */
  readonly ca: string | null;
}

/** Restores the cluster from an etcd snapshot when number increases. All control plane nodes are replaced at once, and everything written after the snapshot is lost. honest-paas snapshot restore prints these values. Afterwards keep number and sha256; you may remove the rest. */
export interface RestoreSpec {
  /**
   * Sequence number: 1 for the first restore. Increase it by one for each attempt, including after a failed one. Never decrease it.
   * Effect of a change: roll.
   */
  readonly number: number;
  /**
   * SHA-256 checksum of the snapshot file as downloaded.
   * Effect of a change: roll.
   */
  readonly sha256: string;
  /**
   * URL from which control plane nodes download the snapshot. It may be presigned.
   * Effect of a change: in place.
   */
  readonly url: string | null;
  /**
   * Passphrase of an encrypted snapshot. Omit it if the file is not encrypted.
   * Effect of a change: in place.
   */
  readonly passphrase: string | null;
  /**
   * Deadline for the restore, at most one week ahead. After it, a recreated machine does not restore the snapshot, even if all etcd disks are lost.
   * Effect of a change: in place.
   */
  readonly not_after: string | null;
}

/**
 * Installs the cloud's load balancer controller and CSI driver, and gives workers the cloud's provider IDs. Setting or removing it starts a rolling update of the workers, but not of the control plane. If omitted, Services of type LoadBalancer get no address and claims get no volume.
 * Effect of a change: roll.
 */
export interface CloudIntegrationSpec {
  /**
   * Whether a Service of type LoadBalancer gets one of the cloud's load balancers. On K2 Cloud the default is false unless images.cloud_controller is set, because AWS's build of the controller does not work there.
   * @default true
   * Effect of a change: in place.
   */
  readonly load_balancers: boolean;
  /** Persistent volumes on the cloud's disks. */
  readonly volumes: VolumesSpec;
  /** Credentials of the cloud's controllers; Terraform's own are never copied. They are stored in the state and in one Secret, and a change restarts the controllers. Omit them on AWS, where the controllers use the control plane nodes' IAM role, and on the local cloud. */
  readonly credentials: CredentialsSpec | null;
  /** How the controllers reach the cloud's API from the control plane nodes. A change restarts them. */
  readonly endpoints: EndpointsSpec | null;
  /** Container images to run instead of the pinned upstream ones, each with a tag or a digest. A change restarts their pods. Not for the local cloud. */
  readonly images: ImagesSpec | null;
}

/** Persistent volumes on the cloud's disks. */
export interface VolumesSpec {
  /**
   * Whether to install the cloud's CSI driver and a StorageClass for it.
   * @default true
   * Effect of a change: in place.
   */
  readonly enabled: boolean;
  /**
   * Whether that StorageClass is the cluster's default, which claims without a storageClassName use.
   * @default true
   * Effect of a change: in place.
   */
  readonly default_class: boolean;
  /**
   * The cloud's volume type for new volumes of that StorageClass, such as "gp3". Existing volumes keep their type. If omitted, the driver's default applies.
   * Effect of a change: in place.
   */
  readonly type: string | null;
}

/** Credentials of the cloud's controllers; Terraform's own are never copied. They are stored in the state and in one Secret, and a change restarts the controllers. Omit them on AWS, where the controllers use the control plane nodes' IAM role, and on the local cloud. */
export interface CredentialsSpec {
  /**
   * K2 Cloud, required: access key of a service user; may be a reference to a sensitive variable.
   * Effect of a change: in place.
   */
  readonly access_key_id: string | null;
  /**
   * K2 Cloud, required: its secret key; may be a reference to a sensitive variable.
   * Effect of a change: in place.
   */
  readonly secret_access_key: string | null;
  /**
   * OpenStack, required: ID of an application credential; may be a reference to a sensitive variable.
   * Effect of a change: in place.
   */
  readonly application_credential_id: string | null;
  /**
   * OpenStack, required: its secret; may be a reference to a sensitive variable.
   * Effect of a change: in place.
   */
  readonly application_credential_secret: string | null;
  /**
   * Hetzner Cloud, required: a read-write API token, which covers the whole project; may be a reference to a sensitive variable.
   * Effect of a change: in place.
   */
  readonly token: string | null;
}

/** How the controllers reach the cloud's API from the control plane nodes. A change restarts them. */
export interface EndpointsSpec {
  /**
   * OpenStack, required: Keystone's URL, such as "https://keystone.example.com:5000/v3".
   * Effect of a change: in place.
   */
  readonly identity: string | null;
  /**
   * AWS and K2 Cloud: URL of the EC2 API. If omitted, the region's public endpoint applies.
   * Effect of a change: in place.
   */
  readonly ec2: string | null;
  /**
   * AWS and K2 Cloud: URL of the load balancing API. If omitted, the region's public endpoint applies.
   * Effect of a change: in place.
   */
  readonly elb: string | null;
  /**
   * AWS, K2 Cloud and OpenStack: PEM CA certificates to verify these endpoints. If omitted, the images' trust stores apply.
   * Effect of a change: in place.
   */
  readonly ca: string | null;
}

/** Container images to run instead of the pinned upstream ones, each with a tag or a digest. A change restarts their pods. Not for the local cloud. */
export interface ImagesSpec {
  /**
   * Image of the cloud controller manager. If omitted, the pinned upstream image applies.
   * Effect of a change: in place.
   */
  readonly cloud_controller: string | null;
  /**
   * Image of the CSI driver. If omitted, the pinned upstream image applies.
   * Effect of a change: in place.
   */
  readonly csi_driver: string | null;
  /**
   * Image of external-provisioner. If omitted, the pinned upstream image applies.
   * Effect of a change: in place.
   */
  readonly csi_provisioner: string | null;
  /**
   * Image of external-attacher. If omitted, the pinned upstream image applies.
   * Effect of a change: in place.
   */
  readonly csi_attacher: string | null;
  /**
   * Image of external-resizer. If omitted, the pinned upstream image applies.
   * Effect of a change: in place.
   */
  readonly csi_resizer: string | null;
  /**
   * Image of node-driver-registrar. If omitted, the pinned upstream image applies.
   * Effect of a change: in place.
   */
  readonly csi_registrar: string | null;
}

/**
 * Lets services outside the cluster, such as AWS IAM, trust its service account tokens. Setting or removing it starts a rolling update of the control plane. If omitted, tokens have an issuer that only the cluster can verify.
 * Effect of a change: roll.
 */
export interface WorkloadIdentitySpec {
  /**
   * Public HTTPS URL that new tokens name as their issuer, and below which the discovery document and the JWKS are served. Tokens of the default issuer stay valid. If omitted, the default issuer still signs, and additional_issuers is required.
   * Effect of a change: roll.
   */
  readonly issuer_url: string | null;
  /**
   * Further issuers whose tokens the API servers accept: the next issuer before it signs, or the previous one while its tokens are in use.
   * Effect of a change: roll.
   */
  readonly additional_issuers: readonly string[];
  /**
   * AWS only: an existing S3 bucket that is served at issuer_url. The cluster writes both documents to it and creates an IAM OIDC provider. If omitted, publish the documents yourself.
   * Effect of a change: in place.
   */
  readonly bucket: string | null;
}

/** Your prices, from which the plan estimates the monthly cost. They affect no resource. If omitted, there is no estimate. */
export interface PricingSpec {
  /**
   * Currency of all prices, such as "EUR". It is only a label.
   * Effect of a change: in place.
   */
  readonly currency: string;
  /**
   * The time that a price is for. A month has 730 hours. Disks are always priced by the month.
   * @default "month"
   * Effect of a change: in place.
   */
  readonly period: "month" | "hour";
  /**
   * Price of an on-demand machine per period, by instance type.
   * Effect of a change: in place.
   */
  readonly machines: Readonly<Record<string, number>>;
  /**
   * Price of a spot machine per period, by instance type.
   * Effect of a change: in place.
   */
  readonly spot_machines: Readonly<Record<string, number>>;
  /**
   * Price of one GiB for a month, by volume type. On AWS and K2 Cloud a volume without a type has the cloud's default type; elsewhere its key is "default".
   * Effect of a change: in place.
   */
  readonly disks: Readonly<Record<string, number>>;
  /**
   * Price of a load balancer per period.
   * Effect of a change: in place.
   */
  readonly balancers: number | null;
  /**
   * Price of a public IPv4 address per period.
   * Effect of a change: in place.
   */
  readonly addresses: number | null;
  /**
   * Price of a NAT gateway, or of an OpenStack router, per period.
   * Effect of a change: in place.
   */
  readonly nat_gateways: number | null;
}

/** What terraform destroy deletes in addition to the cluster's own resources. */
export interface OnDestroySpec {
  /**
   * Whether to keep or delete the persistent volumes that Kubernetes provisioned.
   * @default "keep"
   * Effect of a change: in place.
   */
  readonly volumes: "keep" | "delete";
}

/**
 * Runs the Cluster Autoscaler on a control plane node, for the node groups that set autoscaling. honest_node_group needs it on its honest_cluster; {} selects the defaults. A change restarts the autoscaler and replaces no machine.
 * @default - {} if a node group of the constructs is autoscaled, otherwise off
 */
export interface AutoscalerSpec {
  /**
   * How the autoscaler chooses among the groups that fit the pending pods. "priority" reads your ConfigMap kube-system/cluster-autoscaler-priority-expander.
   * @default "least-waste"
   * Effect of a change: in place.
   */
  readonly expander: "least-waste" | "most-pods" | "priority" | "random";
  /**
   * How long a node must be unneeded before the autoscaler removes it, at least 10s.
   * @default "10m"
   * Effect of a change: in place.
   */
  readonly scale_down_unneeded_time: string;
  /**
   * A node is unneeded if its pods request less than this fraction of its CPU and memory and fit on other nodes. From 0 to 1.
   * @default 0.5
   * Effect of a change: in place.
   */
  readonly scale_down_utilization_threshold: number;
  /**
   * Version of the Cluster Autoscaler, such as "1.36.1". Upstream tests each minor version with the same minor version of Kubernetes.
   * @default - the pinned version for the cluster's minor version
   * Effect of a change: in place.
   */
  readonly version: string;
}

/** Software in the cluster. Set at most one of chart, manifest and source; without them the addon comes from the catalogue. No change replaces a machine. */
export interface AddonSpec {
  /**
   * Version of a catalogue addon. The data source honest_addon_versions lists them.
   * @default - the catalogue's default, which then stays until the cluster's minor version changes
   * Effect of a change: in place.
   */
  readonly addon_version: string;
  /**
   * The catalogue entry, to install one under another name or twice.
   * @default - the addon's name
   * Effect of a change: in place.
   */
  readonly catalogue_name: string;
  /**
   * Namespace for objects that name none. It is created if it is missing. After a change, the objects are created there and deleted from the old one.
   * @default - the catalogue's namespace, otherwise "default"
   * Effect of a change: in place.
   */
  readonly namespace: string;
  /**
   * Values for a chart or a catalogue addon, as YAML or JSON. A change upgrades the addon.
   * Effect of a change: in place.
   */
  readonly configuration_values: string | null;
  /**
   * Values that are hidden in plans and errors, as YAML or JSON. They are merged over configuration_values, and stored in the state.
   * Effect of a change: in place.
   */
  readonly sensitive_values: string | null;
  /**
   * Kubernetes objects, as YAML documents or JSON. The text appears in the plan.
   * Effect of a change: in place.
   */
  readonly manifest: string | null;
  /** A manifest to download. */
  readonly source: AddonSourceSpec | null;
  /** A Helm chart: repository, name and version, or path. */
  readonly chart: AddonChartSpec | null;
  /**
   * What the installation does with fields that another field manager owns: NONE fails, OVERWRITE takes them over.
   * @default "NONE"
   * Effect of a change: in place.
   */
  readonly resolve_conflicts_on_create: "NONE" | "OVERWRITE";
  /**
   * What an update does with fields that another field manager has changed: NONE fails, OVERWRITE restores them, PRESERVE leaves them and does not report them as drift.
   * @default "OVERWRITE"
   * Effect of a change: in place.
   */
  readonly resolve_conflicts_on_update: "NONE" | "OVERWRITE" | "PRESERVE";
  /**
   * Whether the objects stay in the cluster when the addon is removed. Apply it before the removal.
   * @default false
   * Effect of a change: in place.
   */
  readonly preserve: boolean;
  /**
   * Whether an apply waits until the addon's Deployments, DaemonSets, StatefulSets and APIServices are available. It waits for hooks in any case.
   * @default true
   * Effect of a change: in place.
   */
  readonly wait: boolean;
  /**
   * IAM role for the addon's ServiceAccounts. It needs the cluster's workload identity. A change restarts the pods.
   * Effect of a change: in place.
   */
  readonly service_account_role_arn: string | null;
  /**
   * Names of the addons that are installed before this one, and deleted after it.
   * Effect of a change: in place.
   */
  readonly depends_on: readonly string[] | null;
  /** How long an operation may take with its hooks and waits, as durations such as "20m". */
  readonly timeouts: AddonTimeoutsSpec | null;
}

/** A manifest to download. */
export interface AddonSourceSpec {
  /**
   * URL of the manifest. It is downloaded by the host that runs Terraform, and only when the addon changes.
   * Effect of a change: in place.
   */
  readonly url: string;
  /**
   * SHA-256 of the file. A file with another digest is rejected.
   * Effect of a change: in place.
   */
  readonly sha256: string;
}

/** A Helm chart: repository, name and version, or path. */
export interface AddonChartSpec {
  /**
   * URL of a chart repository, or of the parent of the chart in an OCI registry, such as "oci://ghcr.io/example/charts".
   * Effect of a change: in place.
   */
  readonly repository: string | null;
  /**
   * Name of the chart in the repository.
   * Effect of a change: in place.
   */
  readonly name: string | null;
  /**
   * Exact version of the chart.
   * Effect of a change: in place.
   */
  readonly version: string | null;
  /**
   * Directory or archive of a chart, absolute or relative to Terraform's working directory. A change of its files upgrades the addon.
   * Effect of a change: in place.
   */
  readonly path: string | null;
  /**
   * SHA-256 of the chart's archive or OCI manifest. A chart with another digest is rejected.
   * @default - the digest of the first download
   * Effect of a change: in place.
   */
  readonly digest: string;
  /**
   * Whether the chart's crds folders are left out, as with helm install --skip-crds. CRDs that the addon installed earlier stay.
   * @default - false
   * Effect of a change: in place.
   */
  readonly skip_crds: boolean;
  /**
   * User name for the repository.
   * Effect of a change: in place.
   */
  readonly username: string | null;
  /**
   * Password or token for the repository. It is stored in the state.
   * Effect of a change: in place.
   */
  readonly password: string | null;
  /**
   * PEM certificates that verify the repository.
   * @default - the system's CAs
   * Effect of a change: in place.
   */
  readonly ca: string;
}

/** How long an operation may take with its hooks and waits, as durations such as "20m". */
export interface AddonTimeoutsSpec {
  /**
   * Timeout for create.
   * @default - "20m"
   * Effect of a change: in place.
   */
  readonly create: string;
  /**
   * Timeout for update.
   * @default - "20m"
   * Effect of a change: in place.
   */
  readonly update: string;
  /**
   * Timeout for delete.
   * @default - "40m"
   * Effect of a change: in place.
   */
  readonly delete: string;
}

/** A group of worker nodes with the same configuration. */
export interface NodeGroupSpec {
  /** Size of the group. */
  readonly scaling_config: ScalingConfigSpec;
  /** Lets the Cluster Autoscaler add elastic machines for pending pods, up to max_size minus desired_size, and remove them when they are unneeded. Scaling never shows in a plan. Off if omitted. */
  readonly autoscaling: AutoscalingSpec | null;
  /**
   * Instance types. Machines use the first one. Elastic machines of an autoscaled group try the others in order if the cloud has no capacity.
   * @default - local: local.cpu2.mem2048; required on clouds
   * Effect of a change: roll.
   */
  readonly instance_types: readonly string[];
  /**
   * Machine image, such as an AMI ID or an OpenStack image ID.
   * @default - local: the honest-paas image for the Kubernetes version; required on clouds
   * Effect of a change: roll.
   */
  readonly image: string;
  /**
   * Root disk size in GiB. If omitted, it is 20 (24 on k2), or the instance type's own disk where the cloud provides one.
   * Effect of a change: roll.
   */
  readonly disk_size: number | null;
  /**
   * Whether the machines are on-demand or spot instances. A change applies to machines created afterwards and replaces none.
   * @default "ON_DEMAND"
   * Effect of a change: in place.
   */
  readonly capacity_type: "ON_DEMAND" | "SPOT";
  /**
   * Kubernetes version of the workers. It must not be newer than the control plane's, or more than three minor versions older.
   * @default - the control plane's version
   * Effect of a change: roll.
   */
  readonly version: string;
  /**
   * Zones to spread workers over, in order. A new zone gets workers as the group grows: honest_node_group keeps existing workers where they are, and with the constructs a plan that would move one is refused until you set workers_per_zone. Removing a zone drains its workers and creates them in the others.
   * @default - the control plane's zones
   * Effect of a change: in place.
   */
  readonly zones: readonly string[];
  /**
   * Number of workers by zone, such as { "a": 3, "b": 3, "c": 1 }. If the numbers add up to desired_size, they apply exactly, and surplus workers of a zone are drained. Otherwise the zones with the fewest workers get the missing ones, or those with the most lose the surplus. If omitted, workers are spread evenly.
   * Effect of a change: in place.
   */
  readonly workers_per_zone: Readonly<Record<string, number>> | null;
  /**
   * The name under which the group was created. Set it when you rename a group of the constructs, and keep it: machines, Nodes and Terraform addresses keep that name, so nothing is replaced. honest_node_group remembers it. Another value replaces all workers at once.
   * Effect of a change: replace.
   */
  readonly original_name: string | null;
  /**
   * Kubernetes labels of the group's nodes.
   * Effect of a change: in place.
   */
  readonly labels: Readonly<Record<string, string>>;
  /**
   * Kubernetes taints of the group's nodes.
   * Effect of a change: in place.
   */
  readonly taint: readonly TaintSpec[];
  /** How many of the group's workers a rolling update replaces at a time. */
  readonly update_config: UpdateConfigSpec;
  /** Makes this a GPU node group: its nodes get the taint nvidia.com/gpu and the label nvidia.com/gpu.present, and a new node is in service only once its GPUs are allocatable. Choose instance_types that have GPUs. */
  readonly gpu: GpuSpec | null;
  /** Node repair: the next apply replaces workers that stay NotReady, as many at a time as update_config allows. Nothing is replaced while more than half of all nodes are NotReady, which points to a cluster-wide fault. The node agent first tries to repair the node in place (control_plane.self_heal). */
  readonly node_repair_config: NodeRepairConfigSpec;
  /**
   * Extra command-line flags as "component.flag": "value", such as "kubelet.max-pods": "50". Node groups accept only kubelet flags. A value reaches the component as one argument, without quoting or escaping.
   * Effect of a change: roll.
   */
  readonly component_flags: Readonly<Record<string, string>>;
  /**
   * Additional user-data parts, by file name. cloud-init processes them after those of honest-paas. They appear in the plan and the state, so do not put secrets in them.
   * Effect of a change: roll.
   */
  readonly user_data_parts: Readonly<Record<string, UserDataPartSpec>>;
  /**
   * Additional disks for each machine, by name. They are created empty with the machine and deleted with it.
   * Effect of a change: roll.
   */
  readonly extra_disks: Readonly<Record<string, ExtraDiskSpec>>;
  /**
   * Drain timeout in seconds. If pods remain on a node after it, the node's removal fails.
   * @default 600
   * Effect of a change: in place.
   */
  readonly drain_timeout_sec: number;
}

/** Size of the group. */
export interface ScalingConfigSpec {
  /**
   * Number of workers that Terraform manages. It may be 0. Workers are drained before they are removed. With autoscaling it is the size below which the group never shrinks.
   * Effect of a change: in place.
   */
  readonly desired_size: number;
  /**
   * Lowest allowed desired_size. The autoscaler never goes below desired_size, so with autoscaling set both to the same number.
   * @default 0
   * Effect of a change: in place.
   */
  readonly min_size: number;
  /**
   * Highest allowed desired_size. With autoscaling it is required, and is the most workers that the group may have.
   * @default 1000
   * Effect of a change: in place.
   */
  readonly max_size: number;
}

/** Lets the Cluster Autoscaler add elastic machines for pending pods, up to max_size minus desired_size, and remove them when they are unneeded. Scaling never shows in a plan. Off if omitted. */
export interface AutoscalingSpec {
  /**
   * Whether the group is autoscaled. Turning it on replaces nothing. Turning it off drains and deletes the elastic machines.
   * Effect of a change: in place.
   */
  readonly enabled: boolean;
}

/** A taint, which repels pods that do not tolerate it. */
export interface TaintSpec {
  /** Taint key, such as "dedicated". */
  readonly key: string;
  /**
   * Taint value.
   * @default ""
   */
  readonly value: string;
  /** Effect on pods that do not tolerate the taint. */
  readonly effect: "NO_SCHEDULE" | "PREFER_NO_SCHEDULE" | "NO_EXECUTE";
}

/** How many of the group's workers a rolling update replaces at a time. */
export interface UpdateConfigSpec {
  /**
   * Number of workers to replace at a time using surge machines. Each replacement is Ready before the old worker is removed, so the group temporarily has this many extra machines.
   * @default - 1, or 0 if max_unavailable or max_unavailable_percentage is set
   * Effect of a change: in place.
   */
  readonly max_surge: number;
  /**
   * Number of workers to replace at a time without surge machines: each is drained and deleted before its replacement is created. Use it if your quota allows no extra machine. It is capped at the group's size. If omitted, max_surge applies.
   * Effect of a change: in place.
   */
  readonly max_unavailable: number | null;
  /**
   * max_unavailable as a percentage of desired_size, rounded down, and from 1 to 100 workers. Set only one of the two.
   * Effect of a change: in place.
   */
  readonly max_unavailable_percentage: number | null;
}

/** Makes this a GPU node group: its nodes get the taint nvidia.com/gpu and the label nvidia.com/gpu.present, and a new node is in service only once its GPUs are allocatable. Choose instance_types that have GPUs. */
export interface GpuSpec {
  /**
   * With "image", the machine image has NVIDIA's driver and container toolkit; honest-paas configures containerd and installs the device plugin. With "operator", the addon gpu-operator does all that, and the image must be Ubuntu: NVIDIA publishes no driver image for Debian. A change replaces the workers in a rolling update, and installs or removes the device plugin.
   * @default "image"
   * Effect of a change: roll.
   */
  readonly driver: "image" | "operator";
  /**
   * Number of pods that can share one GPU; 1 is no sharing. With the operator, set it to what the operator is configured with, so that autoscaling knows.
   * @default 1
   * Effect of a change: in place.
   */
  readonly time_slicing: number;
  /**
   * The extended resource that the device plugin advertises. Set it if that is another, as with MIG. It does not rename the resource.
   * @default "nvidia.com/gpu"
   * Effect of a change: in place.
   */
  readonly resource_name: string;
  /**
   * Version of NVIDIA's device plugin.
   * @default - the addon catalogue's default, which changes only with the cluster's minor version
   * Effect of a change: in place.
   */
  readonly plugin_version: string;
  /**
   * Container image to run in place of NVIDIA's device plugin, with its tag or digest.
   * Effect of a change: in place.
   */
  readonly plugin_image: string | null;
  /**
   * Environment variables of the device plugin, such as MIG_STRATEGY.
   * Effect of a change: in place.
   */
  readonly plugin_env: Readonly<Record<string, string>>;
}

/** Node repair: the next apply replaces workers that stay NotReady, as many at a time as update_config allows. Nothing is replaced while more than half of all nodes are NotReady, which points to a cluster-wide fault. The node agent first tries to repair the node in place (control_plane.self_heal). */
export interface NodeRepairConfigSpec {
  /**
   * Whether to replace workers that stay NotReady.
   * @default false
   * Effect of a change: in place.
   */
  readonly enabled: boolean;
  /**
   * Minutes that a node must be NotReady before its machine is replaced.
   * @default 30
   * Effect of a change: in place.
   */
  readonly min_repair_wait_time_mins: number;
}
