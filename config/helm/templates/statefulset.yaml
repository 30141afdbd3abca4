{{- include "quorate.check" . }}
{{- /* The checksum makes an upgrade that changes the settings replace the pod. */}}
{{- $checksum := include (print .Template.BasePath "/configmap.yaml") . | sha256sum }}
{{- $annotations := dict "checksum/config" $checksum "kubectl.kubernetes.io/default-container" "node" -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "quorate.labels" . | nindent 4 }}
spec:
  # Never more: two pods with the same consensus key would sign conflicting votes.
  replicas: 1
  serviceName: {{ .Release.Name }}
  # With the default policy, an upgrade would not replace a pod that is not ready, such as one with a wrong setting.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {{- include "quorate.selector" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "quorate.merged" (list (include "quorate.labels" . | fromYaml) .Values.podLabels "podLabels") | nindent 8 }}
      annotations: {{- include "quorate.merged" (list $annotations .Values.podAnnotations "podAnnotations") | nindent 8 }}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext: {{- toYaml .Values.podSecurityContext | nindent 8 }}
      {{- range $field := list "imagePullSecrets" "serviceAccountName" "priorityClassName" "nodeSelector" "tolerations" "affinity" "topologySpreadConstraints" }}
      {{- with get $.Values $field }}
      {{ $field }}: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- end }}
      initContainers:
        - name: copy-keys
          {{- include "quorate.container" . | nindent 10 }}
          command: [sh, /etc/quorate/copy-keys.sh, /etc/quorate-keys, /var/lib/quorate/keystore]
          volumeMounts:
            - {name: data, mountPath: /var/lib/quorate}
            - {name: config, mountPath: /etc/quorate, readOnly: true}
            - {name: keys, mountPath: /etc/quorate-keys, readOnly: true}
        {{- if .Values.settings.validator }}
        - name: confirm-volume
          {{- include "quorate.container" . | nindent 10 }}
          command: [sh, /etc/quorate/confirm-volume.sh, /var/lib/quorate, {{ include "quorate.confirmation" . | quote }}]
          volumeMounts:
            - {name: data, mountPath: /var/lib/quorate}
            - {name: config, mountPath: /etc/quorate, readOnly: true}
        {{- end }}
      containers:
        - name: node
          {{- include "quorate.container" . | nindent 10 }}
          args: [--config, /etc/quorate/node.toml]
          {{- with .Values.extraEnv }}
          env: {{- toYaml . | nindent 12 }}
          {{- end }}
          ports:
            - {name: peers, containerPort: 30333}
            - {name: rpc, containerPort: 9944}
            - {name: metrics, containerPort: 9615}
          # The RPC port opens only when the node has started, which may include fetching a snapshot.
          startupProbe:
            {{- include "quorate.probe" "/live" | nindent 12 }}
            periodSeconds: 5
            failureThreshold: {{ div .Values.startupSeconds 5 | max 1 }}
          # Two minutes, because a node that was left behind closes the port while it changes to a snapshot.
          livenessProbe:
            {{- include "quorate.probe" "/live" | nindent 12 }}
            periodSeconds: 10
            failureThreshold: 12
          readinessProbe:
            {{- include "quorate.probe" "/ready" | nindent 12 }}
            periodSeconds: 5
            failureThreshold: 2
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - {name: data, mountPath: /var/lib/quorate}
            - {name: config, mountPath: /etc/quorate, readOnly: true}
            - {name: keys, mountPath: /etc/quorate-keys, readOnly: true}
            - {name: tmp, mountPath: /tmp}
            {{- if .Values.rpc.tlsSecret }}
            - {name: tls, mountPath: /etc/quorate-tls, readOnly: true}
            {{- end }}
            {{- with .Values.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      volumes:
        - name: config
          configMap:
            name: {{ .Release.Name }}
        - name: keys
          secret:
            secretName: {{ required "set keysSecret to the name of the Secret with the keys" .Values.keysSecret | quote }}
            defaultMode: 288 # 0440
        - name: tmp
          emptyDir: {}
        {{- with .Values.rpc.tlsSecret }}
        - name: tls
          secret:
            secretName: {{ quote . }}
            defaultMode: 288 # 0440
        {{- end }}
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [{{ .Values.persistence.accessMode }}]
        {{- with .Values.persistence.storageClass }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.persistence.size }}
