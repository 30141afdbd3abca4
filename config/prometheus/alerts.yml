groups:
  - name: quorate
    rules:
      - alert: NoFinality
        expr: changes(finality_height[30s]) == 0
        for: 10s # what was scraped once has not changed either
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} has seen no block become final for 30 s"
          description: "Ask the node why it waits: quorate status, or the RPC method consensus.state."

      - alert: NodeDown
        expr: up{job="quorate"} == 0
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} does not answer its scrapes"

      - alert: ValidatorDoesNotSign
        expr: consensus_signing == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "the validator {{ $labels.instance }} signs nothing: {{ $labels.reason }}"
          description: "quorate diagnose, asked of that node, says what to do."

      - alert: ValidatorMissing
        expr: consensus_validator_silence_seconds > 30 or increase(consensus_vote_missing_total[1m]) > 10
        for: 30s
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} misses the votes of {{ $labels.validator }}"
          description: "quorate diagnose, asked of that validator, says whether it signs; if it does not answer, it is down."

      - alert: EvidenceSeen
        expr: increase(byzantine_nodes_detected_total[10m]) > 0
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} saw a validator break a rule: {{ $labels.reason }}"

      - alert: DiskFilling
        expr: disk_free_bytes / disk_total_bytes < 0.1 or (predict_linear(disk_free_bytes[6h], 86400) < 0 and disk_free_bytes offset 6h)
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "the disk of {{ $labels.instance }} is nearly full, or will be within a day"

      - alert: DatabaseDamaged
        expr: storage_damaged_files > 0
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} cannot read a part of its database"
          description: "quorate diagnose, asked of that node, names the files and says what to do."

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
          summary: "the clock of {{ $labels.instance }} is {{ $value }} s ahead of those of most validators"
          description: "Blocks more than 2 s ahead of a validator's clock wait: synchronise the time of this machine."

      - alert: ValidatorClockDrift
        expr: max by (validator) (abs(validator_clock_offset_seconds)) > 1
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "the clock of {{ $labels.validator }} is {{ $value }} s off those of most validators"
          description: "Synchronise the time of its machine."
