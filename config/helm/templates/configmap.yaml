apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "quorate.labels" . | nindent 4 }}
data:
  node.toml: | {{- include "quorate.settings" . | trim | nindent 4 }}
  genesis.json: {{ required "give the genesis file with --set-file genesis=genesis.json" .Values.genesis | toJson }}
  copy-keys.sh: | {{- .Files.Get "files/copy-keys.sh" | trim | nindent 4 }}
  confirm-volume.sh: | {{- .Files.Get "files/confirm-volume.sh" | trim | nindent 4 }}
