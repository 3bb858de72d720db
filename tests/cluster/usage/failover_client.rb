# SPDX-License-Identifier: GPL-3.0-or-later
# Uses redis-rb with the settings of the manual; see failover.py.

require "json"
require "redis"

settings = JSON.parse(ARGV.last)
login = { username: settings["username"], password: settings["password"] }
tls = settings["ca"] ? { ssl: true, ssl_params: { ca_file: settings["ca"] } } : {}
sentinels = settings["sentinels"].map { |host, port| { host:, port:, **login } }
client = Redis.new(url: "redis://ringmaster", sentinels:, timeout: 1, **tls, **login)

$stdout.sync = true
(0..).each do |number|
  node = client.info("ringmaster")["node"]
  client.set("redis-rb", number)
  puts "served by #{node}" if client.get("redis-rb") == number.to_s
rescue StandardError => error  # the library passes on the errors of a TLS handshake
  p error
end
