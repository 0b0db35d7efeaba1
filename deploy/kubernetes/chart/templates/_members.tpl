{{/* The members and their peer URLs, in the format of --initial-cluster. */}}
{{- define "quoin.cluster" -}}
{{- range $i := until (int .Values.replicas) }}{{ if $i }},{{ end }}{{ $.Release.Name }}-{{ $i }}=https://{{ $.Release.Name }}-{{ $i }}.{{ $.Release.Name }}:2380{{ end }}
{{- end }}

{{/* The client URLs of the members. */}}
{{- define "quoin.endpoints" -}}
{{- range $i := until (int .Values.replicas) }}{{ if $i }},{{ end }}https://{{ $.Release.Name }}-{{ $i }}.{{ $.Release.Name }}:2379{{ end }}
{{- end }}

{{/* The environment variables of all containers. */}}
{{- define "quoin.variables" -}}
- name: POD_NAME
  valueFrom: { fieldRef: { fieldPath: metadata.name } }
# For quoinctl, also in "kubectl exec".
- name: ETCDCTL_ENDPOINTS
  value: {{ include "quoin.endpoints" . }}
- name: ETCDCTL_CACERT
  value: /etc/quoin/tls/ca.crt
- name: ETCDCTL_CERT
  value: /etc/quoin/tls/tls.crt
- name: ETCDCTL_KEY
  value: /etc/quoin/tls/tls.key
{{- end }}
