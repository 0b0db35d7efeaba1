{{/*
Refuses an upgrade that would start members on other data, cost the quorum or stop the backup. "helm template" does not
read the cluster, so it skips these checks.
*/}}
{{- define "quoin.checkUpgrade" -}}
{{- $name := .Release.Name }}
{{- if gt (int .Values.skipChecksInRevision) .Release.Revision }}
  {{- fail "skipChecksInRevision would skip the checks of a later upgrade. Remove it from the values." }}
{{- end }}
{{- $live := lookup "apps/v1" "StatefulSet" .Release.Namespace $name }}
{{- if and $live (ne (int .Values.skipChecksInRevision) .Release.Revision) }}
  {{- $skip := printf "To upgrade anyway, add --set skipChecksInRevision=%d" .Release.Revision }}
  {{- $running := int $live.spec.replicas }}
  {{- $wanted := int .Values.replicas }}

  {{- $directory := .Values.storage.directory | default "data" }}
  {{- $current := "" }}
  {{- /* The StatefulSet has 0 replicas while it is stopped, so count the members in its flags. */}}
  {{- $members := 0 }}
  {{- $hasBackup := false }}
  {{- $hasPostgres := false }}
  {{- $tableFlag := printf "--postgres-table=%s" ((.Values.postgres).table | default "quoin_log") }}
  {{- $liveUrl := "" }}
  {{- $hasTable := false }}
  {{- $sameTable := false }}
  {{- range $container := $live.spec.template.spec.containers }}
    {{- range $container.command }}
      {{- $hasBackup = or $hasBackup (regexMatch "^--?backup-url(=.|$)" .) }}
      {{- $hasPostgres = or $hasPostgres (eq . "--log=postgres") }}
      {{- if hasPrefix "--postgres-url=" . }}
        {{- $liveUrl = . }}
      {{- end }}
      {{- $hasTable = or $hasTable (hasPrefix "--postgres-table=" .) }}
      {{- $sameTable = or $sameTable (eq . $tableFlag) }}
      {{- if and (not $current) (hasPrefix "--data-dir=/var/lib/quoin/" .) }}
        {{- $current = trimPrefix "--data-dir=/var/lib/quoin/" . }}
      {{- else if and (not $members) (hasPrefix "--initial-cluster=" .) }}
        {{- $members = len (splitList "," .) }}
      {{- end }}
    {{- end }}
    {{- range $container.env }}
      {{- $hasBackup = or $hasBackup (and (regexMatch "^(QUOIN|ETCD)_BACKUP_URL$" .name) (or .value .valueFrom)) }}
    {{- end }}
  {{- end }}
  {{- /* A change to the default is what a forgotten --reuse-values looks like, even while the members are stopped. */}}
  {{- if and (ne $directory $current) (or (gt $running 0) (eq $directory "data")) }}
    {{- fail (printf "storage.directory would change from %s to %s. Add --reuse-values, or follow the restore procedure. %s" $current $directory $skip) }}
  {{- end }}

  {{- /* A pod that is not ready may still be a voter, so only the operator knows that its member was removed. */}}
  {{- if and (lt $wanted $members) (ne (int .Values.scaleDownTo) $wanted) }}
    {{- fail (printf "replicas would fall from %d to %d. Add --reuse-values, or remove the surplus members and add --set scaleDownTo=%d" $members $wanted $wanted) }}
  {{- end }}

  {{- if and (gt $wanted $members) (ne (int .Values.scaleDownTo) 0) }}
    {{- fail "scaleDownTo would also confirm a later reduction. Add --set scaleDownTo=0" }}
  {{- end }}

  {{- $wantsPostgres := or (not (empty (.Values.postgres).url)) (has "--log=postgres" (.Values.flags | default list)) }}
  {{- if and (ne $hasPostgres $wantsPostgres) (eq $directory $current) }}
    {{- fail (printf "postgres.url would change the consensus engine of existing data. Add --reuse-values. %s" $skip) }}
  {{- end }}

  {{- if and (.Values.postgres).url $hasTable (not $sameTable) (gt $running 0) (not .Values.stopped) }}
    {{- fail (printf "postgres.table would change while members run. Add --reuse-values, or first upgrade with --set stopped=true. %s" $skip) }}
  {{- end }}

  {{- /* The first new pod would wait for the other members, and the rollout for that pod. */}}
  {{- if and (.Values.postgres).url $liveUrl (gt $running 1) (not .Values.stopped) }}
    {{- $before := include "quoin.databases" $liveUrl | trim | splitList " " }}
    {{- $overlaps := false }}
    {{- range include "quoin.databases" .Values.postgres.url | trim | splitList " " }}
      {{- $overlaps = or $overlaps (has . $before) }}
    {{- end }}
    {{- if not $overlaps }}
      {{- fail (printf "postgres.url would name only other hosts or another database while members run. First upgrade with --set stopped=true. %s" $skip) }}
    {{- end }}
  {{- end }}

  {{- if and (.Values.postgres).url $sameTable (ne $directory $current) }}
    {{- fail (printf "Restored members cannot use the old log. Restore with --consensus=shared-log, and add --set postgres.table=NEW_TABLE. %s" $skip) }}
  {{- end }}

  {{- if and (.Values.postgres).url (gt $wanted $members) (not (.Values.postgres).join) }}
    {{- fail "The new pods would not join the cluster. Add --set postgres.join=true" }}
  {{- end }}

  {{- if and $hasBackup (not (include "quoin.hasBackup" .)) }}
    {{- fail (printf "The backup would stop, because backup.url is empty. Add --reuse-values. %s" $skip) }}
  {{- end }}

  {{- if not .Values.stopped }}
    {{- /* The rollout begins with the highest remaining pod and waits for it, so that pod need not be ready. */}}
    {{- $first := sub (min $running $wanted) 1 }}
    {{- range $i := until $running }}
      {{- $pod := lookup "v1" "Pod" $.Release.Namespace (printf "%s-%d" $name $i) }}
      {{- $ready := false }}
      {{- range ($pod.status).conditions }}
        {{- if and (eq .type "Ready") (eq .status "True") (not $pod.metadata.deletionTimestamp) }}
          {{- $ready = true }}
        {{- end }}
      {{- end }}
      {{- if and (ge $i $wanted) $ready }}
        {{- fail (printf "replicas would fall from %d to %d, but %s-%d is still a member. Remove that member first. %s" $running $wanted $name $i $skip) }}
      {{- else if and (lt $i $first) (not $ready) }}
        {{- $repair := "Repair it first." }}
        {{- if $hasPostgres }}
          {{- $repair = "Repair it first. If the repair is a change to the postgres values, upgrade with --set stopped=true, wait until the pods are gone, and upgrade with the new values and --set stopped=false." }}
        {{- end }}
        {{- fail (printf "%s-%d is not ready, and the rollout would stop another member. %s %s" $name $i $repair $skip) }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}

{{/* A member does not start if a setting is both a variable and a flag, even if the variable is empty. */}}
{{- define "quoin.checkVariables" -}}
{{- range include "quoin.command" . | fromYamlArray }}
  {{- $flag := regexFind "^--?[a-z0-9-]+" . }}
  {{- $suffix := trimAll "-" $flag | upper | replace "-" "_" }}
  {{- range $.Values.extraEnv }}
    {{- if has .name (list (print "QUOIN_" $suffix) (print "ETCD_" $suffix)) }}
      {{- fail (printf "%s in extraEnv conflicts with the flag %s. Remove the variable, and set the value in flags" .name $flag) }}
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}

{{/* Lists HOST/DATABASE for each host of a PostgreSQL URL. */}}
{{- define "quoin.databases" -}}
{{- $parts := regexReplaceAll "^[^/]*//([^/?]*@)?|[?].*$" . "" | splitList "/" }}
{{- range first $parts | splitList "," }} {{ trimSuffix ":5432" . }}/{{ rest $parts | join "/" }}{{ end }}
{{- end }}
