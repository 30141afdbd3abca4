{{- $labels := include "quorate.merged" (list (include "quorate.labels" . | fromYaml) .Values.monitoring.labels "monitoring.labels") | fromYaml }}
{{- if .Values.monitoring.podMonitor }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ .Release.Name }}
  labels: {{- toYaml $labels | nindent 4 }}
spec:
  selector:
    matchLabels: {{- include "quorate.selector" . | nindent 6 }}
  podMetricsEndpoints:
    - port: metrics
      # The alert NoFinality needs several samples in 30 s.
      interval: 5s
      relabelings:
        # The rules and the dashboard select this job, and name a node by its instance, which must outlast the pod's address.
        - {action: replace, targetLabel: job, replacement: quorate}
        - {action: replace, targetLabel: instance, replacement: "{{ .Release.Namespace }}/{{ .Release.Name }}"}
{{- end }}
{{- if .Values.monitoring.rules }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ .Release.Name }}
  labels: {{- toYaml $labels | nindent 4 }}
spec: {{- .Files.Get "files/alerts.yml" | trim | nindent 2 }}
{{- end }}
