// SPDX-License-Identifier: GPL-3.0-or-later
// librdkafka's mock broker, which speaks Kafka's protocol, as a program: kafka_mock_broker TOPIC PARTITIONS.
//
// Prints its address, then obeys one command a line and answers "ok". Ends with its standard input.
//
//   down, up     closes all connections and refuses new ones; accepts them again. The records remain
//   fail CODE    answers the next produce request with this error code of Kafka's protocol
//
// The mock keeps only the last 5 MiB of each partition, and does not compact.
#include <iostream>
#include <librdkafka/rdkafka.h>
#include <string>

// Must follow rdkafka.h.
#include <librdkafka/rdkafka_mock.h>

int main(int argc, char** argv)
{
    constexpr int broker = 1;
    constexpr int16_t produceRequest = 0;
    if (argc != 3) {
        std::cerr << "usage: kafka_mock_broker TOPIC PARTITIONS\n";
        return 2;
    }
    rd_kafka_conf_t* configuration = rd_kafka_conf_new();
    rd_kafka_conf_set_log_cb(configuration, nullptr);
    rd_kafka_t* handle = rd_kafka_new(RD_KAFKA_PRODUCER, configuration, nullptr, 0);
    rd_kafka_mock_cluster_t* cluster = handle ? rd_kafka_mock_cluster_new(handle, 1) : nullptr;
    if (!cluster || rd_kafka_mock_topic_create(cluster, argv[1], std::stoi(argv[2]), 1))
        return 1;
    std::cout << rd_kafka_mock_cluster_bootstraps(cluster) << std::endl;
    for (std::string command; std::cin >> command; std::cout << "ok" << std::endl) {
        int code = 0;
        if (command == "down")
            rd_kafka_mock_broker_set_down(cluster, broker);
        else if (command == "up")
            rd_kafka_mock_broker_set_up(cluster, broker);
        else if (command == "fail" && std::cin >> code)
            rd_kafka_mock_push_request_errors(cluster, produceRequest, 1, code);
        else
            break;
    }
    rd_kafka_mock_cluster_destroy(cluster);
    rd_kafka_destroy(handle);
    return 0;
}
