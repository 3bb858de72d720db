// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/dashboard/figures/figure_table.h"

#include "nodecore/base/utc.h"

#include <QDateTime>

#include <algorithm>
#include <cmath>

namespace ringmaster {

namespace {

QByteArray number(double value)
{
    return std::isnan(value) ? QByteArray() : QByteArray::number(value, 'f', 3);
}

// Names come from the nodes, and may contain anything.
QByteArray quotedIfNeeded(const QString& name)
{
    QByteArray field = name.toUtf8();
    const auto isSpecial = [](char c) { return c == ',' || c == '"' || c == '\n' || c == '\r'; };
    if (std::none_of(field.cbegin(), field.cend(), isSpecial))
        return field;
    return '"' + field.replace('"', "\"\"") + '"';
}

QByteArray lineOf(const FigurePoint& point, const QString& name)
{
    const QDateTime end = QDateTime::fromMSecsSinceEpoch(point.span.toMs, utcZone);
    QByteArrayList fields{end.toString(Qt::ISODateWithMs).toUtf8(), quotedIfNeeded(name),
                          number(static_cast<double>(point.span.length()) / 1000)};
    for (const double value :
         {point.reads, point.writes, point.readP50, point.readP99, point.writeP50, point.writeP99})
        fields.append(number(value));
    for (const quint64 failures : point.failures)
        fields.append(QByteArray::number(failures));
    for (const double value : {point.hints, point.disk, point.diskFree, point.memory})
        fields.append(QByteArray::number(value, 'f', 0));
    for (const double value : {point.hintsDelivered, point.copied, point.readRepairs})
        fields.append(number(value));
    return fields.join(',') + '\n';
}

} // namespace

QByteArray figureTable(const FigureHistory& history, const QString& node, TimeSpan span)
{
    QByteArray table(
        "time,node,seconds,reads_per_second,writes_per_second,read_p50_ms,read_p99_ms,write_p50_ms,"
        "write_p99_ms,quorum_not_met,deadline_passed,read_only,unavailable,refused,internal,hints,"
        "disk_bytes,disk_free_bytes,memory_bytes,hints_delivered_per_second,keys_copied_per_second,"
        "read_repairs_per_second\n");
    for (const FigureFrame& frame : history.frames()) {
        if (frame.toMs <= span.fromMs || frame.fromMs >= span.toMs)
            continue;
        if (const auto point = node.isEmpty() ? pointOf(frame, {}) : std::nullopt)
            table += lineOf(*point, QStringLiteral("all"));
        for (const auto& [name, figures] : frame.nodes) {
            if (node.isEmpty() || name == node)
                table += lineOf(*pointOf(frame, name), name);
        }
    }
    return table;
}

} // namespace ringmaster
