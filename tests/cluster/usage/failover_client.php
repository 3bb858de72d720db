<?php // SPDX-License-Identifier: GPL-3.0-or-later
// Uses Predis with the settings of the manual; see failover.py.

require "Predis/Autoloader.php";
Predis\Autoloader::register();

$settings = json_decode(end($argv), true);
$options = ["timeout" => 1, "read_write_timeout" => 1];
if (isset($settings["ca"]))
    $options += ["scheme" => "tls", "ssl" => ["cafile" => $settings["ca"]],
                 "username" => $settings["username"], "password" => $settings["password"]];
$sentinels = array_map(fn($node) => new Predis\Connection\Parameters(["host" => $node[0], "port" => $node[1]] + $options),
                       $settings["sentinels"]);
$connect = fn() => new Predis\Client($sentinels, ["replication" => "sentinel", "service" => "ringmaster", "parameters" => $options]);
$client = $connect();

for ($number = 0;; ++$number) {
    try {
        $client->set("Predis", $number);
        if ($client->get("Predis") === "$number" && preg_match("/^node:(\S+)/m", $client->executeRaw(["INFO", "ringmaster"]), $node))
            echo "served by $node[1]\n";
    } catch (Predis\PredisException $error) {
        echo $error->getMessage(), "\n";
        if (str_contains($error->getMessage(), "No sentinel server available"))
            $client = $connect();
    }
}
