// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/resp/key_scan.h"

#include "nodecore/protocol/glob.h"
#include "nodecore/protocol/index_budget.h"
#include "nodecore/server/api/resp/scan_options.h"
#include "nodecore/server/api/resp/shared.h"
#include "nodecore/server/api/side_by_side.h"
#include "nodecore/server/modify/shown_value.h"

#include <QSet>

#include <algorithm>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <utility>
#include <vector>

namespace ringmaster {

namespace {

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

} // namespace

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

} // namespace ringmaster
