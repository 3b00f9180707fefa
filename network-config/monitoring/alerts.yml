# docs/reference/incidents.md says what to do about each alert. Give each network a job of its own, whose name begins with sanquan.
groups:
  - name: sanquan
    rules:
      - alert: SanquanNodeDown
        expr: up{job=~"sanquan.*"} == 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} does not answer"}
      - alert: SanquanNoQuorum
        expr: max by (job) (sanquan_quorum_margin) < 0
        for: 30s
        labels: {severity: critical}
        annotations: {summary: "No monitored node sees a quorum"}
      - alert: SanquanNoMargin
        expr: max by (job) (sanquan_quorum_margin) == 0 and max by (job) (sanquan_validators - sanquan_validators_needed) > 0
        for: 2m
        labels: {severity: critical}
        annotations: {summary: "One more failure stops the ledger"}
      - alert: SanquanValidatorNotVoting
        expr: min by (job, validator) (sanquan_validator_voting) == 0
        for: 2m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.validator }} is not connected to every node, or does not vote"}
      - alert: SanquanNotReady
        expr: sanquan_ready == 0
        for: 2m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} is stalled, behind or cut off"}
      - alert: SanquanDiverged
        expr: sanquan_diverged == 1
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} disagrees with a certified block"}
      - alert: SanquanHalted
        expr: sanquan_halted == 1
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} has proof that too many validators are faulty"}
      - alert: SanquanEvidence
        expr: sanquan_validator_evidence_total > 0
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.validator }} signed conflicting messages"}
      - alert: SanquanKeyUsedTwice
        expr: max by (job, peer) (sanquan_key_used_twice) == 1
        labels: {severity: critical}
        annotations: {summary: "Two processes may run with the key of {{ $labels.peer }}"}
      - alert: SanquanInvariantBroken
        expr: sanquan_invariant_alarms_total > 0
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} rolled back a breach of an invariant"}
      - alert: SanquanSignatureTableWrong
        expr: sanquan_signature_table_alarm == 1
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} found one of its signature tables wrong"}
      - alert: SanquanStorageFault
        expr: sanquan_storage_faults_total{store!~"index.*"} > 0 or increase(sanquan_storage_faults_total[1h]) > 0
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} met damage or a disk error in {{ $labels.store }}"}
      - alert: SanquanPruningHeld
        expr: sanquan_history_problem == 1
        for: 1h
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} cannot prune, or cannot be an archive node; run sanquan doctor"}
      - alert: SanquanOneArchive
        expr: sanquan_history_keep_seconds > 0 and (sanquan_history_confirmations_needed < 2 or sanquan_history_confirming_archives < 2)
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "Pruning on {{ $labels.instance }} rests on one archive node at most; run sanquan doctor"}
      - alert: SanquanArchiveBackupOld
        expr: time() - sanquan_history_backup_seconds > on (job) group_left min by (job) (sanquan_history_keep_seconds > 0)
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "The archive node {{ $labels.instance }} has no backup within the kept period; run sanquan-node backup"}
      - alert: SanquanFileDamaged
        expr: sanquan_damaged_file == 1
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} has the damaged file {{ $labels.file }}"}
      - alert: SanquanFileRepaired
        expr: increase(sanquan_repaired_files_total[1d]) > 0 or (sanquan_repaired_files_total > 0 unless sanquan_repaired_files_total offset 1d)
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} repaired a damaged file; check its disk"}
      - alert: SanquanDataUnchecked
        expr: time() - (sanquan_data_checked_seconds > 0) > 30 * 86400
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} has not checked all its data for 30 days"}
      - alert: SanquanDiskLow
        expr: sanquan_disk_free_bytes < 8 * 2^30
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} has less than 8 GiB of disk left"}
      - alert: SanquanDiskNearlyFull
        expr: sanquan_disk_free_bytes < 2^30
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} has less than 1 GiB of disk left"}
      - alert: SanquanVoteDeviceFailing
        expr: sanquan_vote_device_failing == 1
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} abstains, because the device of its vote key does not sign; run sanquan doctor"}
      - alert: SanquanCertificateEnds
        expr: sanquan_certificate_end_seconds - time() < 30 * 86400
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "The {{ $labels.port }} certificate of {{ $labels.instance }} has less than 30 days left; run sanquan node renew-certificate on its machine"}
      - alert: SanquanClocksDiffer
        expr: max by (job) (sanquan_clock_skew_ms) > 250
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "Clocks differ, and sanquan doctor names the wrong one"}
      - alert: SanquanSlowFinality
        expr: histogram_quantile(0.99, rate(sanquan_submit_seconds_bucket[5m])) > 2.5
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "Clients of {{ $labels.instance }} wait over 2.5 s for finality"}
  # Portals, hosts and sellers' services. The name of their job begins with services-sanquan.
  - name: sanquan-services
    rules:
      - alert: SanquanServiceDown
        expr: up{job=~"services-sanquan.*"} == 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} does not answer"}
      - alert: SanquanPortalNotReady
        expr: sanquan_portal_ready == 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} has no ready node, or no room on its disk"}
      - alert: SanquanPortalFailing
        expr: sum by (job, instance) (rate(sanquan_portal_requests_total{status=~"5.."}[5m])) / sum by (job, instance) (rate(sanquan_portal_requests_total[5m])) > 0.1
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} fails over a tenth of its requests"}
      - alert: SanquanDeliveryNotReady
        expr: sanquan_serve_ready == 0 unless sanquan_serve_on_duty == 0
        for: 2m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} is not ready to deliver"}
      - alert: SanquanServiceDiskLow
        expr: (sanquan_serve_disk_free_bytes or sanquan_portal_disk_free_bytes) < 2 * 2^30
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} has less than 2 GiB of disk left"}
      - alert: SanquanStockMissing
        expr: sanquan_serve_stock_missing > 0
        for: 5m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} lacks editions; run sanquan doctor"}
      - alert: SanquanStockDamaged
        expr: sanquan_serve_stock_damaged > 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} has damaged editions; run sanquan doctor"}
      - alert: SanquanOfferUndeliverable
        expr: sanquan_serve_undeliverable > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} cannot deliver an asset that is on sale"}
      - alert: SanquanStockUnchecked
        # The timestamp is 0 after each start, until the whole stock has been read.
        expr: time() - max_over_time(sanquan_serve_stock_checked_timestamp_seconds[30d]) > 30 * 86400 and sanquan_serve_stock_checked_timestamp_seconds
        for: 1d
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} has not read its whole stock for 30 days"}
  # This needs Prometheus's node exporter on each machine, with its collectors for systemd and for text files.
  - name: sanquan-jobs
    rules:
      - alert: SanquanJobFailed
        expr: node_systemd_unit_state{name=~"sanquan-.*(backup|mirror|watch).*", state="failed"} == 1
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.name }} failed on {{ $labels.instance }}; run journalctl -u {{ $labels.name }} there"}
      - alert: SanquanJobOverdue
        expr: >
          time() - sanquan_job_last_success_timestamp_seconds > sanquan_job_max_age_seconds
          or (node_systemd_unit_state{name="sanquan-jobs.timer", state="active"} unless on (instance) sanquan_job_max_age_seconds)
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.name }} has no recent success on {{ $labels.instance }}; run sanquan doctor there"}
