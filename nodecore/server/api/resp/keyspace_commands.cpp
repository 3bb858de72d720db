// SPDX-License-Identifier: GPL-3.0-or-later
// Commands about all keys.
#include "nodecore/protocol/glob.h"
#include "nodecore/protocol/index_budget.h"
#include "nodecore/server/api/resp/commands.h"
#include "nodecore/server/api/resp/key_commands.h"
#include "nodecore/server/api/resp/scan_options.h"
#include "nodecore/server/api/resp/shared.h"
#include "nodecore/server/api/side_by_side.h"
#include "nodecore/server/modify/shown_value.h"

#include <QDeadlineTimer>
#include <QSet>

#include <algorithm>
#include <chrono>
#include <functional>
#include <iterator>
#include <memory>
#include <optional>
#include <span>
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

constexpr int leastScanned = 100;
constexpr size_t typesReadAtOnce = 64;

constexpr qsizetype mostIndexedBytes = qsizetype{4} * 1024 * 1024;

// A cursor is a slot, because clients expect a number. So a reply always holds all keys of its slots. If an
// index has only a few keys with the pattern's prefix, the first reply holds them all.
struct Scan : std::enable_shared_from_this<Scan> {
    RespPorts ports;
    RespShared& shared;
    RespKeyspace keyspace;
    Slot from;
    ScanOptions options;
    RespWriter reply;
    RespDone done;
    QByteArray prefix = keyspace.prefix() + literalPrefixOf(options.pattern);
    std::vector<Key> keys;
    int indexBudgetLeft = indexBudget(prefix);
    qsizetype indexedBytes = 0;
    QSet<Key> ofOtherTypes;
    std::optional<Error> readError;

    Scan(RespCall call, Slot first, ScanOptions given)
        : ports(call.ports)
        , shared(*call.shared)
        , keyspace(call.keyspace())
        , from(first)
        , options(std::move(given))
        , reply(call.writer())
        , done(std::move(call.done))
    {}

    void begin()
    {
        if (from == Slot{} && indexBudgetLeft > 0 && startsWithAny(prefix, ports.node.indexedPrefixes()))
            readIndex(KeyInterval::withPrefix(prefix));
        else
            readFrom({from, std::nullopt});
    }

    void readIndex(const KeyInterval& rest)
    {
        ports.keys.range({.keys = rest, .detail = RangeRequest::Detail::Names},
                         [self = shared_from_this(), rest](const RequestResult<RangePage>& page) {
                             self->takeIndexed(rest, page);
                         });
    }

    void takeIndexed(const KeyInterval& asked, const RequestResult<RangePage>& page)
    {
        if (!page && page.error().error.code == ErrorCode::Foreign) // one refusal in the audit log
            return done(errorReply(page.error().error));
        for (const RangeItem& item : page.value_or(RangePage()).items)
            indexedBytes += keys.emplace_back(item.key).bytes().size();
        if (page && !page->next)
            return filter(0);
        indexBudgetLeft -= maxRangeItems;
        if (!page || indexBudgetLeft <= 0 || indexedBytes >= mostIndexedBytes) {
            keys.clear();
            return readFrom({});
        }
        // Other work gets a turn between two pages.
        const KeyInterval rest = asked.after(page->next->bytes(), KeyOrder::Ascending);
        QMetaObject::invokeMethod(
            &shared.updates, [self = shared_from_this(), rest] { self->readIndex(rest); },
            Qt::QueuedConnection);
    }

    void readFrom(const ObjectCursor& cursor)
    {
        const auto count =
            static_cast<int>(std::clamp<qint64>(options.count, leastScanned, wire::maxKeysInPage));
        ports.keys.keys(
            {ports.node.config().partitioner, cursor, prefix, count},
            [self = shared_from_this()](const RequestResult<PageOfKeys>& page) { self->take(page); });
    }

    void take(const RequestResult<PageOfKeys>& page)
    {
        if (!page)
            return done(errorReply(page.error().error));
        keys.insert(keys.end(), page->keys.begin(), page->keys.end());
        if (!page->next)
            return filter(0);
        const Slot next = page->next->slot;
        if (page->next->after && next == from)
            return readFrom(*page->next);
        const Partitioner partitioner = ports.node.config().partitioner;
        while (!keys.empty() && slotOf(partitioner, keys.back()) == next)
            keys.pop_back(); // the next reply begins with this slot
        filter(next.value);
    }

    void filter(int next)
    {
        const Glob glob(options.pattern);
        std::erase_if(keys, [this, &glob](const Key& key) {
            return !keyspace.contains(key.bytes()) || !glob.matches(keyspace.nameOf(key.bytes()));
        });
        if (!options.type || keys.empty())
            return finish(next);
        runSideBySide(keys.size(), typesReadAtOnce, std::bind_front(&Scan::readType, shared_from_this()),
                      [self = shared_from_this(), next] { self->finish(next); });
    }

    // A listing has only names.
    void readType(size_t index, const std::function<void()>& finished)
    {
        if (readError)
            return finished();
        ports.keys.get({keys[index], {}}, [self = shared_from_this(), index,
                                           finished](const RequestResult<GetResponse>& read) {
            const std::optional<ShownValue> shown = read ? shownValueOf(read->siblings) : std::nullopt;
            if (!read)
                self->readError = read.error().error;
            else if (!shown || !self->wants(traitsOf(shown->type)))
                self->ofOtherTypes.insert(self->keys[index]);
            finished();
        });
    }

    bool wants(const KindTraits& kind) const
    {
        return !options.type || kind.redisType == QByteArrayView(*options.type);
    }

    void finish(int next)
    {
        if (readError)
            return done(errorReply(*readError));
        std::erase_if(keys, [this](const Key& key) { return ofOtherTypes.contains(key); });
        reply.array(2);
        reply.string(QByteArray::number(next));
        reply.array(static_cast<qsizetype>(keys.size()));
        for (const Key& key : keys)
            reply.string(keyspace.nameOf(key.bytes()));
        done(reply.take());
    }
};

void answerScan(RespCall call)
{
    bool isNumber = false;
    const uint slot = call.words[1].toUInt(&isNumber);
    if (!isNumber || slot >= static_cast<uint>(slotCount))
        return call.done(errorReply(call, QStringLiteral("invalid cursor")));
    const Result<ScanOptions> options = scanOptionsIn(std::span(call.words).subspan(2));
    if (!options)
        return call.done(errorReply(options.error()));
    const auto scan = std::make_shared<Scan>(std::move(call), Slot{static_cast<quint16>(slot)}, *options);
    if (!options->type || traitsOfRedisType(*options->type))
        scan->begin();
    else
        scan->finish(0);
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
