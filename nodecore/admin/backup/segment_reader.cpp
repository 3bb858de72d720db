// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/backup/segment_reader.h"

#include "nodecore/engine/storage/store.h"
#include "nodecore/engine/version/sibling_set.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/backup_words.h"

#include <set>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::seconds pageTimeout{30};
constexpr qsizetype maxCursorBytes = 2 * Key::maxBytes;

enum class SourceUse : quint8 {
    Any,
    LastResort, // has failed to read a page, so it gives only the slots that no other source has
    None,
};

class SegmentReader {
public:
    // uses: for each source.
    SegmentReader(ClusterPort& port, const SourceSurvey& survey, int segment, const SegmentContents& known,
                  std::vector<SourceUse> uses)
        : m_port(port)
        , m_survey(survey)
        , m_segment(segment)
        , m_known(known)
        , m_uses(std::move(uses))
    {}

    // The order is that in which sets move, and each step ends on all nodes before the next begins.
    Result<SegmentCopy> read()
    {
        const Choices everything(m_survey.sources.size(), SlotChoice().set());
        return fetch(Holding::Hints, everything)
            .and_then([&] { return fetch(Holding::Unowned, everything); })
            .and_then([&] { return askHashes(); })
            .and_then(
                [&](const std::vector<SlotHashes>& hashes) { return fetch(Holding::Owned, choose(hashes)); })
            .and_then([&] { return assemble(); });
    }

    // After read() has failed: the source that has reported a failure of its own, if that was the cause.
    std::optional<size_t> failedSource() const { return m_failedSource; }

private:
    using Choices = std::vector<SlotChoice>; // for each source
    using MergedSlot = std::map<Key, SiblingSet>;

    AddressedRequest requestTo(size_t source, QLatin1StringView path, const QByteArray& more = {}) const
    {
        const QByteArray target = QByteArray(path.data()) + "?stamp=" + m_survey.stamp.toPercentEncoding() +
                                  "&segment=" + QByteArray::number(m_segment) + more;
        return {m_survey.sources[source].url, {"GET", target, {}, {}}};
    }

    std::unexpected<Error> garbled(size_t source) const
    {
        return failure(
            ErrorCode::Unavailable,
            u"The answer of %1 is damaged, or not what was asked for."_s.arg(m_survey.sources[source].name));
    }

    Result<std::vector<SlotHashes>> askHashes()
    {
        std::vector<AddressedRequest> requests;
        for (size_t source = 0; source < m_survey.sources.size(); ++source)
            requests.push_back(requestTo(source, route::backupHashes));
        const std::vector<NodeResult> results = m_port.exchange(requests, pageTimeout);
        std::vector<SlotHashes> hashes(results.size());
        for (size_t source = 0; source < results.size(); ++source) {
            const Result<QByteArray> body = answeredBody(results[source], m_survey.sources[source].name);
            if (!body)
                return std::unexpected(body.error());
            ByteReader from(*body);
            std::ranges::generate(hashes[source], [&] { return from.u64(); });
            if (!from.finished())
                return garbled(source);
        }
        return hashes;
    }

    // Begins with another source for each slot, to spread the work.
    std::vector<size_t> sourcesInTurn(size_t index) const
    {
        std::vector<size_t> sources;
        for (const SourceUse use : {SourceUse::Any, SourceUse::LastResort}) {
            for (size_t turn = 0; turn < m_uses.size(); ++turn) {
                if (const size_t source = (index + turn) % m_uses.size(); m_uses[source] == use)
                    sources.push_back(source);
            }
        }
        return sources;
    }

    // Takes each different copy of a slot once: from the earlier backup if that has it, else from one node.
    Choices choose(const std::vector<SlotHashes>& hashes)
    {
        Choices choices(hashes.size());
        for (size_t index = 0; index < size_t(slotsPerSegment); ++index) {
            const auto known = m_known.find(slotOfSegment(m_segment, index));
            std::set<quint64> taken{0};
            for (const size_t source : sourcesInTurn(index)) {
                const quint64 hash = hashes[source][index];
                if (!taken.insert(hash).second)
                    continue;
                if (known != m_known.end() && known->second.hash == hash)
                    m_reused.insert(*known);
                else
                    choices[source].set(index);
            }
        }
        return choices;
    }

    Result<void> fetch(Holding holding, const Choices& choices)
    {
        std::map<size_t, QByteArray> cursors; // of the sources that have more to give
        for (size_t source = 0; source < choices.size(); ++source) {
            if (choices[source].any() && m_uses[source] != SourceUse::None)
                cursors[source] = {};
        }
        while (!cursors.empty()) {
            std::vector<AddressedRequest> requests;
            for (const auto& [source, cursor] : cursors)
                requests.push_back(requestTo(source, route::backupSets,
                                             "&holding=" + textOf(holding).toLatin1() + "&choice=" +
                                                 QByteArray::fromStdString(choices[source].to_string()) +
                                                 "&cursor=" + cursor.toPercentEncoding()));
            const std::vector<NodeResult> results = m_port.exchange(requests, pageTimeout);
            auto result = results.begin();
            for (const auto& [source, cursor] : std::exchange(cursors, {})) {
                const Result<QByteArray> next = takePage(source, *result++);
                if (!next)
                    return std::unexpected(next.error());
                if (!next->isEmpty() && *next == cursor)
                    return garbled(source);
                if (!next->isEmpty())
                    cursors[source] = *next;
            }
        }
        return {};
    }

    // Returns the cursor of the next page; empty after the last one.
    Result<QByteArray> takePage(size_t source, const NodeResult& result)
    {
        const Result<QByteArray> body = answeredBody(result, m_survey.sources[source].name);
        if (result && result->status >= 500)
            m_failedSource = source;
        if (!body)
            return body;
        ByteReader from(*body);
        const QByteArray next = from.bytes(maxCursorBytes);
        const SetRecords records = readRecords(from);
        if (!from.finished())
            return garbled(source);
        for (const SetRecord& record : records) {
            const Slot slot = slotOf(m_survey.partitioner, record.key);
            if (segmentOf(slot) != m_segment || !mergeInto(m_fetched[slot], record))
                return garbled(source);
            m_fetchedBytes += record.key.bytes().size() + record.set.size();
        }
        return next;
    }

    static bool mergeInto(MergedSlot& slot, const SetRecord& record)
    {
        const Result<SiblingSet> set = SiblingSet::decode(record.key, record.set);
        if (set)
            slot[record.key].merge(*set);
        return set.has_value();
    }

    // A slot's hash is computed from what the backup holds, because the nodes may have changed since they
    // told their hashes.
    Result<SegmentCopy> assemble()
    {
        SegmentContents contents = std::move(m_reused);
        for (auto& [slot, merged] : m_fetched) {
            SlotContents& held = contents[slot];
            for (const SetRecord& record : std::exchange(held, {}).records) {
                if (!mergeInto(merged, record))
                    return failure(ErrorCode::Damaged,
                                   u"Slot %1 of the earlier backup is damaged."_s.arg(slot.value));
            }
            for (const auto& [key, set] : std::exchange(merged, {})) {
                held.records.push_back({key, set.encoded()});
                held.hash += recordHash(key, held.records.back().set);
            }
        }
        return SegmentCopy{std::move(contents), m_fetchedBytes};
    }

    ClusterPort& m_port;
    const SourceSurvey& m_survey;
    int m_segment;
    const SegmentContents& m_known;
    std::vector<SourceUse> m_uses;
    std::optional<size_t> m_failedSource;
    SegmentContents m_reused; // the slots of m_known that some node still holds unchanged
    std::map<Slot, MergedSlot> m_fetched;
    qint64 m_fetchedBytes = 0;
};

} // namespace

Result<SegmentCopy> readSegment(ClusterPort& port, const SourceSurvey& survey, int segment,
                                const SegmentContents& known, UnreadableSource policy)
{
    std::vector<SourceUse> uses(survey.sources.size(), SourceUse::Any);
    QMap<QString, QString> unread;
    for (;;) {
        SegmentReader reader(port, survey, segment, known, uses);
        Result<SegmentCopy> copy = reader.read();
        if (copy)
            copy->unread = unread;
        const std::optional<size_t> failed = reader.failedSource();
        if (!failed)
            return copy;
        if (std::exchange(uses[*failed], SourceUse::LastResort) == SourceUse::Any)
            continue;
        uses[*failed] = SourceUse::None;
        unread.insert(survey.sources[*failed].name, copy.error().message);
        if (policy == UnreadableSource::Fail || survey.unreliable(unread).size() >= survey.copiesOfWrite())
            return copy;
    }
}

} // namespace ringmaster
