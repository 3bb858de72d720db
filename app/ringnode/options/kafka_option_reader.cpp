// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/kafka/kafka_option_reader.h"

namespace ringmaster::cli {

using namespace Qt::StringLiterals;

const QList<OptionSpec>& kafkaSpecs()
{
    static const QList<OptionSpec> specs{
        {u"log"_s, u"kafka:BROKERS/TOPIC"_s,
         u"also write every change of a key to a topic of Kafka. BROKERS is HOST:PORT,...; if it is empty, "
         "$BROKER_LIST or 127.0.0.1:9092. While the brokers are away, changes wait in the change log (then "
         "1G by default)"_s},
        {u"kafka-properties"_s, u"FILE"_s,
         u"properties of librdkafka, one name=value a line, for example for TLS and SASL"_s},
        {u"kafka-load"_s, u"DURATION"_s,
         u"a node without data first reads the topic, for at most this long, and takes from it what the "
         "other members confirm (default: it gets everything from the members)"_s},
    };
    return specs;
}

void readKafkaOptions(ValueReader& from, const QMap<QString, QString>& environment, const ReadFile& readFile,
                      NodeOptions& to)
{
    using namespace std::chrono_literals;
    const QString log = u"log"_s;
    const QString properties = u"kafka-properties"_s;
    const QString load = u"kafka-load"_s;
    const QString changeLog = u"change-log"_s;
    for (const QString& option : {properties, load}) {
        if (from.has(option) && !from.has(log))
            from.fail(option, u"has no effect without --log kafka:BROKERS/TOPIC."_s);
    }
    if (!from.has(log))
        return;
    Result<KafkaOptions> kafka = parseKafkaTarget(from.text(log), environment.value(u"BROKER_LIST"_s));
    if (!kafka)
        return from.fail(log, kafka.error().message);
    if (from.has(properties)) {
        const auto parsed = readFile(from.text(properties)).and_then(parseKafkaProperties);
        if (!parsed)
            return from.fail(properties, parsed.error().message);
        kafka->properties = *parsed;
    }
    kafka->loadWithin = from.duration(load, 0s, 1s, 24h);
    kafka->spoolFolder = to.store.directory;
    to.host.kafka = *kafka;

    if (!from.has(changeLog))
        to.host.changeLogBytes = qint64{1} << 30;
    else if (to.host.changeLogBytes == 0)
        from.fail(changeLog, u"cannot be 0 with --log: changes wait there for the brokers."_s);
}

} // namespace ringmaster::cli
