// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/keys/range_command.h"

#include "app/ringctl/parts/await.h"
#include "app/ringctl/parts/key_call.h"
#include "app/ringctl/parts/output.h"
#include "app/ringctl/parts/standard_output.h"
#include "app/ringctl/parts/version_text.h"
#include "nodecore/client/listing/range_calls.h"

#include <algorithm>
#include <limits>
#include <tuple>
#include <unistd.h>
#include <utility>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

// The limit of the result is that of all pages together.
Result<ClientRange> rangeGiven(const Invocation& in)
{
    using Detail = RangeRequest::Detail;
    ClientRange range{.order = in.isSet(u"reverse"_s) ? KeyOrder::Descending : KeyOrder::Ascending,
                      .detail = in.isSet(u"count"_s)       ? Detail::Count
                                : in.isSet(u"keys-only"_s) ? Detail::Names
                                                           : Detail::Values,
                      .cursor = in.value(u"cursor"_s)};
    for (const auto& [typed, target] :
         {std::pair{in.arguments.value(0), &range.prefix}, std::pair{in.value(u"start"_s), &range.start},
          std::pair{in.value(u"end"_s), &range.end}}) {
        const Result<QByteArray> bytes = keyBytesFrom(in, typed);
        if (!bytes)
            return std::unexpected(bytes.error());
        *target = *bytes;
    }
    for (const auto& [name, most, target] :
         {std::tuple{u"limit"_s, std::numeric_limits<int>::max(), &range.limit},
          std::tuple{u"quorum"_s, 1000, &range.quorum}}) {
        if (!in.isSet(name))
            continue;
        const Result<int> number = in.intValue(name, 1, most);
        if (!number)
            return std::unexpected(number.error());
        *target = *number;
    }
    if (!range.end.isEmpty() && range.end < range.start)
        return failure(ErrorCode::Malformed,
                       u"--end lies before --start. --start is the lower bound, also with --reverse."_s);
    return range;
}

class RangeRun {
public:
    RangeRun(const Invocation& in, ClientRange range)
        : m_in(in)
        , m_client(in.nodes)
        , m_range(std::move(range))
    {}

    ExitCode run();

private:
    static constexpr qsizetype maxValueOnTerminal = 200;

    ClientResult<ClientRangePage> readPage();
    void printItem(const ClientRangePage::Item& item) const;
    void printValues(const QString& key, const ClientValue& value) const;
    void printEnd() const;
    ExitCode reportFailure(ClientError error) const;
    bool counts() const { return m_range.detail == RangeRequest::Detail::Count; }

    const Invocation& m_in;
    NodeClient m_client;
    ClientRange m_range; // its cursor is that of the next page
    qint64 m_count = 0;
    bool m_isOnTerminal = ::isatty(STDOUT_FILENO) == 1;
};

ExitCode RangeRun::run()
{
    do {
        const ClientResult<ClientRangePage> page = readPage();
        if (!page)
            return reportFailure(page.error());
        for (const ClientRangePage::Item& item : page->items)
            printItem(item);
        if (!flushOutput())
            return ExitCode::Failed;
        m_count += page->count;
        m_range.cursor = page->nextCursor;
    } while (!m_range.cursor.isEmpty() && (!m_range.limit || m_count < *m_range.limit));
    printEnd();
    return ExitCode::Ok;
}

ClientResult<ClientRangePage> RangeRun::readPage()
{
    ClientRange page = m_range;
    page.limit =
        m_range.limit ? std::min(*m_range.limit - static_cast<int>(m_count), maxRangeItems) : maxRangeItems;
    return await<ClientRangePage>(
        [&](QObject* context, auto done) { readRange(m_client, page, context, done); });
}

void RangeRun::printItem(const ClientRangePage::Item& item) const
{
    if (m_range.detail == RangeRequest::Detail::Names)
        printKey(item.key.bytes(), m_in.json);
    else if (m_in.json)
        printJsonLine(keyJson(item.key, item.value));
    else
        printValues(shown(item.key.bytes()), item.value);
}

void RangeRun::printValues(const QString& key, const ClientValue& value) const
{
    const qsizetype all = value.siblings.size() + value.siblingsLeft;
    for (int number = 0; const ClientSibling& sibling : value.siblings) {
        QStringList cells{key,
                          m_isOnTerminal ? preview(sibling.value, maxValueOnTerminal) : shown(sibling.value)};
        if (all > 1)
            cells += u"(sibling %1 of %2%3)"_s.arg(++number).arg(all).arg(sibling.deleted ? u", deleted"_s
                                                                                          : QString());
        printRaw(cells.join(u'\t').toUtf8() + '\n');
    }
    if (value.siblingsLeft > 0)
        note(u"ringctl: warning: %1: %2"_s.arg(key, siblingsLeftText(value.siblingsLeft)));
}

void RangeRun::printEnd() const
{
    if (m_in.json) {
        QJsonObject end;
        if (counts())
            end.insert(u"count"_s, m_count);
        if (!m_range.cursor.isEmpty())
            end.insert(u"next_cursor"_s, m_range.cursor);
        if (!end.isEmpty())
            printJsonLine(end);
        return;
    }
    if (counts())
        print(QString::number(m_count));
    if (!m_range.cursor.isEmpty())
        note(u"More keys may follow. Continue with --cursor %1"_s.arg(m_range.cursor));
}

ExitCode RangeRun::reportFailure(ClientError error) const
{
    if (m_count > 0 && !counts()) {
        error.message += u"\n  The output is incomplete. Continue with --cursor %1"_s.arg(m_range.cursor);
        error.body.insert(u"next_cursor"_s, m_range.cursor);
    }
    return fail(error, m_in.json);
}

ExitCode printRange(const Invocation& in)
{
    const Result<ClientRange> range = rangeGiven(in);
    return range ? RangeRun(in, *range).run() : fail(range.error(), in.json);
}

} // namespace

Command rangeCommand()
{
    return {
        .name = u"range"_s,
        .arguments = u"[PREFIX]"_s,
        .summary = u"Print keys and their values in the order of the keys' bytes."_s,
        .help =
            u"Needs an index that covers the keys, or the exit code is 6; see \"ringctl index add\". Prints a line for each value: the key, a tab and the value, which a terminal gets shortened. Siblings have a third column. With --json, prints one object per line for each key, and a last one with \"next_cursor\" if --limit has ended the range."_s,
        .options = {{u"start"_s, u"Only this key and greater ones."_s, u"KEY"_s},
                    {u"end"_s, u"Only keys that are less than this one."_s, u"KEY"_s},
                    {u"reverse"_s, u"Begin with the greatest key."_s},
                    {u"limit"_s, u"At most N keys."_s, u"N"_s},
                    {u"cursor"_s, u"Continue where the same range has ended before."_s, u"CURSOR"_s},
                    {u"keys-only"_s, u"Print no values."_s},
                    {u"count"_s, u"Print only the number of keys."_s},
                    {u"key-base64"_s, u"PREFIX and each KEY are base64."_s},
                    quorumOption(u"R"_s)},
        .run = printRange,
        .optionalCount = 1};
}

} // namespace ringmaster::ctl
