// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/samples/write_ledger.h"

#include "nodecore/lab/check/history/checkers.h"
#include "nodecore/lab/check/recorded_answer.h"

#include <algorithm>
#include <utility>

namespace ringmaster {
namespace {

// True if the read breaks rule 1, were it final and the write acknowledged. The other rules need the whole
// history of the key.
bool lacksWrite(const ClientValue& answer, const WriteLedger::Write& sent)
{
    history::Operation write;
    write.key = sent.key.bytes();
    write.kind = history::OpKind::Write;
    write.value = sent.value;
    history::Operation acknowledgement;
    acknowledgement.outcome = history::Outcome::Acknowledged;
    history::Operation read;
    read.key = write.key;
    read.isFinal = true;
    history::History both;
    both.end(both.begin(write), acknowledgement);
    both.end(both.begin(read), check::recordedAnswer(read, answer));
    return std::ranges::contains(history::checkHistory(both, {}), 1, &history::Violation::rule);
}

} // namespace

WriteLedger::WriteLedger(QByteArray prefix)
    : m_prefix(std::move(prefix))
{}

WriteLedger::Write WriteLedger::beginWrite(const QString& node)
{
    qint64 number = 0;
    if (m_keys.size() >= leastKeys && !m_settled.empty()) {
        number = m_settled.front();
        m_settled.pop_front();
    } else {
        number = ++m_keysUsed;
        m_keys[number].last = {
            .number = number,
            .key = Key::fromBytes(m_prefix + QByteArray::number(number)).value_or(Key::placeholder())};
    }
    Entry& entry = m_keys.at(number);
    entry.state = State::Writing;
    Write write = entry.last;
    write.value = QByteArray::number(++m_writes);
    write.node = node;
    return write;
}

void WriteLedger::endWrite(const Write& write, const ClientResult<ClientValue>& result, MonoTime now)
{
    Entry& entry = m_keys.at(write.number);
    if (result || result.error().mayExist) {
        entry = {
            .last = write, .state = State::Unread, .isAcknowledged = result.has_value(), .writtenAt = now};
        if (result) {
            entry.last.context = result->context;
            ++m_counts.acknowledged;
        }
    } else if (entry.last.value.isEmpty()) {
        m_keys.erase(write.number);
    } else if (entry.isAcknowledged) {
        entry.state = State::Unread; // the cluster may have changed meanwhile
    } else {
        settle(entry);
    }
}

std::optional<Key> WriteLedger::keyToRead() const
{
    if (m_settled.empty())
        return isFull() ? std::optional(m_keys.begin()->second.last.key) : std::nullopt;
    return m_keys.at(m_settled.at(static_cast<size_t>(m_writes) % m_settled.size())).last.key;
}

QList<WriteLedger::Write> WriteLedger::beginReadBack(MonoTime now)
{
    std::erase_if(m_keys, [&](const auto& each) {
        const Entry& entry = each.second;
        const bool isOld =
            entry.state != State::Writing && now - entry.writtenAt > valuesLast - std::chrono::minutes(1);
        if (isOld)
            giveUp(entry);
        return isOld;
    });
    std::erase_if(m_settled, [this](qint64 number) { return !m_keys.contains(number); });
    QList<Write> due;
    for (auto& [number, entry] : m_keys) {
        if (!entry.isOpen() || now < entry.readsAt)
            continue;
        entry.readsAt = now + readAgainAfter;
        entry.last.round = m_round;
        due.append(entry.last);
    }
    return due;
}

WriteLedger::Fate WriteLedger::endReadBack(const Write& write, const ClientResult<ClientValue>& result,
                                           Read read)
{
    const auto found = m_keys.find(write.number);
    if (write.round != m_round || found == m_keys.end() || !found->second.isOpen() ||
        found->second.last.value != write.value)
        return Fate::Unknown;
    Entry& entry = found->second;
    if (result && !lacksWrite(*result, write)) {
        if (!entry.isAcknowledged)
            entry.last.context = result->context;
        settle(entry);
        return Fate::Stored;
    }
    const bool isProof = result && read == Read::Final;
    if (isProof && entry.state == State::Suspect) {
        m_counts.lost += std::exchange(entry.isAcknowledged, false) ? 1 : 0;
        settle(entry);
        return Fate::NotStored;
    }
    entry.state = isProof ? State::Suspect : State::Missing;
    entry.last.node.clear();
    return Fate::Unknown;
}

void WriteLedger::readAllAgain()
{
    ++m_round;
    for (auto& [number, entry] : m_keys) {
        entry.readsAt = {};
        if (entry.state == State::Suspect)
            entry.state = State::Missing;
        else if (entry.state == State::Settled && entry.isAcknowledged)
            entry.state = State::Unread;
    }
    std::erase_if(m_settled, [this](qint64 number) { return m_keys.at(number).isOpen(); });
}

bool WriteLedger::hasSuspects() const
{
    return std::ranges::any_of(m_keys, [](const auto& each) { return each.second.state == State::Suspect; });
}

WriteLedger::Leftovers WriteLedger::takeKeys()
{
    Leftovers left{.removable = {}, .areOthersLeft = m_areKeysLeft};
    for (const auto& [number, entry] : std::exchange(m_keys, {})) {
        giveUp(entry);
        if (entry.isOpen() && !entry.isAcknowledged)
            left.areOthersLeft = true;
        else if (!entry.last.context.isEmpty())
            left.removable.append({entry.last.key.bytes(), entry.last.context});
    }
    m_settled.clear();
    m_areKeysLeft = false;
    return left;
}

WriteCounts WriteLedger::counts() const
{
    WriteCounts counts = m_counts;
    counts.readBack = counts.acknowledged - counts.missing;
    for (const auto& [number, entry] : m_keys) {
        if (entry.isAcknowledged && entry.isOpen()) {
            --counts.readBack;
            counts.missing += entry.state == State::Unread ? 0 : 1;
        }
    }
    return counts;
}

void WriteLedger::settle(Entry& entry)
{
    entry.state = State::Settled;
    entry.readsAt = {};
    m_settled.push_back(entry.last.number);
}

void WriteLedger::giveUp(const Entry& entry)
{
    m_areKeysLeft = true;
    m_counts.missing += entry.isAcknowledged && entry.isOpen() ? 1 : 0;
}

} // namespace ringmaster
