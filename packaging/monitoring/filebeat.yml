# An example for Filebeat 8. The services log to the journal; set "log-format = json" in /etc/ringmaster/ringnode.conf.
# Written after Filebeat's documentation; it has not been tried against a real Filebeat.
filebeat.inputs:
  - type: journald
    id: ringmaster
    syslog_identifiers: [ringnode]
    parsers:
      # The fields stay below "ringmaster": at the top, "event" is an object in the Elastic Common Schema.
      - ndjson:
          target: ringmaster
          add_error_key: true
    processors:
      - timestamp:
          field: ringmaster.time
          layouts: ['2006-01-02T15:04:05.000Z07:00']
      - rename:
          fields:
            - {from: ringmaster.message, to: message}
            - {from: ringmaster.level, to: log.level}
          ignore_missing: true
          fail_on_error: false

output.logstash:
  hosts: [logstash.example.org:5044]
