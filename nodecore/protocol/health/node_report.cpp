// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/protocol/health/node_report.h"

#include "nodecore/engine/ring/availability.h"
#include "nodecore/protocol/health/health_json.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// Sums and products of such numbers cannot overflow.
qint64 reportedCount(const QJsonValue& value)
{
    return std::clamp<qint64>(value.toInteger(), 0, qint64{1} << 52);
}

int reportedSlots(const QJsonValue& value)
{
    return std::clamp(value.toInt(), 0, 1 << 16);
}

QJsonObject dutyJson(const DutyResult& duty)
{
    return {
        {u"ended"_s, health_json::of(duty.ended)}, {u"failed"_s, duty.hasFailed}, {u"reason"_s, duty.reason}};
}

DutyResult dutyFrom(const QJsonValue& value)
{
    return {.ended = health_json::time(value["ended"_L1]),
            .hasFailed = value["failed"_L1].toBool(),
            .reason = health_json::text(value["reason"_L1])};
}

QJsonObject serverReportJson(const ServerReport& server)
{
    QJsonObject servers;
    for (const auto& [node, name] : server.servers.asKeyValueRange())
        servers.insert(node, name);
    return {{u"servers"_s, servers},
            {u"job_running"_s, server.isJobRunning},
            {u"job_unfinished"_s, server.isJobUnfinished},
            {u"backup_interval_s"_s, server.backupIntervalSeconds},
            {u"backup_servers"_s, QJsonArray::fromStringList(server.backupServers)},
            {u"timer_set"_s, health_json::of(server.timerSet)},
            {u"timer_lost"_s, server.hasLostTimer},
            {u"last_good_backup"_s, health_json::of(server.lastGoodBackup)},
            {u"backup"_s, dutyJson(server.backup)},
            {u"copy"_s, dutyJson(server.copy)}};
}

std::optional<ServerReport> serverReportFrom(const QJsonValue& value)
{
    if (!value.isObject())
        return std::nullopt;
    ServerReport server{.isJobRunning = value["job_running"_L1].toBool(),
                        .isJobUnfinished = value["job_unfinished"_L1].toBool(),
                        .backupIntervalSeconds = reportedCount(value["backup_interval_s"_L1]),
                        .backupServers = health_json::texts(value["backup_servers"_L1]),
                        .timerSet = health_json::time(value["timer_set"_L1]),
                        .hasLostTimer = value["timer_lost"_L1].toBool(),
                        .lastGoodBackup = health_json::time(value["last_good_backup"_L1]),
                        .backup = dutyFrom(value["backup"_L1]),
                        .copy = dutyFrom(value["copy"_L1])};
    const QJsonObject servers = value["servers"_L1].toObject();
    for (const QString& node : servers.keys().mid(0, health_json::mostItems))
        server.servers.insert(health_json::text(node), health_json::text(servers[node]));
    return server;
}

} // namespace

FailingSlots FailingSlots::of(const Availability& availability)
{
    return {.reads = availability.unreadableSlots,
            .writes = availability.unwritableSlots,
            .strictKeys = std::max(slotCount - availability.strictSlots.value_or(slotCount),
                                   availability.strictUnwritableSlots),
            .ranges = availability.unlistableSlots};
}

QJsonObject toJson(const NodeReport& report)
{
    QJsonObject silent;
    for (const auto& [member, milliseconds] : report.silentMs.asKeyValueRange())
        silent.insert(member, milliseconds);
    return {{u"node"_s, report.name},
            {u"cluster"_s, report.cluster},
            {u"time"_s, health_json::of(report.time)},
            {u"not_serving"_s, report.notServing},
            {u"changing"_s, report.isChanging},
            {u"members"_s, QJsonArray::fromStringList(report.members)},
            {u"silent_ms"_s, silent},
            {u"slow_members"_s, QJsonArray::fromStringList(report.slowMembers)},
            {u"full_members"_s, QJsonArray::fromStringList(report.fullMembers)},
            {u"replicas"_s, report.replicas},
            {u"write_quorum"_s, report.writeQuorum},
            {u"replicas_grow"_s, report.growsReplicas},
            {u"replicas_unsure"_s, report.isReplicasUnsure},
            {u"failing_slots"_s, QJsonObject{{u"reads"_s, report.failing.reads},
                                             {u"writes"_s, report.failing.writes},
                                             {u"strict_keys"_s, report.failing.strictKeys},
                                             {u"ranges"_s, report.failing.ranges}}},
            {u"fragile"_s, report.isFragile},
            {u"requests"_s, report.requests},
            {u"failures"_s, report.failures},
            {u"disk_bytes"_s, report.diskBytes},
            {u"free_bytes"_s, report.freeBytes},
            {u"stored_bytes"_s, report.storedBytes},
            {u"full_by_fault"_s, report.isFullByFault},
            {u"damage"_s, report.damage},
            {u"damaged_records"_s, report.damagedRecords},
            {u"lost_slots"_s, report.lostSlots},
            {u"refilling"_s, report.isRefilling},
            {u"backlog"_s, report.backlog},
            {u"certificate_expires"_s, health_json::of(report.certificateExpires)},
            {u"server"_s, report.server ? QJsonValue(serverReportJson(*report.server)) : QJsonValue()}};
}

std::optional<NodeReport> nodeReportFrom(const QJsonObject& object, const QDateTime& asked)
{
    using namespace health_json;
    const QJsonValue failing = object["failing_slots"_L1];
    NodeReport report{.name = text(object["node"_L1]),
                      .cluster = text(object["cluster"_L1]),
                      .time = health_json::time(object["time"_L1]),
                      .notServing = text(object["not_serving"_L1]),
                      .isChanging = object["changing"_L1].toBool(),
                      .members = texts(object["members"_L1]),
                      .slowMembers = texts(object["slow_members"_L1]),
                      .fullMembers = texts(object["full_members"_L1]),
                      .replicas = reportedSlots(object["replicas"_L1]),
                      .writeQuorum = reportedSlots(object["write_quorum"_L1]),
                      .growsReplicas = object["replicas_grow"_L1].toBool(),
                      .isReplicasUnsure = object["replicas_unsure"_L1].toBool(),
                      .failing = {.reads = reportedSlots(failing["reads"_L1]),
                                  .writes = reportedSlots(failing["writes"_L1]),
                                  .strictKeys = reportedSlots(failing["strict_keys"_L1]),
                                  .ranges = reportedSlots(failing["ranges"_L1])},
                      .isFragile = object["fragile"_L1].toBool(),
                      .requests = reportedCount(object["requests"_L1]),
                      .failures = reportedCount(object["failures"_L1]),
                      .diskBytes = reportedCount(object["disk_bytes"_L1]),
                      .freeBytes = reportedCount(object["free_bytes"_L1]),
                      .storedBytes = reportedCount(object["stored_bytes"_L1]),
                      .isFullByFault = object["full_by_fault"_L1].toBool(),
                      .damage = text(object["damage"_L1]),
                      .damagedRecords = reportedCount(object["damaged_records"_L1]),
                      .lostSlots = reportedSlots(object["lost_slots"_L1]),
                      .isRefilling = object["refilling"_L1].toBool(),
                      .backlog = text(object["backlog"_L1]),
                      .certificateExpires = health_json::time(object["certificate_expires"_L1]),
                      .server = serverReportFrom(object["server"_L1])};
    if (report.name.isEmpty() || !report.time.isValid())
        return std::nullopt;
    report.clockAheadMs = asked.msecsTo(report.time);
    const QJsonObject silent = object["silent_ms"_L1].toObject();
    for (const QString& member : silent.keys().mid(0, mostItems))
        report.silentMs.insert(text(member), reportedCount(silent[member]));
    return report;
}

} // namespace ringmaster
