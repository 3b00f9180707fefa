# For `promtool test rules`: each alert is quiet for 20 healthy minutes, and fires after the fault begins.
rule_files: [../../network-config/monitoring/alerts.yml]
tests:
  - interval: 1m
    input_series:
      - {series: 'up{job="sanquan",instance="a"}', values: 1+0x20 0+0x20}
      - {series: 'up{job="sanquan-test",instance="b"}', values: 1+0x20 0+0x20}
      - {series: 'up{job="postgres",instance="c"}', values: 1+0x20 0+0x20}
    alert_rule_test:
      - {alertname: SanquanNodeDown, eval_time: 20m, exp_alerts: []}
      - alertname: SanquanNodeDown
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: sanquan, severity: critical, instance: a}
            exp_annotations: {summary: "a does not answer"}
          - exp_labels: {job: sanquan-test, severity: critical, instance: b}
            exp_annotations: {summary: "b does not answer"}
  - interval: 1m
    input_series:
      - {series: 'sanquan_quorum_margin{job="sanquan",instance="a"}', values: 0+0x20 -1+0x20}
    alert_rule_test:
      - {alertname: SanquanNoQuorum, eval_time: 20m, exp_alerts: []}
      - alertname: SanquanNoQuorum
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: sanquan, severity: critical}
            exp_annotations: {summary: "No monitored node sees a quorum"}
  - interval: 1m
    input_series:
      - {series: 'sanquan_quorum_margin{job="sanquan",instance="a"}', values: 1+0x20 0+0x20}
      - {series: 'sanquan_validators{job="sanquan",instance="a"}', values: 4+0x20 4+0x20}
      - {series: 'sanquan_validators_needed{job="sanquan",instance="a"}', values: 3+0x20 3+0x20}
    alert_rule_test:
      - {alertname: SanquanNoMargin, eval_time: 20m, exp_alerts: []}
      - alertname: SanquanNoMargin
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: sanquan, severity: critical}
            exp_annotations: {summary: "One more failure stops the ledger"}
  - interval: 1m
    input_series:
      - {series: 'sanquan_validator_voting{job="sanquan",instance="a",validator="b"}', values: 1+0x20 0+0x20}
    alert_rule_test:
      - {alertname: SanquanValidatorNotVoting, eval_time: 20m, exp_alerts: []}
      - alertname: SanquanValidatorNotVoting
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: sanquan, severity: warning, validator: b}
            exp_annotations: {summary: "b is not connected to every node, or does not vote"}
  - interval: 1m
    input_series:
      - {series: 'sanquan_ready{job="sanquan",instance="a"}', values: 1+0x20 0+0x20}
    alert_rule_test:
      - {alertname: SanquanNotReady, eval_time: 20m, exp_alerts: []}
      - alertname: SanquanNotReady
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: sanquan, severity: critical, instance: a}
            exp_annotations: {summary: "a is stalled, behind or cut off"}
  - interval: 1m
    input_series:
      - {series: 'sanquan_diverged{job="sanquan",instance="a"}', values: 0+0x20 1+0x20}
    alert_rule_test:
      - {alertname: SanquanDiverged, eval_time: 20m, exp_alerts: []}
      - alertname: SanquanDiverged
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: sanquan, severity: critical, instance: a}
            exp_annotations: {summary: "a disagrees with a certified block"}
  - interval: 1m
    input_series:
      - {series: 'sanquan_halted{job="sanquan",instance="a"}', values: 0+0x20 1+0x20}
    alert_rule_test:
      - {alertname: SanquanHalted, eval_time: 20m, exp_alerts: []}
      - alertname: SanquanHalted
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: sanquan, severity: critical, instance: a}
            exp_annotations: {summary: "a has proof that too many validators are faulty"}
  - interval: 1m
    input_series:
      - {series: 'sanquan_validator_evidence_total{job="sanquan",instance="a",validator="b"}', values: 0+0x20 1+0x20}
    alert_rule_test:
      - {alertname: SanquanEvidence, eval_time: 20m, exp_alerts: []}
      - alertname: SanquanEvidence
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: sanquan, severity: critical, instance: a, validator: b}
            exp_annotations: {summary: "b signed conflicting messages"}
  - interval: 1m
    input_series:
      - {series: 'sanquan_key_used_twice{job="sanquan",instance="a",peer="b"}', values: 0+0x20 1+0x20}
    alert_rule_test:
      - {alertname: SanquanKeyUsedTwice, eval_time: 20m, exp_alerts: []}
      - alertname: SanquanKeyUsedTwice
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: sanquan, severity: critical, peer: b}
            exp_annotations: {summary: "Two processes may run with the key of b"}
  - interval: 1m
    input_series:
      - {series: 'sanquan_invariant_alarms_total{job="sanquan",instance="a"}', values: 0+0x20 1+0x20}
    alert_rule_test:
      - {alertname: SanquanInvariantBroken, eval_time: 20m, exp_alerts: []}
      - alertname: SanquanInvariantBroken
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: sanquan, severity: critical, instance: a}
            exp_annotations: {summary: "a rolled back a breach of an invariant"}
  - interval: 1m
    input_series:
      - {series: 'sanquan_signature_table_alarm{job="sanquan",instance="a"}', values: 0+0x20 1+0x20}
    alert_rule_test:
      - {alertname: SanquanSignatureTableWrong, eval_time: 20m, exp_alerts: []}
      - alertname: SanquanSignatureTableWrong
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: sanquan, severity: critical, instance: a}
            exp_annotations: {summary: "a found one of its signature tables wrong"}
  - interval: 1m
    input_series:
      - {series: 'sanquan_storage_faults_total{job="sanquan",instance="a",store="blocks"}', values: 0+0x20 1+0x20}
    alert_rule_test:
      - {alertname: SanquanStorageFault, eval_time: 20m, exp_alerts: []}
      - alertname: SanquanStorageFault
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: sanquan, severity: critical, instance: a, store: blocks}
            exp_annotations: {summary: "a met damage or a disk error in blocks"}
  - interval: 1m
    input_series:
      - {series: 'sanquan_disk_free_bytes{job="sanquan",instance="a"}', values: 9000000000+0x20 8000000000+0x20}
    alert_rule_test:
      - {alertname: SanquanDiskLow, eval_time: 20m, exp_alerts: []}
      - alertname: SanquanDiskLow
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: sanquan, severity: warning, instance: a}
            exp_annotations: {summary: "a has less than 8 GiB of disk left"}
  - interval: 1m
    input_series:
      - {series: 'sanquan_disk_free_bytes{job="sanquan",instance="a"}', values: 2000000000+0x20 1000000000+0x20}
    alert_rule_test:
      - {alertname: SanquanDiskNearlyFull, eval_time: 20m, exp_alerts: []}
      - alertname: SanquanDiskNearlyFull
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: sanquan, severity: critical, instance: a}
            exp_annotations: {summary: "a has less than 1 GiB of disk left"}
  - interval: 1m
    input_series:
      - {series: 'sanquan_certificate_end_seconds{job="sanquan",instance="a",port="client"}', values: 2700000+0x20 2500000+0x20}
    alert_rule_test:
      - {alertname: SanquanCertificateEnds, eval_time: 20m, exp_alerts: []}
      - alertname: SanquanCertificateEnds
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: sanquan, severity: warning, instance: a, port: client}
            exp_annotations: {summary: "The client certificate of a has less than 30 days left; run sanquan node renew-certificate on its machine"}
  - interval: 1m
    input_series:
      - {series: 'sanquan_clock_skew_ms{job="sanquan",instance="a"}', values: 250+0x20 251+0x20}
    alert_rule_test:
      - {alertname: SanquanClocksDiffer, eval_time: 20m, exp_alerts: []}
      - alertname: SanquanClocksDiffer
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: sanquan, severity: warning}
            exp_annotations: {summary: "Clocks differ, and sanquan doctor names the wrong one"}
  - interval: 1m
    input_series:
      - {series: 'sanquan_submit_seconds_bucket{job="sanquan",instance="a",le="2.5"}', values: 0+100x20 2100+50x20}
      - {series: 'sanquan_submit_seconds_bucket{job="sanquan",instance="a",le="5"}', values: 0+100x20 2100+100x20}
      - {series: 'sanquan_submit_seconds_bucket{job="sanquan",instance="a",le="+Inf"}', values: 0+100x20 2100+100x20}
    alert_rule_test:
      - {alertname: SanquanSlowFinality, eval_time: 20m, exp_alerts: []}
      - alertname: SanquanSlowFinality
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: sanquan, severity: warning, instance: a}
            exp_annotations: {summary: "Clients of a wait over 2.5 s for finality"}
  - interval: 1m
    input_series:
      - {series: 'sanquan_vote_device_failing{job="sanquan",instance="a"}', values: 0+0x20 1+0x20}
    alert_rule_test:
      - {alertname: SanquanVoteDeviceFailing, eval_time: 20m, exp_alerts: []}
      - alertname: SanquanVoteDeviceFailing
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: sanquan, severity: critical, instance: a}
            exp_annotations: {summary: "a abstains, because the device of its vote key does not sign; run sanquan doctor"}
  - interval: 1m
    input_series:
      - {series: 'sanquan_damaged_file{job="sanquan",instance="a",file="blocks/000045.ldb"}', values: _x10 1+0x5 stale}
      - {series: 'sanquan_data_checked_seconds{job="sanquan",instance="a"}', values: 0+0x30}
      - {series: 'sanquan_repaired_files_total{job="sanquan",instance="a"}', values: 0+0x15 1+0x15}
    alert_rule_test:
      - {alertname: SanquanFileDamaged, eval_time: 5m, exp_alerts: []}
      - alertname: SanquanFileDamaged
        eval_time: 12m
        exp_alerts:
          - exp_labels: {job: sanquan, severity: critical, instance: a, file: blocks/000045.ldb}
            exp_annotations: {summary: "a has the damaged file blocks/000045.ldb"}
      - {alertname: SanquanDataUnchecked, eval_time: 20m, exp_alerts: []}
      - {alertname: SanquanFileRepaired, eval_time: 12m, exp_alerts: []}
      - alertname: SanquanFileRepaired
        eval_time: 20m
        exp_alerts:
          - exp_labels: {job: sanquan, severity: warning, instance: a}
            exp_annotations: {summary: "a repaired a damaged file; check its disk"}
  - interval: 1m
    input_series:
      - {series: 'sanquan_history_keep_seconds{job="sanquan",instance="a"}', values: 0+0x20 7200+0x20}
      - {series: 'sanquan_history_confirmations_needed{job="sanquan",instance="a"}', values: 1+0x40}
      - {series: 'sanquan_history_confirming_archives{job="sanquan",instance="a"}', values: 2+0x40}
      - {series: 'sanquan_history_keep_seconds{job="sanquan",instance="b"}', values: 7200+0x40}
      - {series: 'sanquan_history_confirmations_needed{job="sanquan",instance="b"}', values: 2+0x40}
      - {series: 'sanquan_history_confirming_archives{job="sanquan",instance="b"}', values: 2+0x20 1+0x20}
    alert_rule_test:
      - {alertname: SanquanOneArchive, eval_time: 20m, exp_alerts: []}
      - alertname: SanquanOneArchive
        eval_time: 40m
        exp_alerts:
          - exp_labels: {job: sanquan, severity: warning, instance: a}
            exp_annotations: {summary: "Pruning on a rests on one archive node at most; run sanquan doctor"}
          - exp_labels: {job: sanquan, severity: warning, instance: b}
            exp_annotations: {summary: "Pruning on b rests on one archive node at most; run sanquan doctor"}
  - interval: 1m
    input_series:
      - {series: 'sanquan_history_keep_seconds{job="sanquan",instance="v"}', values: 7200+0x140}
      - {series: 'sanquan_history_keep_seconds{job="sanquan",instance="w"}', values: 72000+0x140}
      - {series: 'sanquan_history_keep_seconds{job="sanquan",instance="a"}', values: 0+0x140}
      - {series: 'sanquan_history_backup_seconds{job="sanquan",instance="a"}', values: 60+0x140}
      - {series: 'sanquan_history_backup_seconds{job="sanquan",instance="b"}', values: 0+0x140}
      - {series: 'sanquan_history_backup_seconds{job="sanquan",instance="fresh"}', values: 0+60x140}
      - {series: 'sanquan_history_keep_seconds{job="sanquan-test",instance="c"}', values: 0+0x140}
      - {series: 'sanquan_history_backup_seconds{job="sanquan-test",instance="c"}', values: 0+0x140}
    alert_rule_test:
      - {alertname: SanquanArchiveBackupOld, eval_time: 20m, exp_alerts: []}
      - alertname: SanquanArchiveBackupOld
        eval_time: 130m
        exp_alerts:
          - exp_labels: {job: sanquan, severity: warning, instance: a}
            exp_annotations: {summary: "The archive node a has no backup within the kept period; run sanquan-node backup"}
          - exp_labels: {job: sanquan, severity: warning, instance: b}
            exp_annotations: {summary: "The archive node b has no backup within the kept period; run sanquan-node backup"}
  - interval: 1m
    input_series:
      - {series: 'up{job="services-sanquan",instance="a"}', values: 1+0x20 0+0x20}
    alert_rule_test:
      - {alertname: SanquanServiceDown, eval_time: 20m, exp_alerts: []}
      - alertname: SanquanServiceDown
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: services-sanquan, severity: critical, instance: a}
            exp_annotations: {summary: "a does not answer"}
  - interval: 1m
    input_series:
      - {series: 'sanquan_portal_ready{job="services-sanquan",instance="a"}', values: 1+0x20 0+0x20}
    alert_rule_test:
      - {alertname: SanquanPortalNotReady, eval_time: 20m, exp_alerts: []}
      - alertname: SanquanPortalNotReady
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: services-sanquan, severity: critical, instance: a}
            exp_annotations: {summary: "a has no ready node, or no room on its disk"}
  - interval: 1m
    input_series:
      - {series: 'sanquan_portal_requests_total{job="services-sanquan",instance="a",status="503"}', values: 0+0x20 0+9x20}
    alert_rule_test:
      - {alertname: SanquanPortalFailing, eval_time: 20m, exp_alerts: []}
      - alertname: SanquanPortalFailing
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: services-sanquan, severity: warning, instance: a}
            exp_annotations: {summary: "a fails over a tenth of its requests"}
  - interval: 1m
    input_series:
      - {series: 'sanquan_serve_ready{job="services-sanquan",instance="a"}', values: 1+0x20 0+0x20}
    alert_rule_test:
      - {alertname: SanquanDeliveryNotReady, eval_time: 20m, exp_alerts: []}
      - alertname: SanquanDeliveryNotReady
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: services-sanquan, severity: critical, instance: a}
            exp_annotations: {summary: "a is not ready to deliver"}
  - interval: 1m
    input_series:
      - {series: 'sanquan_serve_disk_free_bytes{job="services-sanquan",instance="a"}', values: 10000000000+0x20 100000000+0x20}
    alert_rule_test:
      - {alertname: SanquanServiceDiskLow, eval_time: 20m, exp_alerts: []}
      - alertname: SanquanServiceDiskLow
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: services-sanquan, severity: warning, instance: a}
            exp_annotations: {summary: "a has less than 2 GiB of disk left"}
  - interval: 1m
    input_series:
      - {series: 'sanquan_serve_stock_missing{job="services-sanquan",instance="a"}', values: 0+0x20 11+0x20}
    alert_rule_test:
      - {alertname: SanquanStockMissing, eval_time: 20m, exp_alerts: []}
      - alertname: SanquanStockMissing
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: services-sanquan, severity: critical, instance: a}
            exp_annotations: {summary: "a lacks editions; run sanquan doctor"}
  - interval: 1m
    input_series:
      - {series: 'sanquan_serve_stock_damaged{job="services-sanquan",instance="a"}', values: 0+0x20 1+0x20}
    alert_rule_test:
      - {alertname: SanquanStockDamaged, eval_time: 20m, exp_alerts: []}
      - alertname: SanquanStockDamaged
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: services-sanquan, severity: critical, instance: a}
            exp_annotations: {summary: "a has damaged editions; run sanquan doctor"}
  - interval: 1m
    input_series:
      - {series: 'sanquan_serve_undeliverable{job="services-sanquan",instance="a"}', values: 0+0x20 1+0x20}
    alert_rule_test:
      - {alertname: SanquanOfferUndeliverable, eval_time: 20m, exp_alerts: []}
      - alertname: SanquanOfferUndeliverable
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: services-sanquan, severity: warning, instance: a}
            exp_annotations: {summary: "a cannot deliver an asset that is on sale"}
  - interval: 1m
    input_series:
      - {series: 'sanquan_serve_stock_checked_timestamp_seconds{job="services-sanquan",instance="a"}', values: -3000000+0x1500}
      # The test's clock begins at 0, so -3000000 stands for "never". This one has read its stock, and was then restarted.
      - {series: 'sanquan_serve_stock_checked_timestamp_seconds{job="services-sanquan",instance="b"}', values: 1 -3000000+0x1500}
    alert_rule_test:
      - {alertname: SanquanStockUnchecked, eval_time: 20m, exp_alerts: []}
      - alertname: SanquanStockUnchecked
        eval_time: 25h
        exp_alerts:
          - exp_labels: {job: services-sanquan, severity: warning, instance: a}
            exp_annotations: {summary: "a has not read its whole stock for 30 days"}
  - interval: 1m
    input_series:
      - {series: 'node_systemd_unit_state{instance="a",name="sanquan-node-backup@one.service",state="failed"}', values: 0+0x20 1+0x20}
      - {series: 'node_systemd_unit_state{instance="a",name="sanquan-backup.service",state="inactive"}', values: 1+0x40}
      - {series: 'node_systemd_unit_state{instance="a",name="other-backup.service",state="failed"}', values: 1+0x40}
    alert_rule_test:
      - {alertname: SanquanJobFailed, eval_time: 20m, exp_alerts: []}
      - alertname: SanquanJobFailed
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, name: sanquan-node-backup@one.service, state: failed}
            exp_annotations: {summary: "sanquan-node-backup@one.service failed on a; run journalctl -u sanquan-node-backup@one.service there"}
  - interval: 1m
    input_series:
      - {series: 'sanquan_job_last_success_timestamp_seconds{instance="a",name="sanquan-mirror"}', values: 0+0x90}
      - {series: 'sanquan_job_max_age_seconds{instance="a",name="sanquan-mirror"}', values: 3600+0x90}
      - {series: 'sanquan_job_last_success_timestamp_seconds{instance="a",name="sanquan-watch"}', values: 0+60x90}
      - {series: 'sanquan_job_max_age_seconds{instance="a",name="sanquan-watch"}', values: 3600+0x90}
      - {series: 'node_systemd_unit_state{instance="a",name="sanquan-jobs.timer",state="active"}', values: 1+0x90}
      - {series: 'node_systemd_unit_state{instance="b",name="sanquan-jobs.timer",state="active"}', values: 1+0x90}
    alert_rule_test:
      - {alertname: SanquanJobOverdue, eval_time: 10m, exp_alerts: []}
      - alertname: SanquanJobOverdue
        eval_time: 80m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, name: sanquan-mirror}
            exp_annotations: {summary: "sanquan-mirror has no recent success on a; run sanquan doctor there"}
          - exp_labels: {severity: warning, instance: b, name: sanquan-jobs.timer, state: active}
            exp_annotations: {summary: "sanquan-jobs.timer has no recent success on b; run sanquan doctor there"}
