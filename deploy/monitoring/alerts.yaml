# Rules for Prometheus. They expect the label job="quoin". Rules whose metrics begin with etcd_ or grpc_ work for etcd too.
groups:
  - name: quoin-cluster
    rules:
      - alert: QuoinJobLabelMismatch
        expr: count by (job) (quoin_cluster_voters) unless on () up{job="quoin"}
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "These rules do not cover the job {{ $labels.job }}. Relabel the job, or put its name into the rules."
      - alert: QuoinNoLeader
        expr: etcd_server_has_leader{job="quoin"} == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} has no leader and cannot accept writes."
      # A pod without an address is no target and has no "up" series, so these rules also use the members' own count.
      - record: quoin:members:count
        expr: >-
          max by (job) (
            count by (job) (up{job="quoin"}) or sum by (job, instance) (etcd_network_known_peers{job="quoin"}) + 1)
      - alert: QuoinMembersDown
        expr: quoin:members:count - sum by (job) (up{job="quoin"}) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} members cannot be reached."
      # Learners and read replicas do not count toward the quorum. etcd does not report the number of voters.
      - record: quoin:voters:count
        expr: max by (job) (quoin_cluster_voters{job="quoin"}) or quoin:members:count
      - record: quoin:voters:up
        expr: >-
          sum by (job) (up{job="quoin"} unless on (job, instance) etcd_server_is_learner{job="quoin"} == 1)
          or 0 * quoin:voters:count
      # Members on a shared log need no quorum.
      - alert: QuoinQuorumAtRisk
        expr: >-
          quoin:voters:up == floor(quoin:voters:count / 2) + 1 and quoin:voters:up < quoin:voters:count
          unless on (job) quoin_shared_log_reached
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "The cluster will lose quorum if one more member fails."
      - alert: QuoinQuorumAtRisk
        expr: (quoin:voters:up <= quoin:voters:count / 2 unless on (job) quoin_shared_log_reached) or absent(up{job="quoin"})
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "The cluster has lost quorum and cannot accept writes."
      - alert: QuoinFrequentElections
        expr: increase(etcd_server_leader_changes_seen_total{job="quoin"}[15m]) >= 4
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has seen {{ $value }} leader changes in 15 minutes. Check for slow disks and network failures."
      - alert: QuoinSlowPeers
        expr: histogram_quantile(0.99, rate(etcd_network_peer_round_trip_time_seconds_bucket{job="quoin"}[10m])) > 0.15
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "The p99 round-trip time from {{ $labels.instance }} to {{ $labels.To }} is {{ $value }} s."
  - name: quoin-storage
    rules:
      - alert: QuoinCorrupt
        expr: etcd_debugging_server_alarms{job="quoin",alarm_type="CORRUPT"} == 1
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} reports a CORRUPT alarm for member {{ $labels.server_id }}: the data of the members differs. The cluster rejects changes to keys and leases."
      - alert: QuoinNoSpace
        expr: etcd_debugging_server_alarms{job="quoin",alarm_type="NOSPACE"} == 1
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} reports a NOSPACE alarm for member {{ $labels.server_id }}: a quota or a disk is full. The cluster rejects writes until space is freed."
      - alert: QuoinVolumeFull
        expr: quoin_volume_full{job="quoin"} == 1
        labels: { severity: critical }
        annotations:
          summary: "A volume of {{ $labels.instance }} is nearly full. Enlarge it, or compact and defragment the store."
      - alert: QuoinMemberStalled
        expr: quoin_member_stalled{job="quoin", cause!="snapshot"} == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "The {{ $labels.cause }} thread of {{ $labels.instance }} is stalled: its disk is unresponsive or full."
      - alert: QuoinSlowLog
        expr: histogram_quantile(0.99, rate(etcd_disk_wal_fsync_duration_seconds_bucket{job="quoin"}[5m])) > 0.1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "The p99 WAL fsync latency of {{ $labels.instance }} is {{ $value }} s."
      - alert: QuoinQuotaNearlyUsed
        expr: etcd_mvcc_db_total_size_in_use_in_bytes{job="quoin"} / etcd_server_quota_backend_bytes{job="quoin"} > 0.8
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has used {{ $value | humanizePercentage }} of its quota. Compact, delete, or raise --quota-backend-bytes."
      # A nearly empty store is left out, because its first load or its history between compactions would fire this.
      - alert: QuoinStoreFillsUp
        expr: >-
          predict_linear(etcd_mvcc_db_total_size_in_use_in_bytes{job="quoin"}[1h], 4 * 3600)
            > (etcd_server_quota_backend_bytes{job="quoin"} > 0)
          and etcd_mvcc_db_total_size_in_use_in_bytes{job="quoin"} > etcd_server_quota_backend_bytes{job="quoin"} / 4
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "At its current growth, {{ $labels.instance }} reaches its quota within 4 hours. Find the prefix with quoinctl du."
      - alert: QuoinFilesNearlyUsed
        expr: process_open_fds{job="quoin"} / process_max_fds{job="quoin"} > 0.8
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its file descriptor limit."
      - alert: QuoinHeapOverBudget
        expr: quoin_heap_excess_bytes{job="quoin"} > 0 or increase(quoin_heap_overruns_total{job="quoin"}[15m]) > 0
        labels: { severity: warning }
        annotations:
          summary: "The heap of {{ $labels.instance }} has exceeded its budget."
  - name: quoin-requests
    rules:
      - alert: QuoinFailingRequests
        expr: >-
          sum by (job, instance, grpc_method) (rate(grpc_server_handled_total{job="quoin",
          grpc_code=~"Unknown|ResourceExhausted|Internal|Unavailable|DataLoss|DeadlineExceeded"}[5m]))
          / sum by (job, instance, grpc_method) (rate(grpc_server_handled_total{job="quoin"}[5m])) > 0.05
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value | humanizePercentage }} of {{ $labels.grpc_method }} calls fail on {{ $labels.instance }}."
      - alert: QuoinSlowRequests
        expr: >-
          histogram_quantile(0.99, sum by (job, instance, type, le)
          (rate(etcd_server_request_duration_seconds_bucket{job="quoin"}[5m]))) > 0.5
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "The p99 latency of {{ $labels.type }} requests is {{ $value }} s on {{ $labels.instance }}."
  - name: quoin-prefix-quotas
    rules:
      # Every member reports the same usage. A limit of 0 means unlimited.
      - alert: QuoinPrefixQuotaNearlyUsed
        expr: >-
          max by (job, prefix) (
            quoin_prefix_quota_used_bytes{job="quoin"} / (quoin_prefix_quota_max_bytes{job="quoin"} > 0) > 0.8
            or quoin_prefix_quota_used_keys{job="quoin"} / (quoin_prefix_quota_max_keys{job="quoin"} > 0) > 0.8)
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "The prefix {{ $labels.prefix }} has used {{ $value | humanizePercentage }} of its quota."
      - alert: QuoinPrefixQuotaRejects
        expr: >-
          sum by (job, prefix) (
            rate(quoin_prefix_quota_space_rejections_total{job="quoin"}[3m])
            + rate(quoin_prefix_quota_rate_rejections_total{job="quoin"}[3m])) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Writes to the prefix {{ $labels.prefix }} exceed its quota and are rejected."
  - name: quoin-audit
    rules:
      - alert: QuoinAuditDropped
        expr: increase(quoin_audit_dropped_total{job="quoin"}[5m]) > 0
        labels: { severity: critical }
        annotations:
          summary: "The audit log of {{ $labels.instance }} dropped entries in the last 5 minutes: its disk is full or too slow."
  - name: quoin-certificates
    rules:
      - alert: QuoinCertificateExpires
        expr: quoin_tls_certificate_not_after_seconds{job="quoin"} - time() < 7 * 86400
        labels: { severity: warning }
        annotations:
          summary: "A certificate of {{ $labels.instance }} ({{ $labels.listener }}) expires within a week."
      - alert: QuoinCertificateFilesFaulty
        expr: quoin_tls_files_faulty{job="quoin"} == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} cannot load its changed TLS files, and still uses the previous ones. See its log for the cause."
  - name: quoin-repair
    rules:
      - alert: QuoinMemberRepaired
        expr: increase(quoin_repair_steps_total{job="quoin",step="begin"}[1h]) > 0
        labels: { severity: warning }
        annotations:
          summary: "A member lost its data and is repaired automatically. The log of {{ $labels.instance }} has the reason."
      - alert: QuoinRepairStuck
        expr: >-
          max by (job) (quoin_repair_in_progress{job="quoin"}) == 1
          or sum by (job) (increase(quoin_repair_refusals_total{job="quoin"}[5m])) > 0
        for: 30m
        labels: { severity: critical }
        annotations:
          summary: "The automatic repair of a member does not finish, or is refused."
  - name: quoin-backup
    rules:
      # Only the leader uploads, so the newest value of all members counts. Members without backup lack the metric.
      - alert: QuoinBackupStale
        expr: time() - max by (job) (quoin_backup_restorable_timestamp_seconds{job="quoin"}) > 300
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "The newest restorable point of the continuous backup is more than 5 minutes old."
      - alert: QuoinBackupDamaged
        expr: increase(quoin_backup_damage_total{job="quoin"}[1h]) > 0
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} found damage in the continuous backup. Some points cannot be restored."
      # Only the uploader's value is current.
      - alert: QuoinBackupForeignHistory
        expr: quoin_backup_foreign_timelines{job="quoin"} > 0 and quoin_backup_uploader{job="quoin"} == 1
        labels: { severity: critical }
        annotations:
          summary: "The backup holds an unrelated history. All data may be lost."
      - alert: QuoinBackupBaseFails
        expr: increase(quoin_backup_failures_total{job="quoin",task!="log"}[15m]) > 0
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: "The backup task {{ $labels.task }} keeps failing on {{ $labels.instance }}."
  - name: quoin-shared-log
    rules:
      - alert: QuoinSharedLogUnavailable
        expr: quoin_shared_log_reached{job="quoin"} == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} cannot use the shared log. Its /readyz page has the cause."
      - alert: QuoinSharedLogSlow
        expr: histogram_quantile(0.99, rate(quoin_shared_log_append_duration_seconds_bucket{job="quoin"}[5m])) > 0.25
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "The p99 latency of appends to the shared log exceeds 250 ms on {{ $labels.instance }}."
      - alert: QuoinSharedLogLong
        expr: min by (job) (quoin_shared_log_records{job="quoin"}) > 5e6
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: "The shared log has over 5 million records. Check for members that are down."
      - alert: QuoinPostgresTableLarge
        expr: max by (job) (quoin_postgres_table_bytes{job="quoin"}) > 10 * 2^30
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: "The table of the shared log exceeds 10 GiB. Check trimming and vacuum."
