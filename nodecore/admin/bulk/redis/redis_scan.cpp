// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/redis/redis_scan.h"

#include "nodecore/engine/version/crdt/json.h"
#include "nodecore/engine/version/kinds.h"

#include <algorithm>
#include <array>
#include <ranges>
#include <utility>

namespace ringmaster {

using namespace Qt::StringLiterals;

struct RedisScan::Kind {
    QByteArrayView sizeCommand;
    QByteArrayView valueCommand;
    std::optional<crdt::Type> type; // nothing: a string
};

namespace {

constexpr size_t mostKeysHeld = 4000;
constexpr qint64 mostBytesHeld = qint64{8} << 20; // of the values that wait here
// Unread replies count against the server's maxmemory, and would make it evict keys. So little is asked at
// once.
constexpr qint64 mostBytesAsked = qint64{1} << 20;
constexpr qint64 framingBytes = 32; // of a key's replies, and of each item in them

QByteArray patternOfPrefix(const QByteArray& prefix)
{
    QByteArray pattern;
    for (const char byte : prefix) {
        if (QByteArrayView("\\*?[]").contains(byte))
            pattern += '\\';
        pattern += byte;
    }
    return pattern + '*';
}

QString sentenceOfError(const RedisReply& reply)
{
    return u"The server says: "_s + QString::fromUtf8(reply.first().left(200));
}

QString sentenceOfType(const QByteArray& type)
{
    const QString what = type == "list"     ? u"lists"_s
                         : type == "zset"   ? u"sorted sets"_s
                         : type == "stream" ? u"streams"_s
                                            : u"values of the type "_s + QString::fromUtf8(type.left(40));
    return u"Ringmaster has no %1."_s.arg(what);
}

QString sentenceOfSize(qint64 most)
{
    return u"The value has more than %1 bytes; see --max-value-bytes of ringnode."_s.arg(most);
}

WholeValue valueOfWords(std::optional<crdt::Type> type, const QByteArrayList& words)
{
    if (!type)
        return {.bytes = words.first()};
    crdt::Value value{*type};
    const qsizetype step = traitsOf(type).itemsHaveValues ? 2 : 1;
    for (qsizetype at = 0; at + step <= words.size(); at += step)
        value.items.push_back({words.at(at), step == 2 ? words.at(at + 1) : QByteArray()});
    std::ranges::sort(value.items, {}, &crdt::Item::name);
    return {.bytes = crdt::toJson(value), .contentType = crdt::contentTypeOf(*type)};
}

} // namespace

RedisScan::RedisScan(RedisConnection& connection, Options options)
    : m_connection(connection)
    , m_options(std::move(options))
{}

std::optional<RedisScan::Item> RedisScan::next()
{
    if (m_items.empty())
        return std::nullopt;
    Item item = std::move(m_items.front());
    m_items.pop_front();
    m_itemBytes -= item.record.values.value(0).size();
    askMore();
    return item;
}

void RedisScan::askMore()
{
    m_connection.hold(m_itemBytes > mostBytesHeld);
    while (!m_sized.empty() &&
           (m_askedBytes == 0 || m_askedBytes + m_sized.front().likelyBytes <= mostBytesAsked)) {
        askValue(m_sized.front());
        m_sized.pop_front();
    }
    for (; !m_names.empty() && m_underWay + m_items.size() < mostKeysHeld; m_names.pop_front()) {
        ++m_underWay;
        m_connection.ask({"TYPE", m_names.front()},
                         std::bind_front(&RedisScan::takeType, this, m_names.front()));
    }
    if (m_names.size() < mostKeysHeld && !m_cursor.isEmpty() && !m_isPageAsked)
        askPage();
}

void RedisScan::askPage()
{
    m_isPageAsked = true;
    const auto take = [this](const RedisReply& page) {
        if (page.kind != RedisReply::Kind::Words || page.words.isEmpty())
            return Q_EMIT refused(page.kind == RedisReply::Kind::Error ? sentenceOfError(page)
                                                                       : u"Its keys have too long names."_s);
        m_isPageAsked = false;
        m_cursor = page.first() == "0" ? QByteArray() : page.first();
        m_names.insert(m_names.end(), page.words.begin() + 1, page.words.end());
        askMore();
        Q_EMIT ready();
    };
    m_connection.ask({"SCAN", m_cursor, "MATCH", patternOfPrefix(m_options.prefix), "COUNT", "1000"}, take);
}

void RedisScan::takeType(const QByteArray& name, const RedisReply& type)
{
    static constexpr std::array kinds{Kind{"STRLEN", "GET", std::nullopt},
                                      Kind{"HLEN", "HGETALL", crdt::Type::Map},
                                      Kind{"SCARD", "SMEMBERS", crdt::Type::Set}};
    if (type.kind != RedisReply::Kind::Words)
        return leaveOut(name, sentenceOfError(type));
    if (type.first() == "none")
        return end(std::nullopt);
    const auto* const kind = std::ranges::find(
        kinds, QByteArrayView(type.first()), [](const Kind& each) { return traitsOf(each.type).redisType; });
    if (kind == kinds.end())
        return leaveOut(name, sentenceOfType(type.first()));
    m_connection.ask({kind->sizeCommand, name},
                     [this, name, kind](const RedisReply& size) { takeSize(name, *kind, size); });
}

void RedisScan::takeSize(const QByteArray& name, const Kind& kind, const RedisReply& size)
{
    if (size.kind != RedisReply::Kind::Words)
        return leaveOut(name, sentenceOfError(size));
    if (!kind.type && size.number() > m_options.maxValueBytes)
        return leaveOut(name, sentenceOfSize(m_options.maxValueBytes));
    if (kind.type && std::cmp_greater(size.number(), crdt::maxItems))
        return leaveOut(name, u"A set or a hash has at most %1 members or fields."_s.arg(crdt::maxItems));
    if (!kind.type)
        return queue({name, &kind, framingBytes + size.number()});
    // Without the server's estimate, the value is read alone.
    m_connection.ask({"MEMORY", "USAGE", name, "SAMPLES", "0"}, [this, name, &kind, items = size.number()](
                                                                    const RedisReply& memory) {
        const bool isKnown = memory.kind == RedisReply::Kind::Words;
        queue({name, &kind, isKnown ? memory.number() + framingBytes * (1 + items) : mostBytesAsked});
    });
}

void RedisScan::queue(Sized key)
{
    m_sized.push_back(std::move(key));
    askMore();
}

// The TTL is asked first. If the key expires between the two commands, its value is then missing.
void RedisScan::askValue(const Sized& key)
{
    m_askedBytes += key.likelyBytes;
    const auto ttl = std::make_shared<RedisReply>();
    m_connection.ask({"PTTL", key.name}, [ttl](const RedisReply& reply) { *ttl = reply; });
    m_connection.ask({key.kind->valueCommand, key.name}, [this, key, ttl](const RedisReply& value) {
        m_askedBytes -= key.likelyBytes;
        takeValue(key, value, *ttl);
    });
}

void RedisScan::takeValue(const Sized& key, const RedisReply& value, const RedisReply& ttl)
{
    constexpr qint64 ttlOfAbsentKey = -2;
    if (value.kind == RedisReply::Kind::TooLarge)
        return leaveOut(key.name, sentenceOfSize(std::min<qint64>(m_options.maxValueBytes,
                                                                  RedisConnection::maxReplyBytes)));
    if (value.kind == RedisReply::Kind::Error || ttl.kind != RedisReply::Kind::Words)
        return leaveOut(key.name, sentenceOfError(value.kind == RedisReply::Kind::Error ? value : ttl));
    if (value.words.isEmpty() || ttl.number() == ttlOfAbsentKey)
        return end(std::nullopt);
    WholeValue whole = valueOfWords(key.kind->type, value.words);
    if (whole.bytes.size() > m_options.maxValueBytes)
        return leaveOut(key.name, sentenceOfSize(m_options.maxValueBytes));
    if (ttl.number() >= 0)
        whole.ttl = std::chrono::ceil<std::chrono::seconds>(
            std::chrono::milliseconds(std::max<qint64>(ttl.number(), 1)));
    Record record{.key = key.name, .values = {}};
    record.append(whole);
    if (key.kind->type == crdt::Type::Map && m_options.fieldsMayExpire)
        return endUnlessFieldsExpire(std::move(record), value.words);
    end(Item{.record = std::move(record)});
}

void RedisScan::endUnlessFieldsExpire(Record record, const QByteArrayList& fieldsAndValues)
{
    const QByteArray key = record.key;
    const QByteArray count = QByteArray::number(fieldsAndValues.size() / 2);
    QList<QByteArrayView> command{"HTTL", key, "FIELDS", count};
    for (const QByteArray& field : fieldsAndValues | std::views::stride(2))
        command.append(field);
    m_connection.ask(command, [this, record = std::move(record)](const RedisReply& ttls) {
        const bool isError = ttls.kind == RedisReply::Kind::Error;
        if (isError && !ttls.first().startsWith("ERR unknown command"))
            return leaveOut(record.key, sentenceOfError(ttls));
        if (!isError && ttls.words.count(QByteArray("-1")) < ttls.words.size())
            return leaveOut(record.key, u"Ringmaster has no TTLs of fields. HPERSIST removes them."_s);
        end(Item{.record = record});
    });
}

void RedisScan::leaveOut(const QByteArray& name, const QString& why)
{
    end(Item{.record = {.key = name, .values = {}}, .whyLeftOut = why});
}

void RedisScan::end(std::optional<Item> item)
{
    --m_underWay;
    if (item) {
        m_itemBytes += item->record.values.value(0).size();
        m_items.push_back(*std::move(item));
    }
    askMore();
    Q_EMIT ready();
}

} // namespace ringmaster
