// SPDX-License-Identifier: GPL-3.0-or-later
// The route for the last lines of this node's log.
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/field.h"
#include "nodecore/protocol/words/parameter.h"
#include "nodecore/server/api/native/routes.h"
#include "nodecore/server/api/node_json.h"
#include "nodecore/server/api/recent_log.h"

namespace ringmaster {

namespace {

struct LogPorts {
    const RecentLog* log;
    const NodeNames& names;
};

// Reads "<run in hexadecimal>:<lines read>".
std::optional<RecentLog::Cursor> logCursorFrom(const QByteArray& text)
{
    const QByteArrayList parts = text.split(':');
    bool hasRun = false;
    bool hasCount = false;
    const RecentLog::Cursor cursor{parts.value(0).toULongLong(&hasRun, 16),
                                   parts.value(1).toULongLong(&hasCount)};
    return parts.size() == 2 && hasRun && hasCount ? std::optional(cursor) : std::nullopt;
}

void writeLogPage(JsonWriter& json, const RecentLog::Page& page, const QString& node)
{
    json.textField(field::node, node);
    json.objectsField(field::entries, page.lines, [&](const RecentLog::Line& line) {
        json.integerField(field::atMs, line.atMs);
        json.textField(field::level, QLatin1StringView(nameOf(line.severity)));
        json.textField(field::message, line.text);
    });
    json.countField(field::dropped, page.dropped);
    json.name(field::nextCursor);
    json.hexAndCount(page.next.run, page.next.linesRead);
}

void showLog(const LogPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    const QString& node = ports.names.config().name;
    if (ports.log == nullptr)
        return reply.fail(
            Error{ErrorCode::Absent, QStringLiteral("%1 keeps no lines of its log in memory.").arg(node)});
    const QByteArray given = request.parameters.bytes(parameter::cursor);
    const std::optional<RecentLog::Cursor> cursor =
        given.isEmpty() ? RecentLog::Cursor() : logCursorFrom(given);
    if (!cursor)
        return reply.fail(Error{ErrorCode::Malformed,
                                QStringLiteral("The cursor must be the \"next_cursor\" of an earlier answer. "
                                               "Leave it out to get all lines that the node keeps.")});
    replyWithObject(reply,
                    [&](JsonWriter& json) { writeLogPage(json, ports.log->linesAfter(*cursor), node); });
}

} // namespace

Routes logRoutes(const RecentLog* log, const NodeNames& names)
{
    // Not for readers: the log names files, addresses and keys.
    return {audited(RouteAudit::Never, {HttpMethod::Get,
                                        route::log.data(),
                                        Permission::Operate,
                                        handledBy(showLog, LogPorts{log, names}),
                                        {bytesParameter(parameter::cursor)}})};
}

} // namespace ringmaster
