# /api/v1/namespaces /registry/namespaces/shop
# The first line of each document gives the API path of its collection, and the key that it is stored under.
apiVersion: v1
kind: Namespace
metadata: {name: shop}
---
# /api/v1/nodes /registry/minions/node-1
apiVersion: v1
kind: Node
metadata: {name: node-1, labels: {kubernetes.io/os: linux}}
spec: {podCIDR: 10.244.0.0/24, taints: [{key: dedicated, value: shop, effect: NoSchedule}]}
status:
  capacity: {cpu: "4", memory: 16Gi}
  addresses: [{type: InternalIP, address: 192.0.2.1}]
  conditions: [{type: Ready, status: "True", lastHeartbeatTime: "2026-01-02T03:04:05Z", lastTransitionTime: "2026-01-02T03:04:05Z"}]
  daemonEndpoints: {kubeletEndpoint: {Port: 10250}}
  nodeInfo:
    {architecture: amd64, bootID: b, containerRuntimeVersion: c, kernelVersion: k, kubeProxyVersion: p, kubeletVersion: v,
     machineID: m, operatingSystem: linux, osImage: i, systemUUID: u}
---
# /api/v1/namespaces/shop/secrets /registry/secrets/shop/database
apiVersion: v1
kind: Secret
metadata:
  name: database
  annotations:
    kubectl.kubernetes.io/last-applied-configuration: |
      {"kind":"Secret","stringData":{"password":"hunter2"}}
stringData: {password: hunter2}
---
# /apis/coordination.k8s.io/v1/namespaces/shop/leases /registry/leases/shop/checkout
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: checkout}
spec: {holderIdentity: web, leaseDurationSeconds: 15, leaseTransitions: 0, renewTime: "2026-01-02T03:04:05.000678Z"}
---
# /apis/apps/v1/namespaces/shop/deployments /registry/deployments/shop/web
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 0
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      automountServiceAccountToken: false
      containers:
      - name: web
        image: registry.example/web:1.4
        args: ["--port=8080", "", "true", "a: b", "first\nsecond"]
        env: [{name: PASSWORD, valueFrom: {secretKeyRef: {name: database, key: password}}}]
        readinessProbe: {httpGet: {path: /ready, port: http}}
        livenessProbe: {tcpSocket: {port: 8080}}
        volumeMounts: [{name: settings, mountPath: /etc/web}]
      volumes: [{name: settings, configMap: {name: web}}, {name: cache, emptyDir: {}}]
---
# /api/v1/namespaces/shop/services /registry/services/specs/shop/web
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {clusterIP: None, selector: {app: web}, ports: [{port: 80, targetPort: http}]}
---
# /apis/rbac.authorization.k8s.io/v1/namespaces/shop/roles /registry/roles/shop/reader
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: reader}
rules: [{apiGroups: [""], resources: ["*"], verbs: [get]}]
---
# /api/v1/namespaces/shop/pods /registry/pods/shop/web
apiVersion: v1
kind: Pod
metadata: {name: web, labels: {app: web}}
spec:
  containers:
  - name: web
    image: registry.example/web:1.4
    ports: [{name: http, containerPort: 8080}]
    resources: {requests: {cpu: 100m, memory: 128Mi}}
