# A member whose volume is new or damaged rejoins the cluster automatically, if the other members have a quorum.
# For example, to replace the volume of {{ .Release.Name }}-1:
#   kubectl delete pvc data-{{ .Release.Name }}-1 --wait=false
#   kubectl delete pod {{ .Release.Name }}-1
# To scale up with authentication enabled, the user {{ .Release.Name }} (the common name of the certificate) must exist
# and be allowed to change the membership:
#   quoinctl user add {{ .Release.Name }} --no-password
#   quoinctl user grant-role {{ .Release.Name }} root
{{- include "quoin.checkUpgrade" . }}
{{- include "quoin.checkVariables" . }}
{{- $directory := .Values.storage.directory | default "data" }}
{{- $postgres := .Values.postgres | default dict }}
{{- if and $postgres.urlRequired (not $postgres.url) }}
{{- fail "This distribution keeps its log in PostgreSQL. Set postgres.url and postgres.table" }}
{{- end }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}
spec:
  serviceName: {{ .Release.Name }}
  replicas: {{ if .Values.stopped }}0{{ else }}{{ .Values.replicas }}{{ end }}
  # Start all pods in parallel, because no member is ready until a majority is running.
  podManagementPolicy: Parallel
  selector:
    matchLabels: { app: {{ .Release.Name }} }
  template:
    metadata:
      labels: { app: {{ .Release.Name }} }
      annotations: { kubectl.kubernetes.io/default-container: quoin }
    spec:
      {{- with .Values.serviceAccountName }}
      serviceAccountName: {{ . }}
      {{- end }}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: { app: {{ .Release.Name }} }
      securityContext:
        {{- with .Values.podSecurityContext }}
        {{- toYaml . | nindent 8 }}
        {{- else }}
        runAsNonRoot: true
        runAsUser: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
        {{- end }}
      initContainers:
        # After scaling up, adds this pod to the running cluster. Does nothing if the pod is a member or has data.
        - name: add-member
          image: {{ .Values.image }}
          env:
            {{- include "quoin.variables" . | nindent 12 }}
          command:
            - sh
            - -c
            - |
              url=https://$(POD_NAME).{{ .Release.Name }}:2380
              long_timeouts="--dial-timeout=1m --command-timeout=1m" flags=
              while [ ! -d /var/lib/quoin/{{ $directory }}/member ]; do
                case `quoinctl $flags member list --consistency=s 2>&1` in
                  *" $url,"*) break ;;
                  *", started, "*) quoinctl $long_timeouts member add $(POD_NAME) --peer-urls=$url && break ;;
                  *"accepts connections"*) echo "the cluster does not respond; retrying" >&2; flags=$long_timeouts ;;
                  *) break ;;
                esac
                sleep 1
              done
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
          resources:
            {{- toYaml .Values.resources | nindent 12 }}
          volumeMounts:
            - { name: data, mountPath: /var/lib/quoin, readOnly: true }
            - { name: tls, mountPath: /etc/quoin/tls, readOnly: true }
        {{- if ne $directory "data" }}
        # Keeps a rollback of the release from serving the data that a restore has replaced. No version of Quoin starts
        # on a directory whose identity file has this name. A newer directory may belong to the next restore.
        - name: supersede
          image: {{ .Values.image }}
          command:
            - sh
            - -ec
            - |
              own=/var/lib/quoin/{{ $directory }}/member/identity
              for other in /var/lib/quoin/*/member/identity; do
                if [ -e $own ] && [ -e "$other" ] && [ "$other" -ot $own ]; then
                  mv -v "$other" "$other.superseded"
                  sync "${other%/*}"
                fi
              done
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
          resources:
            {{- toYaml .Values.resources | nindent 12 }}
          volumeMounts:
            - { name: data, mountPath: /var/lib/quoin }
        {{- end }}
      containers:
        - name: quoin
          image: {{ .Values.image }}
          env:
            {{- include "quoin.variables" . | nindent 12 }}
            {{- if not (contains "-shutdown-delay" (join " " .Values.flags)) }}
            # A stopping member serves until the service no longer uses it. Earlier images ignore this variable.
            - name: ETCD_SHUTDOWN_DELAY
              value: {{ ternary "5s" (toString .Values.shutdownDelay) (kindIs "invalid" .Values.shutdownDelay) | quote }}
            {{- end }}
            {{- $backup := .Values.backup | default dict }}
            {{- if include "quoin.hasBackup" . }}
            # Variables instead of flags, so that "quoinutl backup" and "quoinctl revert" also see them.
            {{- include "quoin.backupVariables" . | trim | nindent 12 }}
            {{- end }}
            {{- with .Values.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          {{- with $backup.credentialsSecret }}
          envFrom:
            - secretRef: { name: {{ . }} }
          {{- end }}
          command:
            {{- include "quoin.command" . | nindent 12 }}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
          ports:
            - { name: client, containerPort: 2379 }
            - { name: peer, containerPort: 2380 }
            - { name: metrics, containerPort: 2381 }
            {{- with .Values.extraPorts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          resources:
            {{- toYaml .Values.resources | nindent 12 }}
          # The member reads its memory limit only at startup.
          resizePolicy:
            - { resourceName: memory, restartPolicy: RestartContainer }
          # A member does not listen while it waits for a repair or for other founders, and a restart would only delay it.
          startupProbe:
            httpGet: { path: /livez, port: metrics }
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: {{ div (int (.Values.startupTimeoutSeconds | default 604800)) 2 | max 1 }}
          livenessProbe:
            httpGet: { path: /livez, port: metrics }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: { path: /readyz, port: metrics }
            periodSeconds: 5
            timeoutSeconds: 5
          volumeMounts:
            - { name: data, mountPath: /var/lib/quoin }
            - { name: tls, mountPath: /etc/quoin/tls, readOnly: true }
            {{- if $backup.keySecret }}
            - { name: backup-keys, mountPath: /etc/quoin/backup, readOnly: true }
            {{- end }}
            {{- if $postgres.passwordSecret }}
            - { name: postgres, mountPath: /etc/quoin/postgres, readOnly: true }
            {{- end }}
            {{- if $postgres.caSecret }}
            - { name: postgres-ca, mountPath: /etc/quoin/postgres-ca, readOnly: true }
            {{- end }}
            {{- with .Values.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      volumes:
        {{- with $postgres.passwordSecret }}
        - name: postgres
          secret: { secretName: {{ . }}, items: [{ key: password, path: password }] }
        {{- end }}
        {{- with $postgres.caSecret }}
        - name: postgres-ca
          secret: { secretName: {{ . }}, items: [{ key: ca.crt, path: ca.crt }] }
        {{- end }}
        {{- with $backup.keySecret }}
        - name: backup-keys
          secret: { secretName: {{ . }} }
        {{- end }}
        - name: tls
          secret: { secretName: {{ .Release.Name }}-tls }
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.storage.className }}
        storageClassName: {{ . }}
        {{- end }}
        resources:
          requests: { storage: {{ .Values.storage.size }} }
