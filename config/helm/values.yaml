# The settings of the chart: see docs/operate/kubernetes.md. Helm refuses a value that is not listed here.

# Required. The image that you have built and pushed, such as registry.example.org/quorate:0.8.0.
image: ""
imagePullPolicy: IfNotPresent
imagePullSecrets: []

# Required. The content of the genesis file: --set-file genesis=genesis.json
genesis: ""

# Required. The name of an existing Secret with the entry passphrase, and with the encrypted keys node.json,
# operator.json, consensus.json and, for private logs, reader.json.
# A validator with a signer needs no consensus.json.
keysSecret: ""

# The node's settings, with the names that they have in node.toml. The chart itself sets the paths and the ports.
settings:
  validator: true
  # name: org-a
  # owner: [OWNER_KEY]
  # bootnodes: [/dns4/node.org-b.example/tcp/30333/p2p/PEER_ID]
  # public-addr: [/dns4/node.org-a.example/tcp/30333]

# The volume with the base path. Kubernetes does not let an upgrade change these values.
persistence:
  size: 50Gi
  # Empty for the cluster's default class.
  storageClass: ""
  # Prefer ReadWriteOncePod if your storage driver supports it.
  accessMode: ReadWriteOnce

# The node takes three quarters of the memory limit, up to 2 GB, unless settings.memory says otherwise.
resources:
  requests:
    cpu: "1"
    memory: 2Gi
  limits:
    memory: 2Gi

# A Service for peers outside the cluster. Peers inside the cluster do not need it.
peers:
  # LoadBalancer or NodePort. Empty for no such Service.
  serviceType: ""
  annotations: {}
  # The port on the cluster's machines. With 0, Kubernetes chooses one.
  nodePort: 0
  # For a LoadBalancer: the networks from which peers may connect. Empty for all.
  loadBalancerSourceRanges: []

# The RPC port is open only inside the pod, unless you set one of these. The chart then adds a Service for it.
rpc:
  # The name of an existing Secret of the type kubernetes.io/tls.
  tlsSecret: ""
  # Declares that a proxy or a service mesh provides TLS.
  behindProxy: false

# How long a start may take before Kubernetes restarts the container. Fetching a snapshot does not count.
startupSeconds: 1800

# Both need the Prometheus Operator.
monitoring:
  podMonitor: false
  rules: false
  # The labels by which your Prometheus selects the two objects.
  labels: {}

# On OpenShift, set the three ids to null, so that the cluster chooses them.
podSecurityContext:
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  # Otherwise Kubernetes would change the mode of every file on the volume at each start.
  fsGroupChangePolicy: OnRootMismatch
  runAsNonRoot: true
  seccompProfile:
    type: RuntimeDefault

# More volumes for the node's container, such as one with the jars of the chain's modules.
extraVolumes: []
extraVolumeMounts: []

# More environment variables for the node's container. The node's settings belong under settings.
extraEnv: []

podAnnotations: {}
podLabels: {}
serviceAccountName: ""
priorityClassName: ""
nodeSelector: {}
tolerations: []
affinity: {}
topologySpreadConstraints: []
