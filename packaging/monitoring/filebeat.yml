# An example for Filebeat 8, for a node that runs as: ringnode --log-format json ... 2>>/var/log/ringmaster/n1.json
# Written after Filebeat's documentation; it has not been tried against a real Filebeat.
filebeat.inputs:
  - type: filestream
    id: ringmaster
    paths: [/var/log/ringmaster/*.json]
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
