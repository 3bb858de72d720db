// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/inspect/latency_table.h"

#include "app/ringctl/parts/output.h"
#include "nodecore/base/duration_text.h"

#include <QJsonArray>

#include <algorithm>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

// Two or three significant digits: 0.21, 3.4, 120.
QString msText(double ms)
{
    return QString::number(ms, 'f', ms < 1 ? 2 : ms < 10 ? 1 : 0);
}

} // namespace

void LatencyTable::add(const QString& from, const QList<ClientLink>& links)
{
    for (const ClientLink& link : links) {
        auto known = m_links[from].find(link.to);
        if (known == m_links[from].end()) {
            m_links[from].insert(link.to, {link, {}});
            continue;
        }
        if (link.measurements > known->last.measurements)
            known->measured.append(link.roundTripMs);
        known->last = link;
    }
}

bool LatencyTable::isComplete() const
{
    for (const auto& ofOne : m_links) {
        for (const Link& link : ofOne) {
            if (link.last.reachable && link.measured.size() < measurementsWanted)
                return false;
        }
    }
    return true;
}

// Falls back to an earlier measurement if there is no new one.
std::optional<double> LatencyTable::roundTripOf(const Link& link) const
{
    QList<double> measured = link.measured;
    if (measured.isEmpty() && link.last.measurements > 0)
        measured.append(link.last.roundTripMs);
    if (measured.isEmpty())
        return std::nullopt;
    std::sort(measured.begin(), measured.end());
    return measured.at(measured.size() / 2);
}

QString LatencyTable::cell(const QString& from, const QString& to) const
{
    if (from == to)
        return u"-"_s;
    const QMap<QString, Link> links = m_links.value(from);
    if (!links.contains(to))
        return u"?"_s;
    const Link link = links.value(to);
    if (!link.last.reachable)
        return u"down"_s;
    const auto roundTrip = roundTripOf(link);
    return roundTrip ? msText(*roundTrip) : u"?"_s;
}

// One line per error of a peer, with all nodes that report it.
QString LatencyTable::problemsText() const
{
    struct Problem {
        QStringList seenBy;
        qint64 latestMsAgo = 0;
    };
    QMap<std::pair<QString, QString>, Problem> problems; // by peer and text
    for (auto from = m_links.begin(); from != m_links.end(); ++from) {
        for (const Link& link : *from) {
            if (link.last.lastError.isEmpty())
                continue;
            Problem& problem = problems[{link.last.to, link.last.lastError}];
            problem.latestMsAgo = problem.seenBy.isEmpty() ? link.last.errorMsAgo
                                                           : qMin(problem.latestMsAgo, link.last.errorMsAgo);
            problem.seenBy.append(from.key());
        }
    }
    if (problems.isEmpty())
        return {};
    QList<QStringList> rows;
    for (auto it = problems.begin(); it != problems.end(); ++it)
        rows.append({it.key().first, it->seenBy.join(u", "_s), ageWords(it->latestMsAgo / 1000) + u" ago"_s,
                     it.key().second});
    return u"\n\n"_s + table({u"LINK WITH"_s, u"SEEN BY"_s, u"WHEN"_s, u"LAST ERROR"_s}, rows);
}

QString LatencyTable::text() const
{
    QStringList head{u"FROM \\ TO"_s};
    QList<int> rightAligned;
    for (const QString& to : m_members) {
        rightAligned.append(static_cast<int>(head.size()));
        head.append(to);
    }
    QList<QStringList> rows;
    for (const QString& from : m_members) {
        if (!m_links.contains(from))
            continue; // the node did not answer
        QStringList row{from};
        for (const QString& to : m_members)
            row.append(cell(from, to));
        rows.append(row);
    }
    return u"Round-trip times between nodes, in ms:\n"_s + table(head, rows, rightAligned) + problemsText();
}

QJsonObject LatencyTable::json() const
{
    QJsonArray links;
    for (auto from = m_links.begin(); from != m_links.end(); ++from) {
        for (const Link& link : *from) {
            QJsonObject object{
                {u"from"_s, from.key()}, {u"to"_s, link.last.to}, {u"reachable"_s, link.last.reachable}};
            if (const auto roundTrip = roundTripOf(link))
                object.insert(u"round_trip_ms"_s, *roundTrip);
            if (!link.last.lastError.isEmpty()) {
                object.insert(u"last_error"_s, link.last.lastError);
                object.insert(u"error_ms_ago"_s, link.last.errorMsAgo);
            }
            links.append(object);
        }
    }
    return {{u"links"_s, links}};
}

} // namespace ringmaster::ctl
