// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/listing/listing_gaps.h"

#include "nodecore/engine/ring/reach/key_shares.h"
#include "nodecore/protocol/json_reader.h"
#include "nodecore/protocol/words/field.h"
#include "nodecore/protocol/words/reach_words.h"

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

Parsed<ListingGaps> ListingGaps::from(const QJsonObject& page)
{
    constexpr qsizetype mostMissing = 65536;
    JsonReader reader(page, JsonSource::Answer);
    ListingGaps gaps;
    reader.each(reach_word::gaps, slotCount + 1, [&gaps](JsonReader& one) {
        one.require(reach_word::first);
        one.require(reach_word::last);
        const qint64 first = one.integer(reach_word::first, 0, lastSlot.value).value_or(0);
        const qint64 last = one.integer(reach_word::last, first, lastSlot.value).value_or(first);
        gaps.m_slots.resize(slotCount);
        gaps.m_slots.fill(true, first, last + 1);
        const QJsonArray missing = one.array(field::missing, mostMissing).value_or(QJsonArray());
        for (const auto& name : missing)
            gaps.m_missing.append(one.asText(field::missing, name, maxNameLength).value_or(QString()));
    });
    gaps.m_missing.removeDuplicates();
    gaps.m_missing.sort();
    return finished(reader, std::move(gaps));
}

void ListingGaps::add(const ListingGaps& other)
{
    if (!other.m_slots.isEmpty()) {
        m_slots.resize(slotCount);
        m_slots |= other.m_slots;
    }
    m_missing += other.m_missing;
    m_missing.removeDuplicates();
    m_missing.sort();
    m_unreadKeys += other.m_unreadKeys;
}

QString ListingGaps::words() const
{
    QStringList sentences;
    if (const qsizetype slots = m_slots.count(true); slots > 0) {
        const int percent = std::clamp(qRound(100.0 * static_cast<double>(slots) / slotCount), 1, 99);
        sentences += u"Keys may be missing in %1, which cannot be listed fully without %2."_s.arg(
            slots == slotCount ? u"the whole ring"_s : u"%1 % of the ring"_s.arg(percent),
            fewNames(m_missing, u"and"_s, u"%1 nodes"_s));
    }
    if (m_unreadKeys > 0)
        sentences += m_unreadKeys == 1
                         ? u"1 key could not be read, and was not searched."_s
                         : u"%1 keys could not be read, and were not searched."_s.arg(m_unreadKeys);
    return sentences.join(u' ');
}

QJsonArray ListingGaps::slotRuns() const
{
    QJsonArray runs;
    for (qsizetype slot = 0; slot < m_slots.size(); ++slot) {
        if (!m_slots.testBit(slot))
            continue;
        const qsizetype first = slot;
        while (slot + 1 < m_slots.size() && m_slots.testBit(slot + 1))
            ++slot;
        runs.append(QJsonObject{{reach_word::first, first}, {reach_word::last, slot}});
    }
    return runs;
}

ClientError ListingGaps::error() const
{
    ClientError error;
    error.status = httpStatusOf(ErrorWord::QuorumNotMet);
    error.word = ErrorWord::QuorumNotMet;
    error.message = words();
    error.body = {{reach_word::gaps, slotRuns()},
                  {u"missing_nodes"_s, QJsonArray::fromStringList(m_missing)},
                  {u"unread_keys"_s, m_unreadKeys}};
    return error;
}

} // namespace ringmaster
