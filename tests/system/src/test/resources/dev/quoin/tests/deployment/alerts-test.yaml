# For "promtool test rules", beside a copy of deploy/monitoring/alerts.yaml.
rule_files: [alerts.yaml]
evaluation_interval: 1m
tests:
  # One of three members is down, and later two are.
  - interval: 1m
    input_series:
      - { series: 'up{job="quoin",instance="m1"}', values: '1+0x60' }
      - { series: 'up{job="quoin",instance="m2"}', values: '1+0x20 0+0x40' }
      - { series: 'up{job="quoin",instance="m3"}', values: '0+0x60' }
    alert_rule_test:
      - eval_time: 15m
        alertname: QuoinQuorumAtRisk
        exp_alerts:
          - exp_labels: { job: quoin, severity: warning }
            exp_annotations: { summary: "The cluster will lose quorum if one more member fails." }
      - eval_time: 15m
        alertname: QuoinMembersDown
        exp_alerts:
          - exp_labels: { job: quoin, severity: warning }
            exp_annotations: { summary: "1 members cannot be reached." }
      - eval_time: 30m
        alertname: QuoinQuorumAtRisk
        exp_alerts:
          - exp_labels: { job: quoin, severity: critical }
            exp_annotations: { summary: "The cluster has lost quorum and cannot accept writes." }
  # The pod of m3 disappears after 10 minutes, and the other pods after 30.
  - interval: 1m
    input_series:
      - { series: 'up{job="quoin",instance="m1"}', values: '1+0x30 stale' }
      - { series: 'up{job="quoin",instance="m2"}', values: '1+0x30 stale' }
      - { series: 'up{job="quoin",instance="m3"}', values: '1+0x10 stale' }
      - { series: 'etcd_network_known_peers{job="quoin",instance="m1",Remote="2"}', values: '1+0x30 stale' }
      - { series: 'etcd_network_known_peers{job="quoin",instance="m1",Remote="3"}', values: '1+0x30 stale' }
      - { series: 'etcd_network_known_peers{job="quoin",instance="m1",Remote="removed"}', values: '0+0x30 stale' }
    alert_rule_test:
      - { eval_time: 9m, alertname: QuoinMembersDown }
      - { eval_time: 9m, alertname: QuoinQuorumAtRisk }
      - eval_time: 20m
        alertname: QuoinMembersDown
        exp_alerts:
          - exp_labels: { job: quoin, severity: warning }
            exp_annotations: { summary: "1 members cannot be reached." }
      - eval_time: 20m
        alertname: QuoinQuorumAtRisk
        exp_alerts:
          - exp_labels: { job: quoin, severity: warning }
            exp_annotations: { summary: "The cluster will lose quorum if one more member fails." }
      - eval_time: 40m
        alertname: QuoinQuorumAtRisk
        exp_alerts:
          - exp_labels: { job: quoin, severity: critical }
            exp_annotations: { summary: "The cluster has lost quorum and cannot accept writes." }
  # One voter has two read replicas. The replicas are down until minute 10, and the voter is down from minute 21.
  - interval: 1m
    input_series:
      - { series: 'up{job="quoin",instance="m1"}', values: '1+0x20 0+0x10' }
      - { series: 'quoin_cluster_voters{job="quoin",instance="m1"}', values: '1+0x20 stale' }
      - { series: 'up{job="quoin",instance="r1"}', values: '0+0x9 1+0x21' }
      - { series: 'up{job="quoin",instance="r2"}', values: '0+0x9 1+0x21' }
      - { series: 'quoin_cluster_voters{job="quoin",instance="r1"}', values: '_x10 1+0x21' }
      - { series: 'etcd_server_is_learner{job="quoin",instance="r1"}', values: '_x10 1+0x21' }
      - { series: 'etcd_server_is_learner{job="quoin",instance="r2"}', values: '_x10 1+0x21' }
    alert_rule_test:
      - { eval_time: 8m, alertname: QuoinQuorumAtRisk }
      - { eval_time: 18m, alertname: QuoinQuorumAtRisk }
      - eval_time: 28m
        alertname: QuoinQuorumAtRisk
        exp_alerts:
          - exp_labels: { job: quoin, severity: critical }
            exp_annotations: { summary: "The cluster has lost quorum and cannot accept writes." }
  # A healthy cluster of one member cannot tolerate a failure, but that is no news.
  - interval: 1m
    input_series:
      - { series: 'up{job="quoin",instance="m1"}', values: '1+0x20' }
    alert_rule_test:
      - { eval_time: 10m, alertname: QuoinQuorumAtRisk }
  # All members are down.
  - interval: 1m
    input_series:
      - { series: 'up{job="quoin",instance="m1"}', values: '0+0x20' }
      - { series: 'up{job="quoin",instance="m2"}', values: '0+0x20' }
    alert_rule_test:
      - eval_time: 10m
        alertname: QuoinQuorumAtRisk
        exp_alerts:
          - exp_labels: { job: quoin, severity: critical }
            exp_annotations: { summary: "The cluster has lost quorum and cannot accept writes." }
  # A member always exports both alarm types, with the value 1 if the alarm is active.
  - interval: 1m
    input_series:
      - { series: 'etcd_debugging_server_alarms{job="quoin",instance="m1",alarm_type="CORRUPT",server_id="1"}', values: '0+0x5 1+0x5' }
      - { series: 'etcd_debugging_server_alarms{job="quoin",instance="m1",alarm_type="NOSPACE",server_id="1"}', values: '1+0x5 0+0x5' }
    alert_rule_test:
      - { eval_time: 3m, alertname: QuoinCorrupt }
      - eval_time: 3m
        alertname: QuoinNoSpace
        exp_alerts:
          - exp_labels: { job: quoin, instance: m1, alarm_type: NOSPACE, server_id: "1", severity: critical }
            exp_annotations:
              summary: "m1 reports a NOSPACE alarm for member 1: a quota or a disk is full. The cluster rejects writes until space is freed."
      - { eval_time: 8m, alertname: QuoinNoSpace }
      - eval_time: 8m
        alertname: QuoinCorrupt
        exp_alerts:
          - exp_labels: { job: quoin, instance: m1, alarm_type: CORRUPT, server_id: "1", severity: critical }
            exp_annotations:
              summary: "m1 reports a CORRUPT alarm for member 1: the data of the members differs. The cluster rejects changes to keys and leases."
  # The volume of m1 is full for 5 minutes, without an alarm.
  - interval: 1m
    input_series:
      - { series: 'quoin_volume_full{job="quoin",instance="m1"}', values: '1+0x5 0+0x5' }
      - { series: 'quoin_volume_full{job="quoin",instance="m2"}', values: '0+0x10' }
    alert_rule_test:
      - eval_time: 3m
        alertname: QuoinVolumeFull
        exp_alerts:
          - exp_labels: { job: quoin, instance: m1, severity: critical }
            exp_annotations:
              summary: "A volume of m1 is nearly full. Enlarge it, or compact and defragment the store."
      - { eval_time: 8m, alertname: QuoinVolumeFull }
  # A member keeps etcd's job. After 5 minutes, there is also a job that the rules select.
  - interval: 1m
    input_series:
      - { series: 'quoin_cluster_voters{job="etcd",instance="m1"}', values: '1+0x10' }
      - { series: 'up{job="quoin",instance="m1"}', values: '_x5 1+0x5' }
    alert_rule_test:
      - eval_time: 3m
        alertname: QuoinJobLabelMismatch
        exp_alerts:
          - exp_labels: { job: etcd, severity: critical }
            exp_annotations:
              summary: "These rules do not cover the job etcd. Relabel the job, or put its name into the rules."
      - { eval_time: 8m, alertname: QuoinJobLabelMismatch }
  # The heap of m1 exceeds its budget between two scrapes. The heap of m2 stays above its budget.
  - interval: 1m
    input_series:
      - { series: 'quoin_heap_overruns_total{job="quoin",instance="m1"}', values: '0+0x10 1+0x30' }
      - { series: 'quoin_heap_excess_bytes{job="quoin",instance="m2"}', values: '0+0x20 5000+0x20' }
    alert_rule_test:
      - { eval_time: 10m, alertname: QuoinHeapOverBudget }
      - eval_time: 13m
        alertname: QuoinHeapOverBudget
        exp_alerts:
          - exp_labels: { job: quoin, instance: m1, severity: warning }
            exp_annotations: { summary: "The heap of m1 has exceeded its budget." }
      - eval_time: 40m
        alertname: QuoinHeapOverBudget
        exp_alerts:
          - exp_labels: { job: quoin, instance: m2, severity: warning }
            exp_annotations: { summary: "The heap of m2 has exceeded its budget." }
  # Records are dropped for a minute.
  - interval: 1m
    input_series:
      - { series: 'quoin_audit_dropped_total{job="quoin",instance="m1"}', values: '0+0x10 40+0x20' }
    alert_rule_test:
      - { eval_time: 10m, alertname: QuoinAuditDropped }
      - eval_time: 13m
        alertname: QuoinAuditDropped
        exp_alerts:
          - exp_labels: { job: quoin, instance: m1, severity: critical }
            exp_annotations: { summary: "The audit log of m1 dropped entries in the last 5 minutes: its disk is full or too slow." }
      - { eval_time: 20m, alertname: QuoinAuditDropped }
  # The leader uploads for 20 minutes, and then stops. Its bases fail from the start.
  - interval: 1m
    input_series:
      - { series: 'quoin_backup_restorable_timestamp_seconds{job="quoin",instance="m1"}', values: '0+60x20 1200+0x20' }
      - { series: 'quoin_backup_restorable_timestamp_seconds{job="quoin",instance="m2"}', values: '0+0x40' }
      - { series: 'quoin_backup_failures_total{job="quoin",instance="m1",task="base"}', values: '0+1x40' }
    alert_rule_test:
      - { eval_time: 25m, alertname: QuoinBackupStale }
      - { eval_time: 25m, alertname: QuoinBackupBaseFails }
      - eval_time: 35m
        alertname: QuoinBackupStale
        exp_alerts:
          - exp_labels: { job: quoin, severity: critical }
            exp_annotations: { summary: "The newest restorable point of the continuous backup is more than 5 minutes old." }
      - eval_time: 35m
        alertname: QuoinBackupBaseFails
        exp_alerts:
          - exp_labels: { job: quoin, instance: m1, task: base, severity: warning }
            exp_annotations: { summary: "The backup task base keeps failing on m1." }
  # The leader finds a missing segment after 10 minutes.
  - interval: 1m
    input_series:
      - { series: 'quoin_backup_damage_total{job="quoin",instance="m1"}', values: '0+0x10 1+0x10' }
    alert_rule_test:
      - { eval_time: 9m, alertname: QuoinBackupDamaged }
      - eval_time: 13m
        alertname: QuoinBackupDamaged
        exp_alerts:
          - exp_labels: { job: quoin, instance: m1, severity: warning }
            exp_annotations: { summary: "m1 found damage in the continuous backup. Some points cannot be restored." }
  # The uploader finds another history. The value of the former uploader is stale.
  - interval: 1m
    input_series:
      - { series: 'quoin_backup_foreign_timelines{job="quoin",instance="m1"}', values: '0+0x10 1+0x10' }
      - { series: 'quoin_backup_uploader{job="quoin",instance="m1"}', values: '1+0x21' }
      - { series: 'quoin_backup_foreign_timelines{job="quoin",instance="m2"}', values: '1+0x21' }
      - { series: 'quoin_backup_uploader{job="quoin",instance="m2"}', values: '0+0x21' }
    alert_rule_test:
      - { eval_time: 9m, alertname: QuoinBackupForeignHistory }
      - eval_time: 13m
        alertname: QuoinBackupForeignHistory
        exp_alerts:
          - exp_labels: { job: quoin, instance: m1, severity: critical }
            exp_annotations: { summary: "The backup holds an unrelated history. All data may be lost." }
  # /a/ is nearly out of keys and is flooded after 10 minutes. /b/ has a limit only for bytes, and one rejection.
  - interval: 1m
    input_series:
      - { series: 'quoin_prefix_quota_used_bytes{job="quoin",instance="m1",prefix="/a/"}', values: '10+0x30' }
      - { series: 'quoin_prefix_quota_max_bytes{job="quoin",instance="m1",prefix="/a/"}', values: '1000+0x30' }
      - { series: 'quoin_prefix_quota_used_keys{job="quoin",instance="m1",prefix="/a/"}', values: '9+0x30' }
      - { series: 'quoin_prefix_quota_max_keys{job="quoin",instance="m1",prefix="/a/"}', values: '10+0x30' }
      - { series: 'quoin_prefix_quota_space_rejections_total{job="quoin",instance="m1",prefix="/a/"}', values: '0+0x30' }
      - { series: 'quoin_prefix_quota_rate_rejections_total{job="quoin",instance="m1",prefix="/a/"}', values: '0+0x10 60+60x20' }
      - { series: 'quoin_prefix_quota_used_bytes{job="quoin",instance="m1",prefix="/b/"}', values: '10+0x30' }
      - { series: 'quoin_prefix_quota_max_bytes{job="quoin",instance="m1",prefix="/b/"}', values: '1000+0x30' }
      - { series: 'quoin_prefix_quota_used_keys{job="quoin",instance="m1",prefix="/b/"}', values: '9+0x30' }
      - { series: 'quoin_prefix_quota_max_keys{job="quoin",instance="m1",prefix="/b/"}', values: '0+0x30' }
      - { series: 'quoin_prefix_quota_space_rejections_total{job="quoin",instance="m1",prefix="/b/"}', values: '0+0x10 1+0x20' }
      - { series: 'quoin_prefix_quota_rate_rejections_total{job="quoin",instance="m1",prefix="/b/"}', values: '0+0x30' }
    alert_rule_test:
      - { eval_time: 9m, alertname: QuoinPrefixQuotaNearlyUsed }
      - eval_time: 12m
        alertname: QuoinPrefixQuotaNearlyUsed
        exp_alerts:
          - exp_labels: { job: quoin, prefix: /a/, severity: warning }
            exp_annotations: { summary: "The prefix /a/ has used 90% of its quota." }
      - { eval_time: 12m, alertname: QuoinPrefixQuotaRejects }
      - eval_time: 17m
        alertname: QuoinPrefixQuotaRejects
        exp_alerts:
          - exp_labels: { job: quoin, prefix: /a/, severity: warning }
            exp_annotations: { summary: "Writes to the prefix /a/ exceed its quota and are rejected." }
  # m1 grows steadily, m2 is large but constant, and m3 has a history that is compacted every 5 minutes.
  - interval: 1m
    input_series:
      - { series: 'etcd_mvcc_db_total_size_in_use_in_bytes{job="quoin",instance="m1"}', values: '100+4x90' }
      - { series: 'etcd_mvcc_db_total_size_in_use_in_bytes{job="quoin",instance="m2"}', values: '700+0x90' }
      - series: 'etcd_mvcc_db_total_size_in_use_in_bytes{job="quoin",instance="m3"}'
        values: '300+0x30 300+20x4 300+20x4 300+20x4 300+20x4 300+20x4 300+20x4 300+20x4'
      - { series: 'etcd_server_quota_backend_bytes{job="quoin",instance="m1"}', values: '1000+0x90' }
      - { series: 'etcd_server_quota_backend_bytes{job="quoin",instance="m2"}', values: '1000+0x90' }
      - { series: 'etcd_server_quota_backend_bytes{job="quoin",instance="m3"}', values: '1000+0x90' }
    alert_rule_test:
      - { eval_time: 30m, alertname: QuoinStoreFillsUp }
      - eval_time: 60m
        alertname: QuoinStoreFillsUp
        exp_alerts:
          - exp_labels: { job: quoin, instance: m1, severity: warning }
            exp_annotations: { summary: "At its current growth, m1 reaches its quota within 4 hours. Find the prefix with quoinctl du." }
  # One of three members on a shared log is up. The log is healthy for 40 minutes.
  - interval: 1m
    input_series:
      - { series: 'up{job="quoin",instance="m1"}', values: '1+0x80' }
      - { series: 'up{job="quoin",instance="m2"}', values: '0+0x80' }
      - { series: 'up{job="quoin",instance="m3"}', values: '0+0x80' }
      - { series: 'quoin_shared_log_reached{job="quoin",instance="m1"}', values: '1+0x40 0+0x40' }
      - { series: 'quoin_shared_log_records{job="quoin",instance="m1"}', values: '9000+0x40 6000000+0x40' }
      - { series: 'quoin_postgres_table_bytes{job="quoin",instance="m1"}', values: '9000000+0x40 11000000000+0x40' }
      - { series: 'quoin_shared_log_append_duration_seconds_bucket{job="quoin",instance="m1",le="0.1"}', values: '0+60x40 2400+0x40' }
      - { series: 'quoin_shared_log_append_duration_seconds_bucket{job="quoin",instance="m1",le="1"}', values: '0+60x81' }
      - { series: 'quoin_shared_log_append_duration_seconds_bucket{job="quoin",instance="m1",le="+Inf"}', values: '0+60x81' }
    alert_rule_test:
      - { eval_time: 39m, alertname: QuoinQuorumAtRisk }
      - { eval_time: 39m, alertname: QuoinSharedLogUnavailable }
      - eval_time: 75m
        alertname: QuoinSharedLogUnavailable
        exp_alerts:
          - exp_labels: { job: quoin, instance: m1, severity: critical }
            exp_annotations: { summary: "m1 cannot use the shared log. Its /readyz page has the cause." }
      - { eval_time: 39m, alertname: QuoinSharedLogSlow }
      - eval_time: 75m
        alertname: QuoinSharedLogSlow
        exp_alerts:
          - exp_labels: { job: quoin, instance: m1, severity: warning }
            exp_annotations: { summary: "The p99 latency of appends to the shared log exceeds 250 ms on m1." }
      - { eval_time: 39m, alertname: QuoinSharedLogLong }
      - eval_time: 75m
        alertname: QuoinSharedLogLong
        exp_alerts:
          - exp_labels: { job: quoin, severity: warning }
            exp_annotations: { summary: "The shared log has over 5 million records. Check for members that are down." }
      - { eval_time: 39m, alertname: QuoinPostgresTableLarge }
      - eval_time: 75m
        alertname: QuoinPostgresTableLarge
        exp_alerts:
          - exp_labels: { job: quoin, severity: warning }
            exp_annotations: { summary: "The table of the shared log exceeds 10 GiB. Check trimming and vacuum." }
