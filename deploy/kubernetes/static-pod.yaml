# The static pod that kubeadm writes to /etc/kubernetes/manifests/etcd.yaml, with Quoin's image. For a new cluster, kubeadm's
# ClusterConfiguration names the image, which must be called <registry>/etcd:<tag>:
#   etcd: { local: { imageRepository: <registry>, imageTag: <tag> } }
# See docs/kubernetes.md.
#
# An existing etcd cluster can be migrated online, one control plane node at a time.
# See docs/migration-kubernetes.md.
#
# For etcd 3.5, kubeadm writes --experimental-initial-corrupt-check=true and --experimental-watch-progress-notify-interval=5s
# in place of --feature-gates and --watch-progress-notify-interval. Quoin accepts both forms.
apiVersion: v1
kind: Pod
metadata:
  name: etcd
  namespace: kube-system
  annotations:
    kubeadm.kubernetes.io/etcd.advertise-client-urls: https://10.0.0.1:2379
  labels:
    component: etcd
    tier: control-plane
spec:
  hostNetwork: true
  priority: 2000001000
  priorityClassName: system-node-critical
  securityContext:
    seccompProfile:
      type: RuntimeDefault
  containers:
    - name: etcd
      image: registry.example.com/quoin/etcd:3.7.1-quoin.0.1.0
      imagePullPolicy: IfNotPresent
      command:
        - etcd
        - --advertise-client-urls=https://10.0.0.1:2379
        - --cert-file=/etc/kubernetes/pki/etcd/server.crt
        - --client-cert-auth=true
        - --data-dir=/var/lib/etcd
        - --feature-gates=InitialCorruptCheck=true
        - --initial-advertise-peer-urls=https://10.0.0.1:2380
        - --initial-cluster=cp1=https://10.0.0.1:2380,cp2=https://10.0.0.2:2380,cp3=https://10.0.0.3:2380
        - --key-file=/etc/kubernetes/pki/etcd/server.key
        - --listen-client-urls=https://127.0.0.1:2379,https://10.0.0.1:2379
        - --listen-metrics-urls=http://127.0.0.1:2381
        - --listen-peer-urls=https://10.0.0.1:2380
        - --name=cp1
        - --peer-cert-file=/etc/kubernetes/pki/etcd/peer.crt
        - --peer-client-cert-auth=true
        - --peer-key-file=/etc/kubernetes/pki/etcd/peer.key
        - --peer-trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt
        - --snapshot-count=10000
        - --trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt
        - --watch-progress-notify-interval=5s
      ports:
        - { name: probe-port, containerPort: 2381, hostPort: 2381, protocol: TCP }
      # kubeadm writes these requests. Without a limit, Quoin uses 1/32 of the machine's memory, and at least 1 GiB.
      resources:
        requests:
          cpu: 100m
          memory: 100Mi
      startupProbe:
        httpGet: { host: 127.0.0.1, path: /readyz, port: probe-port, scheme: HTTP }
        initialDelaySeconds: 10
        periodSeconds: 10
        timeoutSeconds: 15
        failureThreshold: 24
      livenessProbe:
        httpGet: { host: 127.0.0.1, path: /livez, port: probe-port, scheme: HTTP }
        initialDelaySeconds: 10
        periodSeconds: 10
        timeoutSeconds: 15
        failureThreshold: 8
      readinessProbe:
        httpGet: { host: 127.0.0.1, path: /readyz, port: probe-port, scheme: HTTP }
        periodSeconds: 1
        timeoutSeconds: 15
        failureThreshold: 3
      volumeMounts:
        - { name: etcd-data, mountPath: /var/lib/etcd }
        - { name: etcd-certs, mountPath: /etc/kubernetes/pki/etcd }
  volumes:
    - name: etcd-data
      hostPath: { path: /var/lib/etcd, type: DirectoryOrCreate }
    - name: etcd-certs
      hostPath: { path: /etc/kubernetes/pki/etcd, type: DirectoryOrCreate }
