# Alert rules for Prometheus. They expect the job "ringmaster" and the label "cluster", as in prometheus.yml.
# critical: clients are affected, or data is lost. warning: the cluster copes, but needs attention.
groups:
  - name: ringmaster
    rules:
      - alert: RingmasterKeysUnavailable
        expr: ringmaster_slots_unreadable > 0 or ringmaster_slots_unwritable > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: 'Some keys cannot be read or written through {{ $labels.instance }}.'
          description: 'Too few replicas are reachable. "ringctl status" shows which members are missing.'

      - alert: RingmasterStrictKeysUnavailable
        expr: |
          max by (cluster) (ringmaster_slots_strict_unavailable > 0)
            unless on (cluster) ALERTS{alertname="RingmasterKeysUnavailable"}
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: 'Some strict keys of {{ $labels.cluster }} cannot be read or written.'
          description: 'They lack a majority of their replicas. "ringctl health" says why, and what helps.'

      - alert: RingmasterRangesUnavailable
        expr: |
          max by (cluster) (ringmaster_slots_unlistable > 0)
            unless on (cluster) ALERTS{alertname=~"Ringmaster(Strict)?KeysUnavailable"}
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: 'Ranges of {{ $labels.cluster }} fail.'
          description: 'Too few primaries are reachable. "ringctl health" says why, and what helps.'

      - alert: RingmasterRequestsFail
        expr: |
          sum by (cluster) (rate(ringmaster_request_failures_total{error=~"quorum_not_met|deadline_passed|unavailable|read_only|damaged|internal"}[5m]))
            > 0.01 * sum by (cluster) (rate(ringmaster_requests_total[5m]))
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: 'More than 1 % of the requests to {{ $labels.cluster }} fail.'
          description: 'Mistakes of clients are not counted. "ringctl trace" shows which replicas did not answer.'

      - alert: RingmasterStoreNotWritable
        expr: ringmaster_storage_writable == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.instance }} takes no writes.'
          description: 'Its disk is full or has failed. After space is freed, the node recovers by itself.'

      - alert: RingmasterWritesLost
        expr: ringmaster_lost_slots > 0
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.instance }} reports that acknowledged writes may be lost.'
          description: 'Several replicas have lost their data folders. "ringctl status" says what to do.'

      - alert: RingmasterContradiction
        expr: ringmaster_contradictions_total > 0
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.instance }} has seen two different values under one version.'
          description: 'One of the values is lost. Keep the logs of all nodes. The alert ends when the node is restarted.'

      - alert: RingmasterNodeDown
        expr: up{job="ringmaster"} == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: 'Prometheus cannot read the metrics of {{ $labels.instance }}.'
          description: 'The node is down, or it refuses the token or has an invalid certificate.'

      - alert: RingmasterNodeNotServing
        expr: ringmaster_serving == 0 and ringmaster_slots_held > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} is on the ring but does not serve.'
          description: 'GET /health on that node gives the reason.'

      - alert: RingmasterMemberUnreachable
        expr: count by (cluster, peer) (ringmaster_peer_reachable == 0)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.peer }} cannot be reached by {{ $value }} of the nodes.'
          description: 'Start the member again, or replace it with "ringnode --replace".'

      - alert: RingmasterSlowRequests
        expr: |
          histogram_quantile(0.99,
            sum by (cluster, operation, le) (rate(ringmaster_request_duration_seconds_bucket{outcome="ok"}[5m]))) > 0.25
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'More than 1 % of the {{ $labels.operation }} requests to {{ $labels.cluster }} take over 250 ms.'
          description: 'Look for a slow disk or a slow link.'

      - alert: RingmasterDiskFillsUp
        expr: predict_linear(ringmaster_disk_free_bytes[1h], 6 * 3600) < 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: 'The disk of {{ $labels.instance }} will be full within six hours.'
          description: 'Free some space or add a node.'

      - alert: RingmasterDamagedRecords
        expr: ringmaster_damaged_records > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} has damaged records that no other replica has repaired.'
          description: 'Check its disk. GET /api/v1/stats names some of the keys.'

      - alert: RingmasterStoreDamaged
        expr: ringmaster_storage_damaged > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.instance }} cannot read parts of its store, and has not rebuilt it.'
          description: 'Its log says what the rebuild waits for.'

      - alert: RingmasterStoreRebuilt
        expr: ringmaster_store_rebuilds_total > 0
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} has rebuilt its damaged store.'
          description: 'Check its disk, and delete the damaged store that its log names. A restart ends this alert.'

      - alert: RingmasterHintsStuck
        expr: ringmaster_hints_owed > 0 and ringmaster_peer_reachable == 1
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} still keeps hints for {{ $labels.peer }}, which is reachable.'
          description: 'The member may be refusing writes, or be too slow to take them.'

      # A large store is scanned slowly while few of its records are due, so a small backlog may be old.
      - alert: RingmasterReapingBehind
        expr: ringmaster_reaper_overdue_seconds > 600 and ringmaster_reaper_backlog > 0.1 * ringmaster_keys
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: 'Tombstones pile up on {{ $labels.instance }}.'
          description: 'Reaping needs every member. "ringctl status" shows the backlog and what it waits for.'

      - alert: RingmasterExpiryBehind
        expr: ringmaster_expiry_overdue_seconds > 600
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: 'Expired values stay on the disk of {{ $labels.instance }}.'
          description: 'Reads do not return them. "ringctl status" shows the backlog and what it waits for.'

      - alert: RingmasterRepairSkipsKeys
        expr: ringmaster_repair_skipped_keys > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: 'Repair on {{ $labels.instance }} skips keys.'
          description: 'GET /api/v1/stats names them. Resolve them with "ringctl resolve".'

      - alert: RingmasterManySiblings
        expr: increase(ringmaster_siblings_warnings_total[1h]) > 0
        labels: {severity: warning}
        annotations:
          summary: 'A key on {{ $labels.instance }} has very many siblings.'
          description: 'A client writes without the context of a read. The log of the node names the key.'

      - alert: RingmasterRingsDiffer
        expr: max by (cluster) (ringmaster_ring_digest) != min by (cluster) (ringmaster_ring_digest)
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'The nodes of {{ $labels.cluster }} see different rings.'
          description: 'Some nodes have missed a change of the ring, probably because they are cut off.'

      - alert: RingmasterRingChangeStuck
        expr: |
          max by (cluster) (ringmaster_ring_changing) == 1
            and sum by (cluster) (rate(ringmaster_repair_objects_taken_total[10m])) == 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: 'A change of the ring of {{ $labels.cluster }} makes no progress.'
          description: '"ringctl status" shows the change and the members that are missing.'

      - alert: RingmasterCertificateExpires
        expr: ringmaster_certificate_expiry_timestamp_seconds - time() < 14 * 86400
        labels: {severity: warning}
        annotations:
          summary: 'The certificate of {{ $labels.instance }} expires within 14 days.'
          description: 'Renew it with "ringctl pki renew". The node needs no restart.'

      - alert: RingmasterOutboxDown
        expr: ringmaster_outbox_up == 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} cannot deliver to {{ $labels.outbox }}.'
          description: 'The lines wait in a bounded queue. The log of the node gives the reason.'

      - alert: RingmasterOutboxDrops
        expr: increase(ringmaster_outbox_dropped_total[10m]) > 0
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} drops lines for {{ $labels.outbox }}.'
          description: 'The receiver has been away for too long, or is too slow.'

      - alert: RingmasterKafkaDown
        expr: ringmaster_kafka_up == 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} cannot write to its Kafka topic.'
          description: 'Changes wait in the change log until it is full. "ringctl status" gives the reason.'

      - alert: RingmasterDiscoveryDown
        expr: ringmaster_discovery_up == 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} cannot use its registry.'
          description: 'Members serve as before, but new nodes cannot find them. "ringctl status" gives the reason.'

      # Each finding of "ringctl health", with its own severity, unless a rule above tells of the same cause.
      # This rule comes last, so that it sees their results.
      - alert: RingmasterFinding
        expr: |
          max by (cluster, code, severity, subject) (ringmaster_finding{severity!="notice"} > 0)
          unless on (cluster, code) (
            ringmaster_finding{code=~"node_down|server_down|no_answer|split"}
              and on (cluster) ALERTS{alertname=~"Ringmaster(NodeDown|MemberUnreachable)"}
            or ringmaster_finding{code=~"node_not_serving"}
              and on (cluster) ALERTS{alertname=~"RingmasterNodeNotServing"}
            or ringmaster_finding{code=~"(strict_)?keys_unavailable|ranges_unavailable"}
              and on (cluster) ALERTS{alertname=~"Ringmaster.*Unavailable"}
            or ringmaster_finding{code=~"requests_fail"}
              and on (cluster) ALERTS{alertname=~"RingmasterRequestsFail"}
            or ringmaster_finding{code=~"disk_full"}
              and on (cluster) ALERTS{alertname=~"RingmasterStoreNotWritable"}
            or ringmaster_finding{code=~"disk_fills_up"}
              and on (cluster) ALERTS{alertname=~"RingmasterDiskFillsUp"}
            or ringmaster_finding{code=~"writes_lost"}
              and on (cluster) ALERTS{alertname=~"RingmasterWritesLost"}
            or ringmaster_finding{code=~"damaged_records"}
              and on (cluster) ALERTS{alertname=~"Ringmaster(DamagedRecords|StoreDamaged)"}
            or ringmaster_finding{code=~"backlog"}
              and on (cluster) ALERTS{alertname=~"Ringmaster(HintsStuck|ReapingBehind|ExpiryBehind)"}
            or ringmaster_finding{code=~"certificate_expire[sd]"}
              and on (cluster) ALERTS{alertname=~"RingmasterCertificateExpires"}
          )
        for: 1m
        annotations:
          summary: '{{ $labels.cluster }} has the finding {{ $labels.code }}{{ with $labels.subject }} on {{ . }}{{ end }}.'
          description: '"ringctl health" shows its effect and its remedy.'
