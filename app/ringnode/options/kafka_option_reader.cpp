// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringnode/options/kafka_option_reader.h"

namespace ringmaster::cli {

using namespace Qt::StringLiterals;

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
