// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/logs/remote_log.h"

#include "nodecore/client/access/access_calls.h"
#include "nodecore/protocol/json_reader.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/field.h"
#include "ui/session/access/cluster_access.h"
#include "ui/session/words.h"

#include <algorithm>

namespace ringmaster {
namespace {

constexpr int mostLogCalls = 8;
constexpr qsizetype mostLogEntries = 10'000;
constexpr qsizetype longestLogMessage = 16'000;
constexpr qsizetype longestShownMessage = 2000;

// A level that only a later version knows counts as a warning.
Severity severityNamed(const QString& level)
{
    for (const Severity severity : {Severity::Debug, Severity::Info, Severity::Error}) {
        if (level == QLatin1StringView(nameOf(severity)))
            return severity;
    }
    return Severity::Warning;
}

} // namespace

std::expected<RemoteLogPage, QString> remoteLogPageFrom(const QJsonObject& answer, const QString& node)
{
    JsonReader from(answer, JsonSource::Answer);
    RemoteLogPage page;
    page.nextCursor = from.requiredText(field::nextCursor, maxWordLength);
    qint64 lastMs = 0; // keeps the order if the node's clock has jumped back
    from.each(field::entries, mostLogEntries, [&](JsonReader& entry) {
        lastMs = std::max(lastMs, entry.integerOr(field::atMs, 0));
        page.records.append(
            {.atMs = lastMs,
             .severity = severityNamed(entry.textOr(field::level, maxWordLength, {})),
             .node = node,
             .text =
                 visibleText(entry.textOr(field::message, longestLogMessage, {})).left(longestShownMessage)});
    });
    if (const qint64 dropped = from.integerOr(field::dropped, 0); dropped > 0 && !page.records.isEmpty()) {
        const QString lines = counted(dropped, RemoteLog::tr("earlier line"), RemoteLog::tr("earlier lines"));
        page.records.prepend(
            {.atMs = page.records.first().atMs,
             .severity = Severity::Warning,
             .node = node,
             .text = RemoteLog::tr("[%1 only in the log on the node's machine]").arg(lines)});
    }
    return finished(from, std::move(page));
}

RemoteLog::RemoteLog(ClusterSource& source, QObject* parent)
    : QObject(parent)
    , m_source(source)
{
    if (const ClusterAccess* access = source.access())
        connect(access, &ClusterAccess::changed, this, [this] { m_refusal.clear(); });
}

void RemoteLog::ask(const QStringList& members)
{
    if (!m_refusal.isEmpty())
        return;
    for (const QString& member : members) {
        if (!std::exchange(m_readers[member].isAwaited, true))
            m_queue.append(member);
    }
    askNext();
}

void RemoteLog::askNext()
{
    while (m_inFlight < mostLogCalls && !m_queue.isEmpty()) {
        const QString member = m_queue.takeFirst();
        QString path = route::log;
        if (const QString cursor = m_readers.value(member).cursor; !cursor.isEmpty())
            path += QStringLiteral("?cursor=") + QString::fromLatin1(QUrl::toPercentEncoding(cursor));
        ++m_inFlight;
        m_source.clientOf(member).json(path, this, [this, member](const ClientResult<QJsonObject>& answer) {
            --m_inFlight;
            take(member, answer);
            askNext();
        });
    }
}

void RemoteLog::take(const QString& member, const ClientResult<QJsonObject>& answer)
{
    Reader& reader = m_readers[member];
    reader.isAwaited = false;
    if (!answer && lacksRights(answer.error()) && m_source.access() != nullptr) {
        m_refusal = visibleText(answer.error().message);
        return;
    }
    const auto page = answer ? remoteLogPageFrom(*answer, member) : std::unexpected(answer.error().message);
    reader.problem = page ? QString() : visibleText(page.error());
    if (!page)
        return;
    reader.cursor = page->nextCursor;
    if (!page->records.isEmpty())
        Q_EMIT received(page->records);
}

} // namespace ringmaster
