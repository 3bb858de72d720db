// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/strict/register.h"

#include "nodecore/base/decimal.h"
#include "nodecore/engine/request/operation.h"
#include "nodecore/engine/version/crdt/writing.h"
#include "nodecore/engine/version/metadata.h"

#include <QtNumeric>

#include <algorithm>

namespace ringmaster::strict {

using namespace Qt::StringLiterals;

namespace {

// All that a receipt tells of the value after an update: the result of the first increment.
crdt::Update outcomeOf(const PutRequest& write, const wire::Receipt& receipt)
{
    using Verb = crdt::Change::Verb;
    crdt::Update update = crdt::Update::decode(write.content.value_or(QByteArray())).value_or(crdt::Update());
    if (const auto first = std::ranges::find(update.changes, Verb::Increment, &crdt::Change::verb);
        first != update.changes.end())
        update.changes = {{Verb::Put, {.name = first->item.name, .number = receipt.sum}}};
    return update;
}

std::unexpected<RequestFailure> refusal(Error why, std::optional<SiblingSet> present = {})
{
    return std::unexpected(
        RequestFailure{.error = std::move(why), .quorum = {}, .present = std::move(present)});
}

} // namespace

quint64 versionIn(QByteArrayView set)
{
    const std::vector<Dot> dots = SiblingSet::dotsIn(set, SiblingSet::maxSiblings);
    const auto strict = std::ranges::find(dots, strictActor, &Dot::actor);
    return strict == dots.end() ? 0 : strict->counter;
}

Result<Register> Register::decode(const Key& key, QByteArrayView set)
{
    Register state(key);
    if (set.isEmpty())
        return state;
    const Result<SiblingSet> siblings = SiblingSet::decode(key, set);
    if (!siblings)
        return std::unexpected(siblings.error());
    state.m_replaced = siblings->context();
    for (const Sibling& sibling : siblings->allSiblings()) {
        if (sibling.dot.actor != strictActor) {
            if (!sibling.tombstone && isPresent(*siblings)) // the key is ordinary again
                state.m_replaced = {};
            continue;
        }
        state.m_version = sibling.dot.counter;
        state.m_value = sibling.tombstone ? SiblingSet::Content() : sibling.value;
        state.m_written = sibling.written;
        state.m_ttl = ttlIn(sibling.metadata);
        state.m_contentType = contentTypeIn(sibling.metadata);
        state.m_label = crdt::labelIn(sibling.metadata);
        state.m_hasExpired = hasExpiredMark(sibling.metadata);
        Result<Lineage> lineage = Lineage::in(sibling.metadata);
        if (!lineage)
            return std::unexpected(lineage.error());
        state.m_lineage = *std::move(lineage);
    }
    return state;
}

QByteArray Register::valueMetadata() const
{
    const QByteArray ttl = withTtl({}, m_ttl);
    return m_label ? crdt::withLabel(ttl, *m_label) : withContentType(ttl, m_contentType);
}

VersionVector Register::marked(const VersionVector& context) const
{
    return m_label ? crdt::withMark(context, crdt::Mark::Seen) : context;
}

QByteArray Register::encoded() const
{
    SiblingSet set;
    set.write(m_key, marked(m_replaced), m_value, strictActor, m_written, m_version - 1,
              m_lineage.addedTo(m_hasExpired ? withExpiredMark({}) : valueMetadata()));
    return set.encoded();
}

bool Register::expire(const Clocks& clocks)
{
    const std::optional<WallTime> end = expiryOf(m_written, withTtl({}, m_ttl));
    if (!end || !clocks.isOver(m_version, *end))
        return false;
    m_value.reset();
    m_label.reset();
    m_written = clocks.own();
    m_ttl = noTtl;
    m_hasExpired = true;
    return true;
}

// All absent keys look alike, so that neither reaping nor renumber() outdates a client's context.
SiblingSet Register::shown(const Clocks& clocks) const
{
    if (m_value)
        return response(clocks).siblings;
    SiblingSet absent;
    absent.write(m_key, {}, std::nullopt, strictActor, {}, absentVersion - 1, withExpiredMark({}));
    absent.hideExpired(clocks.reached());
    return absent;
}

PutResponse Register::response(const Clocks& clocks) const
{
    PutResponse response;
    response.dot = response.siblings.write(m_key, marked({}), m_value, strictActor, m_written, m_version - 1,
                                           valueMetadata());
    response.siblings.hideExpired(clocks.reached());
    return response;
}

bool Register::meetsConditionsOf(const PutRequest& write) const
{
    // Only expire() ends a TTL. The Expirer may have heard a single clock, if the other disks are full.
    if (write.isExpiry && m_value)
        return false;
    if (write.precondition == (m_value ? Precondition::Absent : Precondition::Present))
        return false;
    if (write.precondition != Precondition::Unchanged && write.context.isEmpty() && write.replaces.empty())
        return true;
    quint64 seen = write.context.counterOf(strictActor);
    for (const Dot dot : write.replaces)
        seen = std::max(seen, dot.actor == strictActor ? dot.counter : 0);
    return (seen == m_version && !m_hasExpired) || (!m_value && seen <= absentVersion);
}

Result<qint64> Register::sumWith(qint64 increment) const
{
    if (m_label)
        return failure(ErrorCode::Conflict,
                       u"The key holds a %1, not a plain number. Nothing was written."_s.arg(
                           crdt::nameOf(m_label->type)));
    const std::optional<qint64> number = m_value ? exactDecimal(*m_value) : 0;
    if (!number)
        return failure(ErrorCode::Conflict, u"The key's value is not a whole number. Nothing was written."_s);
    qint64 sum = 0;
    if (qAddOverflow(*number, increment, &sum))
        return failure(ErrorCode::Conflict, u"The sum would overflow 64 bits. Nothing was written."_s);
    return sum;
}

Result<void> Register::change(const PutRequest& write, wire::Receipt& receipt, const Clocks& clocks)
{
    if (write.isUpdate)
        return crdt::Update::decode(write.content.value_or(QByteArray()))
            .and_then([&](const crdt::Update& wanted) { return update(write, wanted, receipt, clocks); });
    const Result<qint64> sum = write.increment ? sumWith(*write.increment) : 0;
    if (!sum)
        return std::unexpected(sum.error());
    receipt.sum = *sum;
    assign(write, receipt, clocks);
    return {};
}

// Nothing is concurrent with a strict write, so a removed value leaves no remains.
Result<void> Register::update(const PutRequest& write, const crdt::Update& update, wire::Receipt& receipt,
                              const Clocks& clocks)
{
    const bool continues = m_value && update.scope != crdt::Update::Scope::Whole;
    std::optional<crdt::State> state = continues ? crdt::State::decode(*m_value) : crdt::State();
    if (!state || (continues && !m_label))
        return std::unexpected(crdt::wrongType(std::nullopt, update.type));
    Result<QByteArray> next = crdt::updated(*state, update, {strictActor, receipt.version});
    if (!next)
        return std::unexpected(next.error());
    if (const auto first =
            std::ranges::find(update.changes, crdt::Change::Verb::Increment, &crdt::Change::verb);
        first != update.changes.end())
        receipt.sum = state->item(update.type, first->item.name).value_or(crdt::Item()).number.value_or(0);
    if (state->types().empty()) {
        assign({.key = m_key, .content = {}, .context = {}, .options = {}}, receipt, clocks);
        return {};
    }
    if (continues && update.scope == crdt::Update::Scope::Items)
        keepExpiry(clocks);
    else
        beginTtl(write, clocks);
    m_value = *std::move(next);
    m_label = {update.type};
    m_version = receipt.version;
    m_hasExpired = false;
    return {};
}

void Register::beginTtl(const PutRequest& write, const Clocks& clocks)
{
    m_written = write.ttl == noTtl ? clocks.own() : clocks.notPassed();
    // Of two clocks that differ, either may be right. The earlier one leaves more of the TTL.
    m_ttl = ttlEndingAt(write.endsAt, write.ttl, clocks.disagree() ? clocks.reached() : m_written);
}

void Register::assign(const PutRequest& write, const wire::Receipt& receipt, const Clocks& clocks)
{
    if (write.increment && m_value) {
        keepExpiry(clocks);
    } else {
        beginTtl(write, clocks);
        m_contentType = write.contentType;
    }
    m_label.reset();
    m_value = write.increment ? QByteArray::number(receipt.sum) : write.content;
    m_version = receipt.version;
    m_hasExpired = write.isExpiry;
}

// A counter expires when its first version would have. It has not expired, so some of its TTL is left.
void Register::keepExpiry(const Clocks& clocks)
{
    if (m_ttl == noTtl) {
        m_written = clocks.own();
    } else if (const WallTime now = clocks.reached(); m_written < now) {
        m_ttl -= Ttl(now.msSinceEpoch - m_written.msSinceEpoch);
        m_written = now;
    }
}

RequestResult<PutResponse> Register::repeat(const PutRequest& write, const wire::Receipt& receipt,
                                            const Clocks& clocks) const
{
    if (!isReceiptFor(receipt, write))
        return std::unexpected(idempotencyIdReused());
    if (receipt.version == m_version && !m_hasExpired)
        return response(clocks);
    Register then(m_key);
    if (write.isUpdate) {
        wire::Receipt ignored = receipt;
        std::ignore = then.update(write, outcomeOf(write, receipt), ignored, clocks);
    } else {
        then.assign(write, receipt, clocks);
    }
    return then.response(clocks);
}

RequestResult<PutResponse> Register::apply(const PutRequest& write, quint64 version, const Clocks& clocks,
                                           std::span<const wire::Receipt> recalled)
{
    wire::Receipt receipt = receiptOf(write, version);
    if (const wire::Receipt* earlier = m_lineage.find(receipt, recalled))
        return repeat(write, *earlier, clocks);
    if (!meetsConditionsOf(write))
        return refusal({ErrorCode::PreconditionFailed, describeFailed(write.precondition)}, shown(clocks));
    if (const Result<void> changed = change(write, receipt, clocks); !changed)
        return refusal(changed.error());
    m_lineage.add(receipt);
    return response(clocks);
}

} // namespace ringmaster::strict
