# The settings that kubeadm needs in the lab. Append this file to a ClusterConfiguration.
kubernetesVersion: v1.34.3
imageRepository: localhost/k8s
proxy: { disabled: true }
---
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
cgroupDriver: cgroupfs
protectKernelDefaults: true
failSwapOn: false
oomScoreAdj: 0
# The disk belongs to the host, and a deleted image cannot be pulled again.
imageGCHighThresholdPercent: 100
evictionHard: { memory.available: "0%", nodefs.available: "0%", imagefs.available: "0%" }
