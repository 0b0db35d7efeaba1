apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
  labels: { app: {{ .Release.Name }} }
spec:
  # Members find each other by name before they are ready.
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app: {{ .Release.Name }} }
  ports:
    - { name: client, port: 2379 }
    - { name: peer, port: 2380 }
    - { name: metrics, port: 2381 }
    {{- range .Values.extraPorts }}
    - name: {{ required "Each entry of extraPorts needs a name" .name | quote }}
      port: {{ required "Each entry of extraPorts needs a containerPort" .containerPort }}
      protocol: {{ .protocol | default "TCP" }}
    {{- end }}
