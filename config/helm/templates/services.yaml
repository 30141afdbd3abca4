apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "quorate.labels" . | nindent 4 }}
spec:
  clusterIP: None
  # A node becomes ready only when it has found a quorum, so its peers must be able to find it before that.
  publishNotReadyAddresses: true
  selector: {{- include "quorate.selector" . | nindent 4 }}
  ports:
    - {name: peers, port: 30333, targetPort: peers}
{{- if .Values.peers.serviceType }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-peers
  labels: {{- include "quorate.labels" . | nindent 4 }}
  annotations: {{- toYaml .Values.peers.annotations | nindent 4 }}
spec:
  type: {{ .Values.peers.serviceType }}
  # Keeps the addresses of peers, by which the node limits connections.
  externalTrafficPolicy: Local
  {{- with .Values.peers.loadBalancerSourceRanges }}
  loadBalancerSourceRanges: {{- toYaml . | nindent 4 }}
  {{- end }}
  publishNotReadyAddresses: true
  selector: {{- include "quorate.selector" . | nindent 4 }}
  ports:
    - name: peers
      port: 30333
      targetPort: peers
      {{- with .Values.peers.nodePort }}
      nodePort: {{ . }}
      {{- end }}
{{- end }}
{{- if include "quorate.servesRpc" . }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-rpc
  labels: {{- include "quorate.labels" . | nindent 4 }}
spec:
  selector: {{- include "quorate.selector" . | nindent 4 }}
  ports:
    - {name: rpc, port: 9944, targetPort: rpc}
{{- end }}
