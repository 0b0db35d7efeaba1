"""Builds the Kubernetes objects that suites/record-objects sends to the API server."""
import json
import random
import time
import zlib

# The order of both lists is that of the enums in RecordedBytes.java.
SCOPES = ["namespace", "deployment", "node", "instance", "write"]
ALPHABETS = ["hex", "digits", "lower", "upper", "name", "suffix", "seconds", "nanos"]
CHARACTERS = {
    "hex": "0123456789abcdef",
    "digits": "0123456789",
    "lower": "abcdefghijklmnopqrstuvwxyz",
    "upper": "ABCDEFGHIJKLMNOPQRSTUVWXYZ",
    "name": "bcdfghjklmnpqrstvwxz2456789",
}
NAMESPACE = "team-qzkfmwbx"
MICROS = 654321
PRIORITY_CLASSES = ["best-effort-batch", "standard-service", "business-critical"]
WORDS = """account address admin alert analytics archive asset auction audit avatar balance banner basket batch beacon
    billing booking bridge broker budget bundle cache calendar campaign carrier catalog channel chat checkout claim
    comment compliance connector consent content contract coupon courier crawler credit currency customer dashboard
    delivery device digest discount dispatch document driver editor email engine estimate export feature feed fleet
    forecast fraud gateway geo graph history identity image import index ingest inventory invoice journal kiosk ledger
    license listing locale loyalty market media member merchant message model notify offer onboarding order partner
    payment payout planner policy portal pricing profile quote ranking receipt refund render report resolver review
    reward risk roster router schedule scoring search session settlement shipping signup social stock stream survey
    tax tenant ticket tracking trade transcode translate upload vault vendor video voucher wallet warehouse""".split()
SYSTEMS = """postgres mysql redis kafka rabbitmq elastic s3 dynamo spanner cassandra memcached smtp oauth ldap grpc http
    otel sentry statsd nats pubsub sqs clickhouse mongo consul temporal stripe twilio""".split()
SETTINGS = """url host port timeout_ms max_connections pool_size retries enabled topic group_id region bucket user
    password api_key tls_mode batch_size ttl_seconds endpoint log_level sample_rate queue schema prefix""".split()
REGISTRIES = ["registry.example.com", "europe-docker.pkg.example/prod", "417293860154.ecr.us-east-1.example.com"]
# Injected sidecars are equal in all pods that have them: name, image, port, arguments and environment variables.
SIDECARS = [
    ("mesh-proxy", "docker.io/istio/proxyv2:1.24.2", 15090,
     "proxy sidecar --domain $(POD_NAMESPACE).svc.cluster.local --proxyLogLevel=warning --log_output_level=info",
     "PILOT_CERT_PROVIDER=istiod CA_ADDR=istiod.istio-system.svc:15012 ISTIO_META_CLUSTER_ID=Kubernetes "
     "ISTIO_META_INTERCEPTION_MODE=REDIRECT ISTIO_META_MESH_ID=cluster.local TRUST_DOMAIN=cluster.local"),
    ("log-shipper", "cr.fluentbit.io/fluent/fluent-bit:3.2.4", 2020, "--workdir=/fluent-bit/etc --config=fluent.conf",
     "FLUSH_INTERVAL=5 OUTPUT_HOST=loki-gateway.logging.svc BUFFER_LIMIT=16MB"),
    ("secrets-agent", "docker.io/hashicorp/vault:1.18.3", 8200, "agent -config=/home/vault/config.json",
     "VAULT_ADDR=https://vault.security.svc:8200 VAULT_LOG_FORMAT=json VAULT_SKIP_VERIFY=false"),
    ("sql-proxy", "gcr.io/cloud-sql-connectors/cloud-sql-proxy:2.14.2", 9801,
     "--private-ip --structured-logs --health-check --max-sigterm-delay=30s prod:europe-west4:main", ""),
    ("otel-agent", "docker.io/otel/opentelemetry-collector-contrib:0.116.1", 4317, "--config=/conf/collector.yaml",
     "GOMEMLIMIT=160MiB OTEL_EXPORTER_OTLP_ENDPOINT=https://otel-gateway.observability.svc:4317"),
    ("auth-proxy", "quay.io/oauth2-proxy/oauth2-proxy:v7.7.1", 4180,
     "--provider=oidc --upstream=http://127.0.0.1:8080 --email-domain=example.com --skip-provider-button",
     "OAUTH2_PROXY_COOKIE_SECURE=true OAUTH2_PROXY_OIDC_ISSUER_URL=https://login.example.com"),
    ("config-reloader", "quay.io/prometheus-operator/prometheus-config-reloader:v0.79.2", 9533,
     "--watched-dir=/etc/config --reload-url=http://127.0.0.1:9090/-/reload", ""),
    ("nginx", "docker.io/library/nginx:1.27.3-alpine", 8443, "", "NGINX_ENTRYPOINT_QUIET_LOGS=1"),
]


def now(micros=False):
    return time.strftime("%Y-%m-%dT%H:%M:%S", time.gmtime()) + (f".{MICROS}Z" if micros else "Z")


def digest(text):
    return random.Random(text).randbytes(32).hex()


class Template:
    """Remembers the texts that differ between instances, so that the recorder can find them in the stored bytes."""

    def __init__(self, seed):
        self.random = random.Random(seed)
        self.fields = []
        self.node = "gke-prod-pool-" + self.text("node", "hex", 8, "pool") + "-" + self.text("node", "name", 6, "node")
        self.host_ip = self.mark("node", "digits", "142.187.213", "host-ip", "10.")
        self.mark("namespace", "lower", NAMESPACE.removeprefix("team-"), "namespace", "team-")

    def mark(self, scope, alphabet, text, name=None, prefix=""):
        """Registers a field, and returns it with its prefix. Fields with one name get equal texts in all templates."""
        field = zlib.crc32((name or text).encode()) >> 1
        self.fields.append((prefix.encode(), text.encode(), scope, alphabet, field))
        return prefix + text

    def text(self, scope, alphabet, length, name=None):
        return self.mark(scope, alphabet, "".join(self.random.choices(CHARACTERS[alphabet], k=length)), name)

    def uid(self, scope):
        text = self.random.randbytes(16).hex()
        return self.mark(scope, "hex", "-".join([text[:8], text[8:12], text[12:16], text[16:20], text[20:]]))

    def pick(self, *choices):
        return self.random.choice(choices)

    def words(self, count, separator="-"):
        return separator.join(self.random.sample(WORDS, count))


class Pod(Template):
    """A pod of a Deployment. It starts with one container, and grow() adds random features."""

    def __init__(self, seed):
        super().__init__(seed)
        self.app = self.pick(*WORDS) + "-" + self.own()
        self.ip = self.mark("instance", "digits", "201.164.139", prefix="10.")
        self.name = self.uid_of_pod = None
        self.container_ids = {}
        self.sidecars = self.random.sample(SIDECARS, len(SIDECARS))
        template_hash = self.text("deployment", "name", 10)
        version = f"{self.pick(0, 1, 2, 7)}.{self.random.randrange(90)}.{self.random.randrange(20)}"
        image = f"{self.pick(*REGISTRIES)}/{self.words(1)}/{self.app}:{version}-{self.text('deployment', 'hex', 8)}"
        self.main = self.container(self.pick("app", "server", "worker", self.app), image, self.pick(8080, 3000, 9000))
        labels = {self.pick("app", "app.kubernetes.io/name"): self.app, "pod-template-hash": template_hash}
        self.selector = {"matchLabels": dict(labels)}
        labels.update(self.random.sample([
            ("app.kubernetes.io/instance", self.app + "-prod"), ("app.kubernetes.io/version", version),
            ("app.kubernetes.io/managed-by", "Helm"), ("app.kubernetes.io/part-of", self.words(2)),
            ("helm.sh/chart", f"{self.app}-{version}"), ("team", self.own()), ("tier", self.pick("backend", "edge")),
            ("cost-center", self.text("deployment", "digits", 7))], self.random.randint(2, 7)))
        self.metadata = {
            "generateName": f"{self.app}-{template_hash}-", "labels": labels, "annotations": {},
            "ownerReferences": [{
                "apiVersion": "apps/v1", "kind": "ReplicaSet", "name": f"{self.app}-{template_hash}",
                "uid": self.uid("deployment"), "controller": True, "blockOwnerDeletion": True}]}
        self.spec = {
            "containers": [self.main], "initContainers": [], "volumes": [], "serviceAccountName": self.app,
            "priorityClassName": self.pick(*PRIORITY_CLASSES), "terminationGracePeriodSeconds": self.pick(30, 45, 120)}
        self.object = {"apiVersion": "v1", "kind": "Pod", "metadata": self.metadata, "spec": self.spec}
        features = [self.add_env, self.add_volume, self.add_annotation, self.add_arguments, self.add_probe,
                    self.add_placement, self.add_security, self.add_sidecar, self.add_init_container]
        weights = [weight * self.random.uniform(0.2, 2) for weight in (9, 3, 3, 1, 3, 2, 1, 1.2, 0.5)]
        self.grow = lambda: self.random.choices(features, weights)[0]()

    def own(self):
        """Returns a word that differs between the Deployments of this template."""
        return self.text("deployment", "lower", self.random.randint(6, 11))

    def container(self, name, image, port=None):
        memory = f"{self.pick(64, 128, 200, 256, 512, 768, 1500, 4096)}Mi"
        requests = {"cpu": f"{self.pick(10, 50, 100, 250, 500, 1500)}m", "memory": memory}
        return {
            "name": name, "image": image, "env": [], "args": [], "volumeMounts": [],
            "ports": [{"name": f"http-{port}", "containerPort": port}] if port else [],
            "resources": {"requests": requests, "limits": self.pick(requests, {"memory": memory})}}

    def add_env(self, container=None):
        system, setting = self.pick(*SYSTEMS), self.pick(*SETTINGS)
        owner = self.pick(self.words(1), self.words(2, "_"), self.text("deployment", "upper", 7))
        name = f"{owner}_{system}_{setting}".upper()
        source = self.pick(
            {"value": f"{system}://{self.own()}.{self.words(2)}.svc.cluster.local:{self.random.randrange(1024, 9999)}"},
            {"value": f"https://{self.words(1)}.{self.own()}.example.com/v{self.pick(1, 2, 3)}/{self.words(2, '/')}"},
            {"value": self.pick("true", "false", "info", "require", str(self.random.randrange(30000)))},
            {"value": self.pick(self.uid("deployment"), self.words(4, ",") + "," + self.own())},
            {"valueFrom": {"secretKeyRef": {"name": f"{self.app}-{system}", "key": setting}}},
            {"valueFrom": {"configMapKeyRef": {"name": f"{self.own()}-config", "key": f"{system}.{setting}"}}},
            {"valueFrom": {"fieldRef": {"fieldPath": self.pick("metadata.name", "status.podIP", "spec.nodeName")}}})
        env = (container or self.main)["env"]
        if all(variable["name"] != name for variable in env):
            env.append({"name": name, **source})

    def add_volume(self, container=None):
        name = self.words(1) + "-" + self.own()
        source = self.pick(
            {"configMap": {"name": f"{self.app}-{self.text('deployment', 'name', 10)}"}},
            {"secret": {"secretName": name + "-tls", "items": [{"key": "tls.crt", "path": self.words(1) + ".pem"}]}},
            {"emptyDir": self.pick({}, {"medium": "Memory", "sizeLimit": "64Mi"})},
            {"persistentVolumeClaim": {"claimName": name + "-data"}},
            {"hostPath": {"path": "/var/run/" + self.pick(*SYSTEMS), "type": "DirectoryOrCreate"}},
            {"downwardAPI": {"items": [{"path": "labels", "fieldRef": {"fieldPath": "metadata.labels"}}]}},
            {"projected": {"sources": [{"serviceAccountToken": {
                "audience": self.words(1) + ".example.com", "expirationSeconds": 43200, "path": "token"}}]}},
            {"csi": {"driver": "secrets-store.csi.k8s.io", "readOnly": True,
                     "volumeAttributes": {"secretProviderClass": name}}})
        self.spec["volumes"].append({"name": name, **source})
        (container or self.main)["volumeMounts"].append({
            "name": name, "mountPath": self.pick("/etc/", "/var/lib/", "/mnt/", "/run/secrets/") + name,
            "readOnly": self.pick(True, False)})

    def add_annotation(self):
        check = {self.pick(*SYSTEMS): {"instances": [{"host": "%%host%%", "tags": [self.own(), self.words(2, ":")]}]}}
        self.metadata["annotations"].update(self.pick(
            {"checksum/" + self.words(1): self.text("deployment", "hex", 64)},
            {"prometheus.io/scrape": "true", "prometheus.io/port": str(self.random.randrange(9000, 9999))},
            {f"ad.datadoghq.com/{self.words(1)}.checks": json.dumps(check)},
            {"ci.example.com/commit": self.text("deployment", "hex", 40),
             "ci.example.com/pipeline": f"https://git.example.com/{self.app}/-/{self.text('deployment', 'digits', 9)}"},
            {f"{self.words(1)}.example.com/{self.words(2)}": f"{self.own()}@example.com"},
            {"vault.hashicorp.com/agent-inject-secret-" + self.words(1): f"kv/data/{self.app}/{self.own()}"},
            {"cluster-autoscaler.kubernetes.io/safe-to-evict": self.pick("true", "false")}))

    def add_arguments(self):
        for _ in range(self.random.randint(2, 6)):
            value = self.pick(self.own(), self.words(2), f"{self.random.randrange(600)}s")
            self.main["args"].append(f"{self.pick('--', '-D')}{self.words(1)}.{self.pick(*SETTINGS)}={value}")

    def add_probe(self, container=None):
        container = container or self.main
        port = container["ports"][0]["containerPort"]
        container[self.pick("livenessProbe", "readinessProbe", "startupProbe")] = {
            "initialDelaySeconds": self.random.randrange(60), "periodSeconds": self.pick(2, 5, 10, 30), **self.pick(
                {"httpGet": {"path": self.pick("/healthz", "/actuator/health", "/" + self.words(2)), "port": port}},
                {"tcpSocket": {"port": port}}, {"grpc": {"port": port}},
                {"exec": {"command": ["/bin/sh", "-c", f"test -e /tmp/{self.own()}.ready"]}})}

    def add_placement(self):
        zone, host = "topology.kubernetes.io/zone", "kubernetes.io/hostname"
        pools = {"key": "example.com/pool", "operator": "In", "values": self.random.sample(WORDS, 3)}
        self.spec.update(self.pick(
            {"affinity": {"podAntiAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": [
                {"weight": 100, "podAffinityTerm": {"labelSelector": self.selector, "topologyKey": host}}]}}},
            {"affinity": {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {
                "nodeSelectorTerms": [{"matchExpressions": [pools]}]}}}},
            {"topologySpreadConstraints": [{"maxSkew": self.pick(1, 2), "topologyKey": zone,
                                            "whenUnsatisfiable": "ScheduleAnyway", "labelSelector": self.selector}]},
            {"tolerations": [{"key": "dedicated", "value": self.words(1), "effect": "NoSchedule"}]},
            {"nodeSelector": {"kubernetes.io/arch": self.pick("amd64", "arm64"), "workload": self.words(1)}}))

    def add_security(self):
        user = self.pick(1000, 1337, 10001, 65532)
        self.spec["securityContext"] = {"fsGroup": user, "seccompProfile": {"type": "RuntimeDefault"}}
        self.pick(*self.spec["containers"])["securityContext"] = {
            "runAsUser": user, "runAsNonRoot": True, "allowPrivilegeEscalation": False,
            "readOnlyRootFilesystem": self.pick(True, False), "capabilities": {"drop": ["ALL"]}}

    def add_sidecar(self):
        if self.sidecars:
            name, image, port, arguments, env = self.sidecars.pop()
            sidecar = self.container(name, image, port)
            sidecar["args"] = arguments.split()
            sidecar["env"] = [dict(zip(("name", "value"), pair.split("=", 1))) for pair in env.split()]
            self.add_probe(sidecar)
            self.add_volume(sidecar)
            self.spec["containers"].append(sidecar)

    def add_init_container(self):
        image = self.pick(self.main["image"], "docker.io/library/busybox:1.37.0")
        init = self.container(self.pick("migrate-", "wait-for-", "fetch-") + self.own(), image)
        init["command"] = ["sh", "-c", f"until nc -z {self.own()}-{self.pick(*SYSTEMS)} 5432; do sleep 2; done"]
        self.add_env(init)
        self.spec["initContainers"].append(init)

    def created(self, stored):
        """Registers the fields that the API server has generated."""
        self.object = stored
        prefix = self.metadata["generateName"]
        self.name = self.mark("instance", "suffix", stored["metadata"]["name"].removeprefix(prefix), prefix=prefix)
        self.uid_of_pod = self.mark("instance", "hex", stored["metadata"]["uid"])
        self.mark("instance", "name", stored["spec"]["volumes"][-1]["name"][-5:], prefix="kube-api-access-")
        for container in stored["spec"]["containers"] + stored["spec"].get("initContainers", []):
            self.container_ids[container["name"]] = "containerd://" + self.text("instance", "hex", 64)
        self.mark("deployment", "hex", digest(self.main["image"]))

    def network_annotations(self):
        status = [{"name": "k8s-pod-network", "interface": "eth0", "ips": [self.ip], "default": True, "dns": {}}]
        return {"metadata": {"annotations": {
            "cni.projectcalico.org/containerID": self.text("instance", "hex", 64),
            "cni.projectcalico.org/podIP": self.ip + "/32", "cni.projectcalico.org/podIPs": self.ip + "/32",
            "k8s.v1.cni.cncf.io/network-status": json.dumps(status, indent=4)}}}

    def status(self, phase):
        """Returns the kubelet's status patch for the phase Pending, Running or Succeeded."""
        spec = self.object["spec"]
        names = " ".join(container["name"] for container in spec["containers"])
        reason = {"Pending": {"reason": "ContainersNotReady", "message": f"containers with unready status: [{names}]"},
                  "Running": {"reason": None, "message": None}, "Succeeded": {"reason": "PodCompleted"}}[phase]
        conditions = [{"type": kind, "status": str(phase == "Running"), "lastTransitionTime": now(), **reason}
                      for kind in ("Ready", "ContainersReady")]
        conditions.append(
            {"type": "PodReadyToStartContainers", "status": str(phase == "Running"), "lastTransitionTime": now()})
        status = {"phase": phase, "conditions": conditions}
        if phase == "Pending":
            conditions.append({"type": "Initialized", "status": "True", "lastTransitionTime": now()})
            status.update(hostIP=self.host_ip, hostIPs=[{"ip": self.host_ip}], startTime=now())
        if phase == "Running":
            self.started = now()
            status.update(podIP=self.ip, podIPs=[{"ip": self.ip}])
        status["containerStatuses"] = [self.container_status(each, phase) for each in spec["containers"]]
        if phase != "Succeeded" and "initContainers" in spec:
            status["initContainerStatuses"] = [
                self.container_status(each, phase if phase == "Pending" else "Succeeded")
                for each in spec["initContainers"]]
        return {"status": status}

    def container_status(self, container, phase):
        image, container_id = container["image"], self.container_ids[container["name"]]
        status = {
            "name": container["name"], "image": image, "imageID": "", "restartCount": 0, "ready": phase == "Running",
            "started": phase == "Running", "state": {"waiting": {"reason": "ContainerCreating"}},
            "volumeMounts": [{key: mount[key] for key in ("name", "mountPath", "readOnly") if key in mount}
                             for mount in container["volumeMounts"]]}
        if phase != "Pending":
            ended = {"exitCode": 0, "reason": "Completed", "startedAt": self.started, "finishedAt": now(),
                     "containerID": container_id}
            status.update(
                containerID=container_id, imageID=f"{image.rsplit(':', 1)[0]}@sha256:{digest(image)}",
                resources=container["resources"], allocatedResources=container["resources"]["requests"],
                state={"running": {"startedAt": self.started}} if phase == "Running" else {"terminated": ended})
        return status

    def event(self, reason):
        event = {
            "apiVersion": "v1", "kind": "Event", "reason": reason, "type": "Normal",
            "metadata": {"name": f"{self.name}.1894{self.text('instance', 'hex', 12)}"},
            "involvedObject": {"apiVersion": "v1", "kind": "Pod", "namespace": NAMESPACE, "name": self.name,
                               "uid": self.uid_of_pod, "resourceVersion": "18" + self.text("instance", "digits", 7)},
            "message": {
                "Scheduled": f"Successfully assigned {NAMESPACE}/{self.name} to {self.node}",
                "Pulled": f'Successfully pulled image "{self.main["image"]}" in '
                          f'{self.text("instance", "digits", 7)}us. Image size: '
                          f'{self.text("deployment", "digits", 9)} bytes.',
                "Created": "Created container: " + self.main["name"],
                "Started": "Started container " + self.main["name"]}[reason]}
        if reason == "Scheduled":
            return {**event, "eventTime": now(True), "action": "Binding", "reportingComponent": "default-scheduler",
                    "reportingInstance": "default-scheduler-control-plane-1"}
        event["involvedObject"]["fieldPath"] = "spec.containers{" + self.main["name"] + "}"
        return {**event, "source": {"component": "kubelet", "host": self.node}, "count": 1, "firstTimestamp": now(),
                "lastTimestamp": now(), "reportingComponent": "kubelet", "reportingInstance": self.node}


class Node(Template):
    """A node of a cloud provider, and its Lease."""

    CONDITIONS = [
        ("MemoryPressure", "False", "KubeletHasSufficientMemory", "kubelet has sufficient memory available"),
        ("DiskPressure", "False", "KubeletHasNoDiskPressure", "kubelet has no disk pressure"),
        ("PIDPressure", "False", "KubeletHasSufficientPID", "kubelet has sufficient PID available"),
        ("Ready", "True", "KubeletReady", "kubelet is posting ready status")]

    def __init__(self, seed):
        super().__init__(seed)
        self.zone = "europe-west4-" + self.pick("a", "b", "c")
        self.images = [self.image(sidecar[1], digest(sidecar[1])) for sidecar in SIDECARS]
        self.uid_of_node = None
        for _ in range(self.random.randint(22, 36)):
            self.pull()

    def image(self, name, sha):
        size = random.Random(name).randrange(5_000_000, 900_000_000)
        return {"names": [f"{name.rsplit(':', 1)[0]}@sha256:{sha}", name], "sizeBytes": size}

    def pull(self):
        """Adds an image. Half of the images are widely used, and the others differ between the nodes of a template."""
        common = random.Random(self.random.randrange(200))
        name = f"{common.choice(REGISTRIES)}/{'/'.join(common.sample(WORDS, 2))}"
        if self.pick(True, False):
            self.images.append(self.image(f"{name}:v1.{common.randrange(60)}.{common.randrange(9)}", digest(name)))
        else:
            own = f"{name}-{self.text('node', 'lower', 8)}:{self.text('node', 'hex', 8)}"
            self.images.append(self.image(own, self.text("node", "hex", 64)))

    def registration(self):
        cores = self.pick(4, 8, 16, 32)
        capacity = {"cpu": str(cores), "memory": f"{cores * 4109873}Ki", "pods": "110", "hugepages-1Gi": "0",
                    "hugepages-2Mi": "0", "ephemeral-storage": "98831908Ki"}
        labels = {
            "kubernetes.io/hostname": self.node, "kubernetes.io/arch": "amd64", "kubernetes.io/os": "linux",
            "beta.kubernetes.io/arch": "amd64", "beta.kubernetes.io/os": "linux", "example.com/pool": self.words(1),
            "node.kubernetes.io/instance-type": f"n2-standard-{cores}", "topology.kubernetes.io/zone": self.zone,
            "topology.kubernetes.io/region": "europe-west4", "cloud.google.com/gke-boot-disk": "pd-balanced",
            "cloud.google.com/gke-container-runtime": "containerd", "cloud.google.com/machine-family": "n2"}
        annotations = {
            "volumes.kubernetes.io/controller-managed-attach-detach": "true",
            "container.googleapis.com/instance_id": self.text("node", "digits", 19),
            "csi.volume.kubernetes.io/nodeid":
                json.dumps({"pd.csi.storage.gke.io": f"projects/prod/zones/{self.zone}/instances/{self.node}"})}
        return {
            "apiVersion": "v1", "kind": "Node",
            "metadata": {"name": self.node, "labels": labels, "annotations": annotations},
            "spec": {"providerID": f"gce://prod/{self.zone}/{self.node}"},
            "status": {
                "capacity": capacity, "allocatable": {**capacity, "cpu": f"{cores * 1000 - 90}m"},
                "addresses": [{"type": "InternalIP", "address": self.host_ip},
                              {"type": "Hostname", "address": self.node}],
                "daemonEndpoints": {"kubeletEndpoint": {"Port": 10250}},
                "conditions": [{"type": kind, "status": status, "reason": reason, "message": message,
                                "lastHeartbeatTime": now(), "lastTransitionTime": now()}
                               for kind, status, reason, message in self.CONDITIONS],
                "nodeInfo": {
                    "machineID": self.text("node", "hex", 32), "systemUUID": self.uid("node"),
                    "bootID": self.uid("node"), "kernelVersion": "6.6.56+", "osImage": "Container-Optimized OS",
                    "containerRuntimeVersion": "containerd://2.0.4", "kubeletVersion": "v1.34.3",
                    "operatingSystem": "linux", "architecture": "amd64"}}}

    def initialization(self, stored):
        """Returns the controller manager's patch for a registered node."""
        self.uid_of_node = self.mark("node", "hex", stored["metadata"]["uid"], "node-uid")
        cidr = self.mark("node", "digits", "219.176", prefix="10.") + ".0/24"
        return {"metadata": {"annotations": {"node.alpha.kubernetes.io/ttl": "300"}},
                "spec": {"podCIDR": cidr, "podCIDRs": [cidr], "taints": None}}

    def heartbeat(self):
        """Returns a status patch of the kubelet, which has pulled another image."""
        self.pull()
        return {"status": {
            "images": sorted(self.images, key=lambda image: -image["sizeBytes"]),
            "conditions": [{"type": condition[0], "lastHeartbeatTime": now()} for condition in self.CONDITIONS]}}

    def lease(self):
        owner = {"apiVersion": "v1", "kind": "Node", "name": self.node, "uid": self.uid_of_node}
        return {"apiVersion": "coordination.k8s.io/v1", "kind": "Lease",
                "metadata": {"name": self.node, "ownerReferences": [owner]},
                "spec": {"holderIdentity": self.node, "leaseDurationSeconds": 40, "renewTime": now(True)}}
