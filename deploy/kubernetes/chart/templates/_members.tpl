{{/* The members and their peer URLs, in the format of --initial-cluster. */}}
{{- define "quoin.cluster" -}}
{{- range $i := until (int .Values.replicas) }}{{ if $i }},{{ end }}{{ $.Release.Name }}-{{ $i }}=https://{{ $.Release.Name }}-{{ $i }}.{{ $.Release.Name }}:2380{{ end }}
{{- end }}

{{/* The client URLs of the members. */}}
{{- define "quoin.endpoints" -}}
{{- range $i := until (int .Values.replicas) }}{{ if $i }},{{ end }}https://{{ $.Release.Name }}-{{ $i }}.{{ $.Release.Name }}:2379{{ end }}
{{- end }}
