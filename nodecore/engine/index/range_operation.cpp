// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/index/range_operation.h"

#include "nodecore/base/reserved_keys.h"
#include "nodecore/engine/request/admission.h"
#include "nodecore/engine/version/edit.h"

#include <algorithm>
#include <utility>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// Waves begin small and at most double, because only a read tells the size of a value.
constexpr qsizetype firstWaveReads = 32;
constexpr qsizetype mostWaveReads = wire::maxBatchItems;

Error noIndexFor(const QByteArray& prefix)
{
    const bool isPlain =
        prefix.size() <= wire::maxIndexPrefixBytes && prefix.isValidUtf8() && !prefix.startsWith('-') &&
        std::ranges::none_of(prefix, [](char c) { return c == '\'' || static_cast<quint8>(c) < ' '; });
    return {ErrorCode::Conflict,
            u"A range needs an index, and none covers these keys. Make one with: ringctl index add %1"_s.arg(
                isPlain ? u"'%1'"_s.arg(QString::fromUtf8(prefix)) : u"PREFIX"_s)};
}

qsizetype bytesOfItem(const SiblingSet& set)
{
    constexpr qsizetype bytesAroundValue = 256; // its dot, time and clock, as a client gets them
    qsizetype bytes = 0;
    for (const Sibling& sibling : set.allSiblings())
        bytes += bytesAroundValue + sibling.value.size();
    return bytes;
}

} // namespace

RangeOperation::RangeOperation(const IndexPorts& ports, NameRounds& rounds, RangeRequest request,
                               RangeCallback done)
    : m_ports(ports)
    , m_rounds(rounds)
    , m_request(std::move(request))
    , m_time(timeLimitsOf(m_request.options, ports.clock.now()))
    , m_done(std::move(done))
{}

void RangeOperation::start(const QByteArrayList& indexed)
{
    const KeyInterval& keys = m_request.keys;
    if (std::max(keys.start.size(), keys.end ? keys.end->size() : 0) > Key::maxBytes + 1)
        return fail(
            {.error = {ErrorCode::TooLarge,
                       u"The bounds of a range have at most %1 bytes, like keys."_s.arg(Key::maxBytes)},
             .quorum = {}});
    if (keys.isEmpty())
        return m_done(RangePage());
    if (const QByteArray prefix = keys.commonPrefix(); !startsWithAny(prefix, indexed))
        return fail({.error = noIndexFor(prefix), .quorum = {}});
    askForNames();
}

KeyInterval RangeOperation::rest() const
{
    return m_page.next ? m_request.keys.after(m_page.next->bytes(), m_request.order) : m_request.keys;
}

// Misses make the steps longer, so that a small page passes many dead keys quickly.
int RangeOperation::namesWanted() const
{
    return std::min(m_request.limit - m_page.count, wire::maxNames) + m_misses;
}

void RangeOperation::askForNames()
{
    const int limit =
        std::min(namesWanted() + 1, wire::maxNames); // one more shows whether the page is the last
    const auto take = [this, self = shared_from_this(), limit](RequestResult<NameRounds::Answer> found) {
        if (!found)
            return fail(std::move(found.error()));
        m_candidates = std::move(found->found);
        m_copies = std::move(found->copies);
        std::erase_if(m_candidates.names, [](const Key& key) { return isReservedKey(key.bytes()); });
        m_misses += m_candidates.upTo ? limit - static_cast<int>(m_candidates.names.size()) : 0;
        beginWave();
    };
    m_rounds.ask({.keys = rest(),
                  .order = m_request.order,
                  .limit = limit,
                  .options = m_request.options,
                  .time = m_time,
                  .done = take});
}

void RangeOperation::beginWave()
{
    const qsizetype fitting = m_largestRead == 0
                                  ? firstWaveReads
                                  : std::min((maxBytes - m_bytes) / m_largestRead + 1,
                                             std::max<qsizetype>(firstWaveReads, 2 * std::ssize(m_wave)));
    const auto reads = static_cast<size_t>(
        std::min<qsizetype>({std::ssize(m_candidates.names), namesWanted(), fitting, mostWaveReads}));
    m_wave.assign(reads, {});
    m_runningReads = 1; // a read may end at once
    const Duration left =
        std::max<Duration>(m_time.deadline - m_ports.clock.now(), std::chrono::milliseconds(1));
    const WallTime now = m_ports.clock.wallNow();
    for (size_t place = 0; place < m_wave.size(); ++place) {
        const Key& key = m_candidates.names[place];
        if (m_request.detail != RangeRequest::Detail::Values && m_copies.isKnownToExist(key)) {
            m_wave[place].exists = true;
            m_largestRead = std::max(m_largestRead, key.bytes().size());
            continue;
        }
        if (std::optional<SiblingSet> copy = m_copies.valueOf(key, now)) {
            addRead(place, GetResponse{*std::move(copy), {}});
            continue;
        }
        const std::optional<int> quorum =
            m_ports.peers.isOrdinary(key.bytes()) ? m_request.options.quorum : std::nullopt;
        ++m_runningReads;
        m_ports.get({key, {.quorum = quorum, .timeout = left}},
                    [self = shared_from_this(), place](RequestResult<GetResponse> result) {
                        self->addRead(place, std::move(result));
                        self->endRead();
                    });
    }
    endRead();
}

void RangeOperation::addRead(size_t place, RequestResult<GetResponse> result)
{
    if (place >= m_wave.size())
        return;
    Read& read = m_wave[place];
    const QByteArray& key = m_candidates.names[place].bytes();
    if (!result) {
        result.error().error.message.prepend(
            u"The key \"%1\" cannot be read. "_s.arg(QString::fromUtf8(key.left(100))));
        read.found = std::unexpected(std::move(result.error()));
        return;
    }
    const qsizetype bytes = key.size() + bytesOfItem(result->siblings);
    m_largestRead = std::max(m_largestRead, bytes);
    read.exists = isPresent(result->siblings);
    if (!read.exists || m_request.detail != RangeRequest::Detail::Values)
        return;
    read.found = std::move(result->siblings);
    m_bytes += read.bytes = bytes;
    m_isFull |= m_bytes > maxBytes;
    for (; m_bytes > maxBytes && m_wave.size() > (m_page.count == 0 ? 1U : 0U); m_wave.pop_back())
        m_bytes -= m_wave.back().bytes;
}

void RangeOperation::endRead()
{
    if (--m_runningReads > 0)
        return;
    auto name = m_candidates.names.begin();
    for (auto read = m_wave.begin(); read != m_wave.end() && m_page.count < m_request.limit; ++read, ++name) {
        if (!read->found)
            return fail(std::move(read->found.error()));
        m_page.next = *name;
        ++(read->exists ? m_page.count : m_misses);
        if (read->exists && m_request.detail != RangeRequest::Detail::Count)
            m_page.items.push_back({*name, *std::move(read->found)});
    }
    m_candidates.names.erase(m_candidates.names.begin(), name);
    proceed();
}

void RangeOperation::proceed()
{
    if (m_candidates.names.empty())
        m_page.next = m_candidates.upTo;
    if (m_page.next && rest().isEmpty())
        m_page.next.reset();
    const MonoTime now = m_ports.clock.now();
    const bool isLate = now - m_time.began >= std::min(fillTime, (m_time.deadline - m_time.began) / 2);
    if (!m_page.next || m_page.count >= m_request.limit || m_isFull || isLate)
        return m_done(std::move(m_page));
    // Other requests get their turn, even if this node answers everything from its own copy.
    m_ports.timers.startAt(now, [this, self = shared_from_this()] {
        if (m_candidates.names.empty())
            askForNames();
        else
            beginWave();
    });
}

void RangeOperation::fail(RequestFailure failure)
{
    if (m_page.count > 0)
        m_done(std::move(m_page));
    else
        m_done(std::unexpected(std::move(failure)));
}

} // namespace ringmaster
