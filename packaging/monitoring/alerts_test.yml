# Run with: promtool test rules alerts_test.yml
# In the first hour a cluster is well, apart from mistakes of clients, a short loss of a link and a ring change that makes
# progress. In the second hour everything goes wrong.
rule_files: [alerts.yml]

tests:
  - interval: 1m
    input_series:
      - series: 'ringmaster_slots_unreadable{cluster="c", instance="n1"}'
        values: 0x60 4096x60
      - series: 'ringmaster_slots_unwritable{cluster="c", instance="n1"}'
        values: 0x120
      - series: 'ringmaster_requests_total{cluster="c", instance="n1", operation="get"}'
        values: 0+1000x120
      - series: 'ringmaster_request_failures_total{cluster="c", instance="n1", error="quorum_not_met"}'
        values: 0+1x60 160+100x59
      - series: 'ringmaster_request_failures_total{cluster="c", instance="n1", error="precondition_failed"}'
        values: 0+500x120
      - series: 'ringmaster_storage_writable{cluster="c", instance="n1"}'
        values: 1x60 0x60
      - series: 'ringmaster_lost_slots{cluster="c", instance="n1"}'
        values: 0x60 1024x60
      - series: 'ringmaster_contradictions_total{cluster="c", instance="n1"}'
        values: 0x60 1x60
      - series: 'ringmaster_serving{cluster="c", instance="n1"}'
        values: 1x60 0x60
      - series: 'ringmaster_slots_held{cluster="c", instance="n1"}'
        values: 65536x120
      - series: 'ringmaster_peer_reachable{cluster="c", instance="n1", peer="n2"}'
        values: 1x120
      - series: 'ringmaster_peer_reachable{cluster="c", instance="n1", peer="n3"}'
        values: 1x30 0x1 1x27 0x60
      - series: 'ringmaster_hints_owed{cluster="c", instance="n1", peer="n2"}'
        values: 0x60 5x60
      - series: 'ringmaster_hints_owed{cluster="c", instance="n1", peer="n3"}'
        values: 0x60 5x60
      - series: 'ringmaster_request_duration_seconds_bucket{cluster="c", instance="n1", operation="get", outcome="ok", le="0.131072"}'
        values: 0+1000x60 60900+900x59
      - series: 'ringmaster_request_duration_seconds_bucket{cluster="c", instance="n1", operation="get", outcome="ok", le="1.048576"}'
        values: 0+1000x120
      - series: 'ringmaster_request_duration_seconds_bucket{cluster="c", instance="n1", operation="get", outcome="ok", le="+Inf"}'
        values: 0+1000x120
      - series: 'ringmaster_disk_free_bytes{cluster="c", instance="n1"}'
        values: 70000x60 69000-1000x59
      - series: 'ringmaster_damaged_records{cluster="c", instance="n1"}'
        values: 0x60 2x60
      - series: 'ringmaster_storage_damaged{cluster="c", instance="n1"}'
        values: 0x60 1x60
      - series: 'ringmaster_store_rebuilds_total{cluster="c", instance="n1"}'
        values: 0x60 1x60
      - series: 'ringmaster_keys{cluster="c", instance="n1"}'
        values: 1000000x120
      - series: 'ringmaster_reaper_backlog{cluster="c", instance="n1"}'
        values: 500x60 200000x60
      - series: 'ringmaster_reaper_overdue_seconds{cluster="c", instance="n1"}'
        values: 900x120
      - series: 'ringmaster_expiry_overdue_seconds{cluster="c", instance="n1"}'
        values: 1x60 60+60x59
      - series: 'ringmaster_repair_skipped_keys{cluster="c", instance="n1"}'
        values: 0x60 1x60
      - series: 'ringmaster_siblings_warnings_total{cluster="c", instance="n1"}'
        values: 0x90 1x30
      - series: 'ringmaster_ring_digest{cluster="c", instance="n1"}'
        values: 7x60 8x60
      - series: 'ringmaster_ring_changing{cluster="c", instance="n1"}'
        values: 1x120
      - series: 'ringmaster_repair_objects_taken_total{cluster="c", instance="n1"}'
        values: 0+100x60 6000x60
      - series: 'ringmaster_certificate_expiry_timestamp_seconds{cluster="c", instance="n1"}'
        values: 1215000x120
      - series: 'ringmaster_kafka_up{cluster="c", instance="n1"}'
        values: 1x60 0x60
      - series: 'ringmaster_discovery_up{cluster="c", instance="n1"}'
        values: 1x60 0x60
      - series: 'ringmaster_outbox_up{cluster="c", instance="n1", outbox="syslog"}'
        values: 1x60 0x60
      - series: 'ringmaster_outbox_dropped_total{cluster="c", instance="n1", outbox="syslog"}'
        values: 0x60 10+10x59
      - series: 'up{cluster="c", instance="n2", job="ringmaster"}'
        values: 1x60 0x60
      - series: 'ringmaster_ring_digest{cluster="c", instance="n3"}'
        values: 7x120
      # A standby node does not serve, and that is no problem.
      - series: 'ringmaster_serving{cluster="c", instance="n4"}'
        values: 0x120
      - series: 'ringmaster_slots_held{cluster="c", instance="n4"}'
        values: 0x120

    promql_expr_test:
      - expr: count_over_time(ALERTS{alertstate="firing"}[1h])
        eval_time: 60m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 119m
        exp_samples:
          - {labels: '{alertname="RingmasterKeysUnavailable"}', value: 1}
          - {labels: '{alertname="RingmasterRequestsFail"}', value: 1}
          - {labels: '{alertname="RingmasterStoreNotWritable"}', value: 1}
          - {labels: '{alertname="RingmasterWritesLost"}', value: 1}
          - {labels: '{alertname="RingmasterContradiction"}', value: 1}
          - {labels: '{alertname="RingmasterNodeDown"}', value: 1}
          - {labels: '{alertname="RingmasterNodeNotServing"}', value: 1}
          - {labels: '{alertname="RingmasterMemberUnreachable"}', value: 1}
          - {labels: '{alertname="RingmasterSlowRequests"}', value: 1}
          - {labels: '{alertname="RingmasterDiskFillsUp"}', value: 1}
          - {labels: '{alertname="RingmasterDamagedRecords"}', value: 1}
          - {labels: '{alertname="RingmasterStoreDamaged"}', value: 1}
          - {labels: '{alertname="RingmasterStoreRebuilt"}', value: 1}
          - {labels: '{alertname="RingmasterHintsStuck"}', value: 1}
          - {labels: '{alertname="RingmasterReapingBehind"}', value: 1}
          - {labels: '{alertname="RingmasterExpiryBehind"}', value: 1}
          - {labels: '{alertname="RingmasterRepairSkipsKeys"}', value: 1}
          - {labels: '{alertname="RingmasterManySiblings"}', value: 1}
          - {labels: '{alertname="RingmasterRingsDiffer"}', value: 1}
          - {labels: '{alertname="RingmasterRingChangeStuck"}', value: 1}
          - {labels: '{alertname="RingmasterCertificateExpires"}', value: 1}
          - {labels: '{alertname="RingmasterOutboxDown"}', value: 1}
          - {labels: '{alertname="RingmasterOutboxDrops"}', value: 1}
          - {labels: '{alertname="RingmasterKafkaDown"}', value: 1}
          - {labels: '{alertname="RingmasterDiscoveryDown"}', value: 1}

    alert_rule_test:
      - alertname: RingmasterMemberUnreachable
        eval_time: 119m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: c, peer: n3}
            exp_annotations:
              summary: n3 cannot be reached by 1 of the nodes.
              description: Start the member again, or replace it with "ringnode --replace".

  # Cluster s has lost two servers, which costs it strict keys and ranges. Cluster r lacks only ranges, and k all keys.
  # Cluster b has an old backup and a node that a job restarts; Prometheus does not scrape its dead server.
  - interval: 1m
    input_series:
      - {series: 'up{cluster="s", instance="n4", job="ringmaster"}', values: 0x10}
      - {series: 'ringmaster_finding{cluster="s", instance="n1", code="server_down", severity="critical", subject="db4"}', values: 1x10}
      - {series: 'ringmaster_slots_strict_unavailable{cluster="s", instance="n1"}', values: 4096x10}
      - {series: 'ringmaster_slots_strict_unavailable{cluster="s", instance="n2"}', values: 4096x10}
      - {series: 'ringmaster_slots_unlistable{cluster="s", instance="n1"}', values: 4096x10}
      - {series: 'ringmaster_slots_unlistable{cluster="r", instance="n1"}', values: 4096x10}
      - {series: 'ringmaster_finding{cluster="r", instance="n1", code="ranges_unavailable", severity="critical"}', values: 1x10}
      - {series: 'ringmaster_slots_unreadable{cluster="k", instance="n1"}', values: 65536x10}
      - {series: 'ringmaster_slots_strict_unavailable{cluster="k", instance="n1"}', values: 65536x10}
      - {series: 'ringmaster_finding{cluster="b", instance="n1", code="backup_old", severity="warning"}', values: 1x10}
      - {series: 'ringmaster_finding{cluster="b", instance="n2", code="backup_old", severity="warning"}', values: 1x10}
      - {series: 'ringmaster_finding{cluster="b", instance="n1", code="node_down", severity="notice", subject="db2"}', values: 1x10}
      - {series: 'ringmaster_finding{cluster="b", instance="n1", code="server_down", severity="warning", subject="db3"}', values: 1x10}

    promql_expr_test:
      - expr: count by (cluster, alertname) (ALERTS{alertstate="firing"})
        eval_time: 9m
        exp_samples:
          - {labels: '{cluster="s", alertname="RingmasterNodeDown"}', value: 1}
          - {labels: '{cluster="s", alertname="RingmasterStrictKeysUnavailable"}', value: 1}
          - {labels: '{cluster="r", alertname="RingmasterRangesUnavailable"}', value: 1}
          - {labels: '{cluster="k", alertname="RingmasterKeysUnavailable"}', value: 1}
          - {labels: '{cluster="b", alertname="RingmasterFinding"}', value: 2}

    alert_rule_test:
      - alertname: RingmasterFinding
        eval_time: 9m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: b, code: backup_old}
            exp_annotations:
              summary: b has the finding backup_old.
              description: '"ringctl health" shows its effect and its remedy.'
          - exp_labels: {severity: warning, cluster: b, code: server_down, subject: db3}
            exp_annotations:
              summary: b has the finding server_down on db3.
              description: '"ringctl health" shows its effect and its remedy.'
