// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/resp/key_scan.h"

#include "nodecore/protocol/glob.h"
#include "nodecore/server/api/resp/scan_options.h"
#include "nodecore/server/api/side_by_side.h"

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

// A cursor is a slot, because clients expect a number. So a reply always holds all keys of its slots.
struct Scan : std::enable_shared_from_this<Scan> {
    RespPorts ports;
    RespKeyspace keyspace;
    Slot from;
    ScanOptions options;
    RespWriter reply;
    RespDone done;
    std::vector<Key> keys;
    QSet<Key> ofOtherTypes;
    std::optional<Error> readError;

    Scan(RespCall call, Slot first, ScanOptions given)
        : ports(call.ports)
        , keyspace(call.keyspace())
        , from(first)
        , options(std::move(given))
        , reply(call.writer())
        , done(std::move(call.done))
    {}

    void readFrom(const ObjectCursor& cursor)
    {
        const auto count =
            static_cast<int>(std::clamp<qint64>(options.count, leastScanned, wire::maxKeysInPage));
        ports.keys.keys(
            {ports.node.config().partitioner, cursor, keyspace.prefix() + literalPrefixOf(options.pattern),
             count},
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
            else if (!shown || !self->wants(respTypeOf(shown->type)))
                self->ofOtherTypes.insert(self->keys[index]);
            finished();
        });
    }

    bool wants(RespType type) const
    {
        return !options.type || respNameOf(type) == QByteArrayView(*options.type);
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
    if (scan->wants(RespType::String) || scan->wants(RespType::Hash) || scan->wants(RespType::Set))
        scan->readFrom({scan->from, std::nullopt});
    else
        scan->finish(0);
}

} // namespace ringmaster
