{{- define "quorate.selector" -}}
app.kubernetes.io/name: quorate
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "quorate.labels" -}}
{{ include "quorate.selector" . }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ .Chart.Name }}-{{ .Chart.Version }}
{{- end }}

{{/* The chart's own labels or annotations, and the user's. Takes a list: the first, the second, and the value's name. */}}
{{- define "quorate.merged" -}}
{{- $all := index . 0 }}
{{- range $name, $value := index . 1 }}
{{- if hasKey $all $name }}
{{- fail (printf "the chart sets %s itself: remove it from %s" $name (index $ 2)) }}
{{- end }}
{{- $_ := set $all $name $value }}
{{- end }}
{{- toYaml $all }}
{{- end }}

{{/* Refuses values that the schema allows, but that would have no effect or would override the chart's settings. */}}
{{- define "quorate.check" -}}
{{- $problems := list }}
{{- range $name := list "annotations" "nodePort" }}
{{- if and (get $.Values.peers $name) (not $.Values.peers.serviceType) }}
{{- $problems = append $problems (printf "peers.%s needs a Service: set peers.serviceType" $name) }}
{{- end }}
{{- end }}
{{- if and .Values.peers.loadBalancerSourceRanges (ne (toString .Values.peers.serviceType) "LoadBalancer") }}
{{- $problems = append $problems "peers.loadBalancerSourceRanges needs a load balancer: set peers.serviceType to LoadBalancer" }}
{{- end }}
{{- if and .Values.monitoring.labels (not (or .Values.monitoring.podMonitor .Values.monitoring.rules)) }}
{{- $problems = append $problems "monitoring.labels needs an object to label: set monitoring.podMonitor or monitoring.rules" }}
{{- end }}
{{- range .Values.extraEnv }}
{{- if and (hasPrefix "QUORATE_" .name) (not (regexMatch "^QUORATE_(JAVA_OPTS|RPC_TOKEN|PROFILE|CLIENT_.*)$" .name)) }}
{{- $problems = append $problems (printf "%s would override the chart's settings: remove it from extraEnv, and use settings" .name) }}
{{- end }}
{{- end }}
{{- if $problems }}
{{- fail (join "; " $problems) }}
{{- end }}
{{- end }}

{{/* The command by which the operator lets a validator start on a new volume. */}}
{{- define "quorate.confirmation" -}}
kubectl exec --namespace {{ .Release.Namespace }} {{ .Release.Name }}-0 -c confirm-volume -- touch /var/lib/quorate/confirmed
{{- end }}

{{/* Not empty if other pods may call the RPC port. */}}
{{- define "quorate.servesRpc" -}}
{{ if or .Values.rpc.tlsSecret .Values.rpc.behindProxy }}true{{ end }}
{{- end }}

{{/* The file node.toml. JSON's strings, lists and numbers are valid TOML, and toToml would write 1000 as 1000.0. */}}
{{- define "quorate.settings" -}}
{{- $own := dict "chain" "genesis.json" "base-path" "/var/lib/quorate" "tmp" false "passphrase-file" "/etc/quorate-keys/passphrase" }}
{{- $own = merge $own (dict "port" 30333 "rpc-port" 9944 "prometheus-port" 9615 "prometheus-external" true) }}
{{- $_ := set $own "rpc-external" (not (empty (include "quorate.servesRpc" .))) }}
{{- $_ = set $own "rpc-behind-proxy" .Values.rpc.behindProxy }}
{{- if .Values.rpc.tlsSecret }}
{{- $_ = set $own "rpc-tls-cert" "/etc/quorate-tls/tls.crt" }}
{{- $_ = set $own "rpc-tls-key" "/etc/quorate-tls/tls.key" }}
{{- end }}
{{- $settings := deepCopy .Values.settings }}
{{- range $name, $value := $own }}
{{- if hasKey $settings $name }}
{{- fail (printf "the chart sets %s itself: remove settings.%s" $name $name) }}
{{- end }}
{{- $_ = set $settings $name $value }}
{{- end }}
{{- if include "quorate.servesRpc" . }}
{{- $service := printf "%s-rpc" .Release.Name }}
{{- $qualified := printf "%s.%s" $service .Release.Namespace }}
{{- $hosts := list $service $qualified (printf "%s.svc" $qualified) (printf "%s.svc.cluster.local" $qualified) }}
{{- $_ = set $settings "rpc-hosts" (concat $hosts (toStrings (get $settings "rpc-hosts" | default list))) }}
{{- end }}
{{- range $name, $value := $settings }}
{{ $name }} = {{ toJson $value }}
{{- end }}
{{- end }}

{{/* A probe of this path. It runs inside the container, because the RPC port may be closed to the kubelet. */}}
{{- define "quorate.probe" -}}
exec:
  command: [curl, --fail, --silent, --show-error, --noproxy, "127.0.0.1", --max-time, "4", "http://127.0.0.1:9944{{ . }}"]
timeoutSeconds: 5
{{- end }}

{{/* What all containers have in common. */}}
{{- define "quorate.container" -}}
image: {{ required "set image to the image that you have built" .Values.image | quote }}
imagePullPolicy: {{ .Values.imagePullPolicy }}
resources: {{- toYaml .Values.resources | nindent 2 }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop: [ALL]
{{- end }}
