// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/kafka/kafka_options.h"

#include "nodecore/base/typed_text.h"
#include "nodecore/io/stream/address.h"

#include <QRegularExpression>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// The rule of Kafka's brokers.
bool isTopicName(const QString& text)
{
    static const QRegularExpression name(uR"(\A(?!\.\.?\z)[A-Za-z0-9._-]{1,249}\z)"_s);
    return name.match(text).hasMatch();
}

// Other values would lose records, change their order, or send them elsewhere.
bool isSetByTheNode(QString property)
{
    static const QStringList fixed =
        u"bootstrap.servers metadata.broker.list enable.idempotence acks request.required.acks "
        "message.timeout.ms delivery.timeout.ms partitioner transactional.id delivery.report.only.error "
        "enable.partition.eof auto.offset.reset group.id test.mock.num.brokers"_s.split(u' ');
    if (property.startsWith("topic."_L1)) // librdkafka ignores this prefix
        property.remove(0, 6);
    return fixed.contains(property);
}

} // namespace

Result<KafkaOptions> parseKafkaTarget(const QString& text, const QString& defaultBrokers)
{
    const auto malformed = [](const QString& part, const QString& what) {
        return failure(
            ErrorCode::Malformed,
            u"\"%1\" is not %2. Write kafka:BROKERS/TOPIC, such as kafka:k1:9092,k2:9092/writes."_s.arg(
                part.left(100), what));
    };
    constexpr QLatin1StringView scheme("kafka:");
    const qsizetype slash = text.indexOf(u'/');
    if (!text.startsWith(scheme) || slash < 0)
        return malformed(text, u"a topic of Kafka"_s);
    KafkaOptions options{.brokers = text.first(slash).sliced(scheme.size()), .topic = text.sliced(slash + 1)};
    if (!isTopicName(options.topic))
        return malformed(options.topic, u"the name of a topic (1 to 249 of a-z A-Z 0-9 . _ -)"_s);
    if (options.brokers.isEmpty())
        options.brokers = defaultBrokers.isEmpty() ? u"127.0.0.1:9092"_s : defaultBrokers;
    options.brokers = typedList(options.brokers).join(u',');
    for (const QString& broker : options.brokers.split(u',')) {
        const Result<HostPort> address = HostPort::parse(broker);
        if (!address || address->port == 0)
            return malformed(broker, u"the address of a broker"_s);
    }
    return options;
}

Result<std::vector<KafkaProperty>> parseKafkaProperties(const QString& text)
{
    static const QRegularExpression assignment(uR"(\A([a-z0-9._]{1,100})\s*=\s*([^\0]*)\z)"_s);
    std::vector<KafkaProperty> properties;
    int number = 0;
    for (const QString& line : typedLines(text)) {
        ++number;
        const QString content = line.trimmed();
        if (content.isEmpty() || content.startsWith(u'#'))
            continue;
        const QRegularExpressionMatch match = assignment.match(content);
        if (!match.hasMatch())
            return failure(ErrorCode::Malformed, u"line %1 is not of the form name=value."_s.arg(number));
        if (isSetByTheNode(match.captured(1)))
            return failure(ErrorCode::Malformed, u"line %1: the node sets %2 itself. Remove the line."_s.arg(
                                                     QString::number(number), match.captured(1)));
        properties.push_back({match.captured(1).toUtf8(), match.captured(2).toUtf8()});
    }
    return properties;
}

} // namespace ringmaster
