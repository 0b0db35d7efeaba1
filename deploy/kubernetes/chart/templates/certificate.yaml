# cert-manager issues and renews the certificate. The members reload it without a restart.
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ .Release.Name }}
spec:
  secretName: {{ .Release.Name }}-tls
  issuerRef: { name: {{ .Values.issuer.name }}, kind: {{ .Values.issuer.kind }} }
  commonName: {{ .Release.Name }}
  usages: [digital signature, key encipherment, server auth, client auth]
  dnsNames:
    - localhost
    {{- range list "" (printf ".%s" .Release.Namespace) (printf ".%s.svc" .Release.Namespace) (printf ".%s.svc.cluster.local" .Release.Namespace) }}
    - {{ $.Release.Name }}{{ . }}
    - "*.{{ $.Release.Name }}{{ . }}"
    {{- end }}
  ipAddresses: [127.0.0.1]
