groups:
  - name: quorate
    rules:
      # Only the node knows the block interval, which may be longer than 30 s.
      - alert: NoFinality
        expr: changes(finality_height[30s]) == 0 unless on (job, instance) finality_overdue == 0 unless on (job, instance) max_over_time(health_findings{code="genesis"}[30s]) > 0
        for: 10s # a series with a single sample also has no changes
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} has finalized no block for 30 s"
          description: "Run quorate status, or call consensus.state, to see what the node is waiting for."

      - alert: PartialProgress
        expr: health_findings{code="starved"} > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} finalizes blocks, but they leave out some leaders or its pending transactions"
          description: "Run quorate diagnose against that node."

      - alert: NodeDown
        expr: up{job="quorate"} == 0
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} cannot be scraped"

      - alert: ValidatorRemoved
        expr: health_findings{code=~"jailed|tombstoned|expelled"} > 0
        labels:
          severity: critical
        annotations:
          summary: "the validator {{ $labels.instance }} is {{ $labels.code }}"
          description: "Run quorate diagnose against that node. A restart does not help."

      - alert: FaultToleranceLost
        expr: health_findings{code="tolerance"} > 0
        labels:
          severity: warning
        annotations:
          summary: "the chain of {{ $labels.instance }} no longer tolerates a Byzantine validator"
          description: "A validator was removed permanently. Have the members admit a replacement."

      - alert: ValidatorCloned
        expr: health_findings{code="clone"} > 0
        # While a spare node takes over, both nodes may be connected with the key.
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} sees two nodes with the keys of one validator"
          description: "Run quorate diagnose against that node, and have the validator's operator stop one of the two."

      # Prometheus begins the wait of "for" anew when a label changes. This rule and the next two therefore drop the label that
      # holds the cause, and their summaries look it up.
      - alert: ValidatorMisconfigured
        expr: max without (code) (health_findings{code=~"left|not_joined|next_key"}) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} runs with --validator, but the coming validator sets lack its key:{{ range printf `health_findings{job=%q,instance=%q,code=~'left|not_joined|next_key'} > 0` $labels.job $labels.instance | query }} {{ .Labels.code }}{{ end }}"
          description: "Run quorate diagnose against that node."

      # Nobody is waiting for the votes of a validator that has not joined yet, or has left. A spare node waits for its signer.
      - alert: ValidatorDoesNotSign
        expr: max without (reason) (consensus_signing{reason!~"awaiting_genesis|joining|not_joined|not_in_set|next_key|left|signer_busy"}) == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "the validator {{ $labels.instance }} is not signing:{{ range printf `consensus_signing{job=%q,instance=%q} == 0` $labels.job $labels.instance | query }} {{ .Labels.reason }}{{ end }}"
          description: "Run quorate diagnose against that node."

      - alert: SignerFails
        expr: max without (reason) (consensus_signing{reason=~"signer_(absent|slow|refuses)"}) == 0
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "the validator {{ $labels.instance }} gets no signatures:{{ range printf `consensus_signing{job=%q,instance=%q} == 0` $labels.job $labels.instance | query }} {{ .Labels.reason }}{{ end }}"
          description: "Run quorate diagnose against that node, and read the signer's log. The node resumes by itself."

      # Every node reports on every validator. The maximum makes one alert of these reports.
      - alert: ValidatorMissing
        expr: max by (job, validator) (consensus_validator_silence_seconds) > 30 or max by (job, validator) (increase(consensus_vote_missing_total[1m])) > 10
        for: 30s
        labels:
          severity: warning
        annotations:
          summary: "votes of the validator {{ $labels.validator }} are missing"
          description: "Run quorate diagnose against that validator to see whether it is signing. If it does not respond, it is down."

      - alert: EvidenceSeen
        expr: max by (job, reason) (increase(byzantine_nodes_detected_total[10m])) > 0
        labels:
          severity: critical
        annotations:
          summary: "a validator has misbehaved: {{ $labels.reason }}"
          description: "Run quorate forensics, which names the validator."

      # Other Java programs export the same disk metrics, and only a node has quorate_build_info.
      - alert: DiskFilling
        expr: disk_free_bytes / disk_total_bytes < 0.1 and on (job, instance) quorate_build_info
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "the disk of {{ $labels.instance }} that holds {{ $labels.path }} is nearly full"

      # The forecast of a node that has just started rests on a few minutes, so it must hold for an hour.
      - alert: DiskFullSoon
        expr: storage_time_to_full_seconds < 7 * 86400
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "the disk of {{ $labels.instance }} will be full in {{ $value | humanizeDuration }}"
          description: "At the present rate, the node then refuses transactions. Enlarge the disk, or use --pruning."

      # A balance refills while it is spent, so its level may change back and forth. The maximum makes one alert of that.
      - alert: RunningOut
        expr: max_over_time(headroom_level[5m]) == 1
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} is running out of {{ $labels.resource }}"
          description: "Run quorate diagnose against that node, which says what is left and what to do."

      - alert: Exhausted
        expr: max_over_time(headroom_level[5m]) == 2
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} has run out of {{ $labels.resource }}"
          description: "Calls that need it are refused, or soon will be. Run quorate diagnose against that node."

      - alert: DatabaseDamaged
        expr: storage_damaged_files > 0
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} cannot read a part of its database"
          description: "Run quorate diagnose against that node for the damaged files and the recovery steps."

      - alert: DiskStalled
        expr: max_over_time(storage_stall_seconds[5m]) > 0
        labels:
          severity: warning
        annotations:
          summary: "the disk of {{ $labels.instance }} has blocked a write for {{ $value }} s"
          description: "Check the disk of its base path. After a stall the node catches up by itself."

      - alert: ClockDrift
        expr: abs(clock_offset_seconds) > 1
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "the clock of {{ $labels.instance }} differs by {{ $value }} s from most validators' clocks"
          description: "Validators delay their vote on a block more than 2 s ahead of their clock. Check NTP on this machine."

      - alert: ValidatorClockDrift
        expr: max by (job, validator) (abs(validator_clock_offset_seconds)) > 1
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "the clock of {{ $labels.validator }} differs by {{ $value }} s from most validators' clocks"
          description: "Check NTP on that validator's machine."

      # In the last 14 days, or in the last quarter of the lifetime if that is shorter, as in the node's log.
      - alert: CertificateExpiring
        expr: (rpc_certificate_not_after_seconds - time() >= 0) < clamp_max((rpc_certificate_not_after_seconds - rpc_certificate_not_before_seconds) / 4, 14 * 86400)
        labels:
          severity: warning
        annotations:
          summary: "the TLS certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}"
          description: "Renew it, and replace its files. The node needs no restart."

      - alert: CertificateInvalid
        expr: rpc_certificate_not_after_seconds < time() or rpc_certificate_not_before_seconds > time()
        labels:
          severity: critical
        annotations:
          summary: "the TLS certificate of {{ $labels.instance }} has expired or is not valid yet"
          description: "Callers refuse to connect. Run quorate diagnose on that node's machine."

      - alert: CertificateReloadFailed
        expr: rpc_certificate_reload_failed > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} cannot use its new TLS files, and still serves the previous certificate"
          description: "The node's log has the reason. Correct the files before you restart the node."

      - alert: WebhookFailing
        expr: webhook_failing > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} cannot deliver notifications to the webhook {{ $labels.receiver }}"
          description: "Approvers may miss requests. Run quorate diagnose against that node for the reason."

      - alert: NotificationsDropped
        expr: increase(webhook_dropped_total[1h]) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has given up notifications to the webhook {{ $labels.receiver }}"
          description: "The node's log names them. Tell the approvers to look at that node's dashboard."

      - alert: RequestWaiting
        expr: approval_requests_waiting > 0 and approval_longest_wait_seconds > 60
        labels:
          severity: info
        annotations:
          summary: "requests that wait for a vote of the member of {{ $labels.instance }}: {{ $value }}"
          description: "Tell the approvers. They see the requests in that node's dashboard, or with quorate approval list --waiting."
