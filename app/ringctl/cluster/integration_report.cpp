// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/cluster/integration_report.h"

#include "app/ringctl/parts/output.h"
#include "nodecore/protocol/words/discovery_words.h"
#include "nodecore/protocol/words/kafka_words.h"
#include "nodecore/protocol/words/redis_words.h"

#include <array>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

// A node has the trouble if this field of its statistics is neither empty nor 0.
struct IntegrationTrouble {
    QLatin1StringView section;
    QLatin1StringView field;
    QLatin1StringView sentence; // %1: the nodes; %2: the field's text on the first of them
};

constexpr std::array<IntegrationTrouble, 12> integrationTroubles{{
    {"integrity"_L1, "damaged_now"_L1,
     "WARNING: %1 has damaged keys, which its /api/v1/stats names. If no other replica repairs one, write it with \"ringctl put\", then restore it with --replace."_L1},
    {"storage"_L1, "damage"_L1,
     "WARNING: parts of the store of %1 cannot be read. The log says when it is rebuilt. %2"_L1},
    {"storage"_L1, "rebuilds"_L1,
     "WARNING: the store of %1 was damaged, and was rebuilt. Check the disk. The log names the damaged store, which can be deleted."_L1},
    {redis_word::section, redis_word::crossSlot,
     "WARNING: Redis clients of %1 were refused transactions with several keys. See ringnode --redis-multi."_L1},
    {redis_word::section, redis_word::selectRefused,
     "WARNING: Redis clients of %1 were refused their database. See \"ringctl redis databases --help\"."_L1},
    {kafka_word::section, kafka_word::problem, "WARNING: %1 cannot deliver to Kafka: %2"_L1},
    {kafka_word::section, kafka_word::scanSlotsLeft,
     "Kafka also lacks older keys of %1. They are sent when no change waits."_L1},
    {kafka_word::section, kafka_word::tooLarge,
     "WARNING: Kafka lacks values of %1 that were too large. The log shows how their keys begin."_L1},
    {kafka_word::section, kafka_word::damaged, "WARNING: Kafka lacks keys that were damaged on %1."_L1},
    {DiscoveryStats::objectName, DiscoveryStats::problemField, "WARNING: %1 cannot use the registry: %2"_L1},
    {DiscoveryStats::objectName, DiscoveryStats::complaintField,
     "WARNING: entries of the registry are ignored by %1: %2"_L1},
}};

QStringList nodesWith(const IntegrationTrouble& trouble, const StatsByNode& stats)
{
    QStringList nodes = stats.keys();
    nodes.removeIf([&](const QString& node) {
        const QJsonValue value = stats[node].value(trouble.section)[trouble.field];
        return value.toString().isEmpty() && value.toInteger() == 0;
    });
    return nodes;
}

// Names the node that is furthest behind. Returns an empty string if no node writes to Kafka.
QString kafkaLagText(const StatsByNode& stats)
{
    QString slowest;
    qint64 behind = -1;
    for (auto node = stats.begin(); node != stats.end(); ++node) {
        const qint64 changes = node->value(kafka_word::section)[kafka_word::behindChanges].toInteger(-1);
        if (changes > behind) {
            behind = changes;
            slowest = node.key();
        }
    }
    if (slowest.isEmpty())
        return {};
    const QJsonValue kafka = stats[slowest].value(kafka_word::section);
    const QString topic = kafka[kafka_word::topic].toString();
    if (behind == 0)
        return u"Kafka: no change waits for the topic %1."_s.arg(topic);
    const qint64 seconds = kafka[kafka_word::waitingMs].toInteger() / 1000;
    return u"Kafka: the topic %1 is up to %2 behind, on %3%4."_s.arg(
        topic, counted(behind, u"change"_s), slowest,
        seconds > 0 ? u"; the oldest has waited %1 s"_s.arg(seconds) : QString());
}

} // namespace

QStringList IntegrationReport::lines() const
{
    constexpr qsizetype longestReason = 300;
    QStringList lines;
    if (const QString lag = kafkaLagText(stats); !lag.isEmpty())
        lines += lag;
    for (const IntegrationTrouble& trouble : integrationTroubles) {
        const QStringList nodes = nodesWith(trouble, stats);
        if (nodes.isEmpty())
            continue;
        const QString why = stats[nodes.first()].value(trouble.section)[trouble.field].toString();
        lines += QString(trouble.sentence).arg(nodes.join(u", "_s)).replace("%2"_L1, why.left(longestReason));
    }
    return lines;
}

QString IntegrationReport::fingerprint() const
{
    QStringList parts;
    for (const IntegrationTrouble& trouble : integrationTroubles)
        parts += nodesWith(trouble, stats).join(u',');
    return parts.join(u';');
}

void IntegrationReport::addTo(QJsonObject& member, const QString& node) const
{
    for (const QLatin1StringView section : {kafka_word::section, DiscoveryStats::objectName}) {
        if (const QJsonValue object = stats[node].value(section); object.isObject())
            member.insert(section, object);
    }
}

} // namespace ringmaster::ctl
