// SPDX-License-Identifier: GPL-3.0-or-later
// Commands about all keys.
#include "nodecore/protocol/glob.h"
#include "nodecore/protocol/index_budget.h"
#include "nodecore/server/api/resp/key_commands.h"
#include "nodecore/server/api/resp/key_scan.h"
#include "nodecore/server/api/resp/scan_options.h"
#include "nodecore/server/api/resp/shared.h"

#include <QDeadlineTimer>

#include <algorithm>
#include <chrono>
#include <iterator>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// KEYS and FLUSHDB: lists all pages, and handles each before it asks for the next.
class Sweep : public std::enable_shared_from_this<Sweep> {
public:
    enum class Purpose { List, Delete };

    Sweep(const RespCall& call, RespKeyspace keyspace, const QByteArray& pattern, Purpose purpose)
        : m_call{.ports = call.ports,
                 .session = m_session,
                 .words = {},
                 .done = call.done,
                 .mayHold = call.mayHold,
                 .shared = call.shared}
        , m_keyspace(std::move(keyspace))
        , m_glob(pattern)
        , m_prefix(m_keyspace.prefix() + literalPrefixOf(pattern))
        , m_purpose(purpose)
        , m_unlisted(KeyInterval::withPrefix(m_prefix))
        , m_indexBudget(purpose == Purpose::List ? indexBudget(m_prefix) : 0)
    {}

    void readIndexOrRing()
    {
        if (m_indexBudget <= 0)
            return readFrom({});
        m_indexBudget -= maxRangeItems;
        m_call.ports.keys.range({.keys = m_unlisted, .detail = RangeRequest::Detail::Names},
                                [self = shared_from_this()](const RequestResult<RangePage>& page) {
                                    if (page)
                                        self->list(*page);
                                    else if (page.error().error.code ==
                                             ErrorCode::Foreign) // one refusal in the audit log
                                        self->fail(errorReply(page.error().error));
                                    else
                                        self->readFrom({});
                                });
    }

private:
    void readFrom(const ObjectCursor& cursor)
    {
        m_call.ports.keys.keys(
            {m_call.ports.node.config().partitioner, cursor, m_prefix, wire::maxKeysInPage},
            [self = shared_from_this()](const RequestResult<PageOfKeys>& page) {
                if (!page)
                    self->fail(errorReply(page.error().error));
                else if (self->m_purpose == Purpose::List)
                    self->list(*page);
                else
                    self->remove(*page);
            });
    }

    // A node that holds the keys itself answers at once, so other work gets a turn between two pages.
    void readLater(const ObjectCursor& cursor)
    {
        QMetaObject::invokeMethod(
            &m_call.shared->updates, [self = shared_from_this(), cursor] { self->readFrom(cursor); },
            Qt::QueuedConnection);
    }

    // reply: an error, with its end of line.
    void fail(const QByteArray& reply)
    {
        if (m_deleted == 0)
            return m_call.done(reply);
        const QByteArray message = reply.sliced(reply.indexOf(' ')).chopped(2);
        m_call.done('-' + inDoubtWord.toByteArray() + message +
                    " (keys deleted in earlier batches: " + QByteArray::number(m_deleted) + ")\r\n");
    }

    void list(const RangePage& page)
    {
        std::vector<Key> keys;
        std::ranges::transform(page.items, std::back_inserter(keys), &RangeItem::key);
        if (!addNames(keys))
            return;
        if (!page.next)
            return sendNames();
        m_unlisted = m_unlisted.after(page.next->bytes(), KeyOrder::Ascending);
        QMetaObject::invokeMethod(
            &m_call.shared->updates, [self = shared_from_this()] { self->readIndexOrRing(); },
            Qt::QueuedConnection);
    }

    void list(const PageOfKeys& page)
    {
        if (!addNames(page.keys))
            return;
        if (!page.next)
            return sendNames();
        readLater(*page.next);
    }

    // Fails the command and returns false if the reply passes its limits.
    bool addNames(const std::vector<Key>& keys)
    {
        const qsizetype before = m_names.size();
        for (const Key& key : keys) {
            if (m_unlisted.contains(key.bytes()) && m_keyspace.contains(key.bytes()) &&
                m_glob.matches(m_keyspace.nameOf(key.bytes()))) {
                m_names.string(m_keyspace.nameOf(key.bytes()));
                ++m_count;
            }
        }
        const bool fits = m_names.size() <= maxReplyOfCommand && !m_deadline.hasExpired() &&
                          m_call.mayHold(m_names.size() - before);
        if (!fits)
            fail(errorReply(m_call, u"there are too many keys for KEYS: use SCAN"_s));
        return fits;
    }

    void sendNames()
    {
        RespWriter reply = m_call.writer();
        reply.array(m_count);
        m_call.done(reply.take() + m_names.take());
    }

    void remove(const PageOfKeys& page)
    {
        RespCall del = m_call;
        del.words = {"del"};
        for (const Key& key : page.keys) {
            if (m_keyspace.contains(key.bytes()))
                del.words.push_back(key.bytes());
        }
        del.done = [self = shared_from_this(), next = page.next](const QByteArray& reply) {
            if (reply.startsWith('-'))
                return self->fail(reply);
            self->m_deleted += reply.sliced(1).trimmed().toLongLong();
            if (!next)
                self->m_call.done(okReply());
            else if (self->m_call.mayHold(0))
                self->readLater(*next);
            else
                self->fail(errorReply(self->m_call, u"out of memory: some keys are left"_s));
        };
        answerDel(std::move(del));
    }

    RespSession m_session;
    RespCall m_call;
    RespKeyspace m_keyspace;
    Glob m_glob;
    QByteArray m_prefix;
    Purpose m_purpose;
    KeyInterval m_unlisted; // the keys with the prefix that an index has not passed
    int m_indexBudget;
    QDeadlineTimer m_deadline{std::chrono::seconds(30)};
    RespWriter m_names{RespVersion::Two};
    qsizetype m_count = 0;
    qint64 m_deleted = 0;
};

void answerKeys(RespCall call)
{
    if (const Result<ScanOptions> scan = scanOptionsIn(RespWords{"MATCH", call.words[1]}); !scan)
        return call.done(errorReply(scan.error()));
    std::make_shared<Sweep>(call, call.keyspace(), call.words[1], Sweep::Purpose::List)->readIndexOrRing();
}

void answerFlush(RespCall call)
{
    const QByteArray mode = call.words.size() > 1 ? call.words[1].toUpper() : "SYNC";
    if (call.words.size() > 2 || (mode != "SYNC" && mode != "ASYNC"))
        return call.done(errorReply(call, u"syntax error"_s));
    const RespKeyspace keyspace = call.words[0].toLower() == "flushall" ? RespKeyspace() : call.keyspace();
    std::make_shared<Sweep>(call, keyspace, "*", Sweep::Purpose::Delete)->readIndexOrRing();
}

} // namespace

std::vector<RespCommandSpec> respKeyspaceCommands()
{
    return {plainCommand("scan", -2, answerScan, Permission::ReadKeys).onDatabase(),
            plainCommand("keys", 2, answerKeys, Permission::ReadKeys).onDatabase(),
            plainCommand("flushdb", -1, answerFlush, Permission::Administer).onDatabase(),
            plainCommand("flushall", -1, answerFlush, Permission::Administer).onDatabase()};
}

} // namespace ringmaster
