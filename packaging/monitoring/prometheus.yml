# An example for Prometheus: three nodes of a cluster with TLS and users.
# resources/manual/operating/monitoring.md says how to make the token.
# Relative paths start at this file. For nodes without TLS, leave out scheme, authorization and tls_config.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - alerts.yml

scrape_configs:
  - job_name: ringmaster
    scheme: https
    authorization:
      credentials_file: ringmaster.token # of a user with the role reader
    tls_config:
      ca_file: ca.crt # the cluster's authority
    static_configs:
      # Each host must be a name or an address in that node's certificate.
      - targets: [db1.example.org:8101, db2.example.org:8101, db3.example.org:8101]
        labels:
          cluster: ringmaster # the rules and the board group by this label
