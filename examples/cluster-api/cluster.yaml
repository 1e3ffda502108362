# A cluster of honest-paas serve with one machine pool. See docs/service/cluster-api.md.
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: shop
spec:
  infrastructureRef: { apiGroup: infrastructure.cluster.x-k8s.io, kind: HonestManagedCluster, name: shop }
  controlPlaneRef: { apiGroup: controlplane.cluster.x-k8s.io, kind: HonestManagedControlPlane, name: shop }
---
apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
kind: HonestManagedCluster
metadata:
  name: shop
---
apiVersion: controlplane.cluster.x-k8s.io/v1alpha1
kind: HonestManagedControlPlane
metadata:
  name: shop
spec:
  version: v1.36.3
  credentialsSecretName: honest-paas
  subnets: [subnet-a]
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachinePool
metadata:
  name: shop-web
spec:
  clusterName: shop
  replicas: 1
  template:
    spec:
      clusterName: shop
      version: v1.36.3
      # The service bootstraps the machines.
      bootstrap: { dataSecretName: "" }
      infrastructureRef: { apiGroup: infrastructure.cluster.x-k8s.io, kind: HonestManagedMachinePool, name: shop-web }
---
apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
kind: HonestManagedMachinePool
metadata:
  name: shop-web
spec:
  nodeGroupName: web
  instanceType: t3.small
  labels: { tier: web }
