// SPDX-License-Identifier: GPL-3.0-or-later
// Commands about all keys.
#include "nodecore/protocol/glob.h"
#include "nodecore/protocol/index_budget.h"
#include "nodecore/server/api/resp/key_commands.h"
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

constexpr int leastScanned = 100;

struct ScanRequest {
    Slot from;
    QByteArray pattern = "*";
    int count = leastScanned;
    bool wantsStrings = true; // the only type that keys have here
};

Result<ScanRequest> scanIn(const std::vector<QByteArray>& words)
{
    ScanRequest scan;
    bool isNumber = false;
    const uint slot = words[1].toUInt(&isNumber);
    if (!isNumber || slot >= static_cast<uint>(slotCount))
        return failure(ErrorCode::Malformed, QStringLiteral("invalid cursor"));
    scan.from = Slot{static_cast<quint16>(slot)};
    for (size_t i = 2; i < words.size(); i += 2) {
        if (i + 1 == words.size())
            return failure(ErrorCode::Malformed, QStringLiteral("syntax error"));
        const QByteArray option = words[i].toUpper();
        const QByteArray& value = words[i + 1];
        const qint64 count = value.toLongLong(&isNumber);
        if (option == "MATCH")
            scan.pattern = value;
        else if (option == "TYPE")
            scan.wantsStrings = value.toLower() == "string";
        else if (option == "COUNT" && !isNumber)
            return failure(ErrorCode::Malformed, QStringLiteral("value is not an integer or out of range"));
        else if (option == "COUNT" && count > 0)
            scan.count = static_cast<int>(std::clamp<qint64>(count, leastScanned, wire::maxKeysInPage));
        else
            return failure(ErrorCode::Malformed, QStringLiteral("syntax error"));
    }
    if (scan.pattern.size() > Glob::maxBytes)
        return failure(ErrorCode::Malformed,
                       QStringLiteral("the pattern is longer than %1 bytes").arg(Glob::maxBytes));
    return scan;
}

// A cursor is a slot, because clients expect a number. So a reply always holds all keys of its slots.
struct Scan : std::enable_shared_from_this<Scan> {
    RespPorts ports;
    ScanRequest request;
    RespWriter reply;
    RespDone done;
    std::vector<Key> keys;

    Scan(RespCall call, ScanRequest scan)
        : ports(call.ports)
        , request(std::move(scan))
        , reply(call.writer())
        , done(std::move(call.done))
    {}

    void readFrom(const ObjectCursor& cursor)
    {
        ports.keys.keys(
            {ports.node.config().partitioner, cursor, literalPrefixOf(request.pattern), request.count},
            [self = shared_from_this()](const RequestResult<PageOfKeys>& page) { self->take(page); });
    }

    void take(const RequestResult<PageOfKeys>& page)
    {
        if (!page) {
            writeError(reply, respErrorOf(page.error().error));
            return done(reply.take());
        }
        keys.insert(keys.end(), page->keys.begin(), page->keys.end());
        if (!page->next)
            return finish(0);
        const Slot next = page->next->slot;
        if (page->next->after && next == request.from)
            return readFrom(*page->next);
        const Partitioner partitioner = ports.node.config().partitioner;
        while (!keys.empty() && slotOf(partitioner, keys.back()) == next)
            keys.pop_back(); // the next reply begins with this slot
        finish(next.value);
    }

    void finish(int next)
    {
        const Glob glob(request.pattern);
        std::erase_if(keys, [&glob](const Key& key) { return !glob.matches(key.bytes()); });
        reply.array(2);
        reply.string(QByteArray::number(next));
        reply.array(static_cast<qsizetype>(keys.size()));
        for (const Key& key : keys)
            reply.string(key.bytes());
        done(reply.take());
    }
};

void answerScan(RespCall call)
{
    const Result<ScanRequest> request = scanIn(call.words);
    if (!request)
        return call.done(errorReply(call, request.error().message));
    const auto scan = std::make_shared<Scan>(std::move(call), *request);
    if (request->wantsStrings)
        scan->readFrom({request->from, std::nullopt});
    else
        scan->finish(0);
}

// KEYS and FLUSHDB: lists all pages, and handles each before it asks for the next.
class Sweep : public std::enable_shared_from_this<Sweep> {
public:
    enum class Purpose { List, Delete };

    Sweep(const RespCall& call, const QByteArray& pattern, Purpose purpose)
        : m_call{.ports = call.ports,
                 .session = m_session,
                 .words = {},
                 .done = call.done,
                 .mayHold = call.mayHold,
                 .shared = call.shared}
        , m_glob(pattern)
        , m_prefix(literalPrefixOf(pattern))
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
        m_call.done(reply.trimmed() + " (keys deleted in earlier batches: " + QByteArray::number(m_deleted) +
                    ")\r\n");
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
            if (m_unlisted.contains(key.bytes()) && m_glob.matches(key.bytes())) {
                m_names.string(key.bytes());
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
        for (const Key& key : page.keys)
            del.words.push_back(key.bytes());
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
    if (const Result<ScanRequest> scan = scanIn({"scan", "0", "MATCH", call.words[1]}); !scan)
        return call.done(errorReply(scan.error()));
    std::make_shared<Sweep>(call, call.words[1], Sweep::Purpose::List)->readIndexOrRing();
}

void answerFlush(RespCall call)
{
    const QByteArray mode = call.words.size() > 1 ? call.words[1].toUpper() : "SYNC";
    if (call.words.size() > 2 || (mode != "SYNC" && mode != "ASYNC"))
        return call.done(errorReply(call, u"syntax error"_s));
    std::make_shared<Sweep>(call, "*", Sweep::Purpose::Delete)->readIndexOrRing();
}

} // namespace

std::vector<RespCommandSpec> respKeyspaceCommands()
{
    return {plainCommand("scan", -2, answerScan, Permission::ReadKeys).alone(),
            plainCommand("keys", 2, answerKeys, Permission::ReadKeys).alone(),
            plainCommand("flushdb", -1, answerFlush, Permission::Administer).alone(),
            plainCommand("flushall", -1, answerFlush, Permission::Administer).alone()};
}

} // namespace ringmaster
