// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/protocol/health/node_report.h"

#include "nodecore/engine/ring/availability.h"
#include "nodecore/protocol/health/health_json.h"

#include <algorithm>
#include <type_traits>

namespace ringmaster {

namespace {

// Unlike FieldWriter, this makes a tree, and writes null for what is missing.
struct ReportWriter {
    template <class Part>
    static QJsonValue of(const Part& part)
    {
        if constexpr (std::is_constructible_v<QJsonValue, Part>) {
            return part;
        } else {
            QJsonObject object;
            const auto write = [&object](const char* name, const auto& member) {
                object.insert(QLatin1StringView(name), of(member));
            };
            Part::fields(write, part);
            return object;
        }
    }
    template <class T>
    static QJsonValue of(const QMap<QString, T>& map)
    {
        QJsonObject object;
        for (const auto& [key, value] : map.asKeyValueRange())
            object.insert(key, value);
        return object;
    }
    template <class T>
    static QJsonValue of(const QList<T>& list)
    {
        QJsonArray array;
        for (const T& item : list)
            array.append(of(item));
        return array;
    }
    static QJsonValue of(const std::optional<ServerReport>& server)
    {
        return server ? of(*server) : QJsonValue();
    }
    static QJsonValue of(const QDateTime& time) { return health_json::of(time); }
};

// Unlike FieldReader, this refuses nothing: a report with one odd field still says much about a sick node.
struct ReportReader {
    template <class Part>
    static void read(const QJsonValue& json, Part& part)
    {
        const auto readMember = [&json](const char* name, auto& member) {
            read(json[QLatin1StringView(name)], member);
        };
        Part::fields(readMember, part);
    }
    template <class T>
    static void read(const QJsonValue& json, QMap<QString, T>& map)
    {
        for (const QString& key : json.toObject().keys().mid(0, health_json::mostItems))
            read(json[key], map[health_json::text(key)]);
    }
    template <class T>
    static void read(const QJsonValue& json, QList<T>& list)
    {
        const QJsonArray array = json.toArray();
        for (qsizetype at = 0; at < std::min(array.size(), health_json::mostItems); ++at)
            read(array.at(at), list.emplaceBack());
    }
    static void read(const QJsonValue& json, std::optional<ServerReport>& server)
    {
        if (json.isObject())
            read(json, server.emplace());
    }
    static void read(const QJsonValue& json, bool& flag) { flag = json.toBool(); }
    static void read(const QJsonValue& json, int& number) { number = std::clamp(json.toInt(), 0, slotCount); }
    // Sums and products of such numbers cannot overflow.
    static void read(const QJsonValue& json, qint64& count)
    {
        count = std::clamp<qint64>(json.toInteger(), 0, qint64{1} << 52);
    }
    static void read(const QJsonValue& json, QString& text) { text = health_json::text(json); }
    static void read(const QJsonValue& json, QDateTime& time) { time = health_json::time(json); }
};

} // namespace

FailingSlots FailingSlots::of(const Availability& availability)
{
    if (availability.level == Availability::Level::Unknown) // there is no ring
        return {.reads = slotCount, .writes = slotCount};
    return {.reads = availability.unreadableSlots,
            .writes = availability.unwritableSlots,
            .strictKeys = std::max(slotCount - availability.strictSlots.value_or(slotCount),
                                   availability.strictUnwritableSlots),
            .ranges = availability.unlistableSlots};
}

QJsonObject toJson(const NodeReport& report)
{
    return ReportWriter::of(report).toObject();
}

std::optional<NodeReport> nodeReportFrom(const QJsonObject& object, const QDateTime& asked)
{
    NodeReport report;
    ReportReader::read(object, report);
    if (report.name.isEmpty() || !report.time.isValid())
        return std::nullopt;
    report.clockAheadMs = asked.msecsTo(report.time);
    return report;
}

} // namespace ringmaster
