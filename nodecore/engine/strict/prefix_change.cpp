// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/strict/prefix_change.h"

#include <algorithm>
#include <chrono>

namespace ringmaster::strict {

using namespace Qt::StringLiterals;

using wire::PrefixStage;

namespace {

constexpr Duration quietWithin = std::chrono::seconds(10);
constexpr Duration clearWithin = std::chrono::minutes(5); // a member may scan its whole store
constexpr Duration knownWithin = std::chrono::seconds(2);

Error nothingChanged(ErrorCode code, const QString& why)
{
    return {code, why + u" Nothing was changed."_s};
}

} // namespace

std::optional<Error> PrefixChange::objection() const
{
    const Membership& membership = m_ports.membership;
    if (membership.own().state != MemberState::Ready)
        return nothingChanged(ErrorCode::Conflict, u"Only a READY member can change the strict prefixes."_s);
    if (m_request || membership.settings().nextStrict || membership.settings().next ||
        !membership.settingsAreStored() || membership.rings().isChanging())
        return nothingChanged(ErrorCode::Conflict,
                              u"The ring or the settings are changing. Wait until that has ended."_s);
    for (const NodeId member : m_hooks.members()) {
        if (!m_ports.peers.isReachable(member))
            return nothingChanged(
                ErrorCode::Unavailable,
                u"A change of the strict prefixes needs every member, and %1 is unreachable. Start it, or write it off with \"ringctl cluster remove %1 --lost\"."_s
                    .arg(m_ports.peers.nameOf(member)));
    }
    return std::nullopt;
}

void PrefixChange::begin(const StrictPrefixes& wanted, Done done)
{
    ClusterSettings settings = m_ports.membership.settings();
    if (wanted == settings.strict && !settings.nextStrict)
        return done({});
    if (const std::optional<Error> why = objection())
        return done(std::unexpected(*why));
    m_request = Request{wanted, std::move(done)};
    ++settings.version;
    settings.nextStrict = wanted;
    settings.changer = m_ports.peers.self();
    m_ports.membership.storeSettings(settings);
    m_hooks.progressed();
}

void PrefixChange::proceed()
{
    const ClusterSettings& settings = m_ports.membership.settings();
    if (const quint64 digest = settings.digest(); digest != m_settings) {
        m_settings = digest;
        m_since = m_ports.clock.now();
        m_stage = PrefixStage::Busy;
        m_isWorking = false;
    }
    if (!settings.nextStrict)
        return answerIfOver();
    if (!m_isWorking && m_stage == PrefixStage::Busy)
        becomeQuiet();
    else if (!m_isWorking && m_stage == PrefixStage::Quiet && !memberBelow(PrefixStage::Quiet))
        becomeClear();
    if (m_ports.membership.table().settingsChanger() == m_ports.peers.self() &&
        m_ports.membership.settingsAreStored())
        endIfDecided();
}

// Returns nothing if the member has other settings.
std::optional<PrefixStage> PrefixChange::stageOf(NodeId member) const
{
    if (member == m_ports.peers.self())
        return m_stage;
    const auto state = m_states.find(member);
    return state != m_states.end() && state->second.settings == m_settings
               ? std::optional(state->second.stage)
               : std::nullopt;
}

std::optional<NodeId> PrefixChange::memberBelow(PrefixStage stage) const
{
    const std::vector<NodeId> members = m_hooks.members();
    const auto found = std::ranges::find_if(members, [&](NodeId member) { return stageOf(member) < stage; });
    return found == members.end() ? std::nullopt : std::optional(*found);
}

void PrefixChange::reach(PrefixStage stage)
{
    m_stage = stage;
    m_isWorking = false;
    m_hooks.progressed();
}

// A write is stored where it is minted before it goes anywhere else, so the barrier ends all that matter.
void PrefixChange::becomeQuiet()
{
    if (!m_ports.membership.settingsAreStored() || m_voter.electorate.view() == 0 ||
        m_ports.replica.actor().isSpent() || !m_ports.hints.isEmptyForGood() || m_hooks.isDeciding())
        return;
    m_isWorking = true;
    WriteBatch barrier;
    barrier.isSynced = true;
    m_ports.store.write(std::move(barrier), [this, settings = m_settings](const Result<void>& synced) {
        if (settings != m_settings)
            return;
        m_isWorking = false;
        if (synced)
            reach(PrefixStage::Quiet);
    });
}

void PrefixChange::becomeClear()
{
    const ClusterSettings& settings = m_ports.membership.settings();
    const auto isOpen = [&settings](const auto& entry) {
        return entry.second.isOpen() && settings.changesKindOf(entry.first.bytes());
    };
    if (m_voter.electorate.history().terms().size() > 1 || std::ranges::any_of(m_voter.votes.votes(), isOpen))
        return;
    QByteArrayList added = settings.nextStrict.value_or(StrictPrefixes()).all();
    added.removeIf([&settings](const QByteArray& prefix) { return settings.strict.covers(prefix); });
    if (added.isEmpty())
        return reach(PrefixStage::Clear);
    m_isWorking = true;
    scan(added.size() == 1 ? added.front() : QByteArray(), {});
}

void PrefixChange::scan(const QByteArray& prefix, const ObjectCursor& from)
{
    constexpr int recordsPerStep = 4000;
    constexpr qsizetype bytesPerStep = qsizetype{4} * 1024 * 1024;
    Store& store = m_ports.store;
    int end = from.slot.value;
    for (quint64 records = 0; end < slotCount && records < recordsPerStep; end = store.nextUsedSlot(end + 1))
        records += store.slotSummary(Slot{static_cast<quint16>(end)}).objects;
    const PrefixScan step{.from = from,
                          .last = Slot{static_cast<quint16>(end - 1)},
                          .prefix = prefix,
                          .maxRecords = recordsPerStep,
                          .maxBytes = bytesPerStep};
    m_preloader.scan(step, [this, step, began = m_settings](const Result<ObjectPage>& page) {
        if (began == m_settings)
            scanned(step, page);
    });
}

void PrefixChange::scanned(const PrefixScan& step, const Result<ObjectPage>& page)
{
    const int end = step.last.value + 1;
    const ClusterSettings& settings = m_ports.membership.settings();
    const auto isInTheWay = [&settings](const ObjectRecord& record) {
        return record.live && settings.changesKindOf(record.key.bytes()) &&
               !settings.strict.covers(record.key.bytes()) &&
               SiblingSet::decode(record.key, record.bytes).transform(isPresent).value_or(true);
    };
    if (!page || std::ranges::any_of(page->records, isInTheWay))
        return reach(PrefixStage::HasKeys);
    if (!page->next && end == slotCount)
        return reach(PrefixStage::Clear);
    const ObjectCursor next = page->next.value_or(ObjectCursor{Slot{static_cast<quint16>(end)}, {}});
    m_ports.after({}, [this, prefix = step.prefix, next, began = m_settings] {
        if (began == m_settings)
            scan(prefix, next);
    });
}

void PrefixChange::endIfDecided()
{
    for (const NodeId member : m_hooks.members()) {
        if (stageOf(member) == PrefixStage::HasKeys)
            return end(keysExistUnderPrefix());
    }
    if (!memberBelow(PrefixStage::Clear))
        return end({});
    // A successor cannot know whether the first changer has completed the change, so it only waits.
    if (m_ports.membership.settings().changer != m_ports.peers.self())
        return;
    if (m_ports.clock.now() - m_since > clearWithin)
        return end(nothingChanged(ErrorCode::Unavailable,
                                  u"A member has not checked its keys in time. Its disk may be full."_s));
    if (const auto late = memberBelow(PrefixStage::Quiet);
        late && m_ports.clock.now() - m_since > quietWithin)
        end(nothingChanged(ErrorCode::Unavailable,
                           u"%1 is unreachable, or still delivers hints. Try again later."_s.arg(
                               m_ports.peers.nameOf(*late))));
}

void PrefixChange::end(std::optional<Error> failure)
{
    ClusterSettings settings = m_ports.membership.settings();
    ++settings.version;
    if (const auto next = std::exchange(settings.nextStrict, std::nullopt); next && !failure)
        settings.strict = *next;
    if (m_request)
        m_request->failure = std::move(failure);
    m_ports.membership.storeSettings(settings);
}

// The client's next request may go to any member, so the answer waits until all know the result.
void PrefixChange::answerIfOver()
{
    if (!m_request || !m_ports.membership.settingsAreStored() ||
        (memberBelow(PrefixStage::Busy) && m_ports.clock.now() - m_since < knownWithin))
        return;
    const Request request = std::move(*m_request);
    m_request.reset();
    if (m_ports.membership.settings().strict != request.wanted)
        return request.done(std::unexpected(request.failure.value_or(
            nothingChanged(ErrorCode::Conflict,
                           u"Another change of the settings came first, or they could not be stored."_s))));
    m_ports.log.write({Severity::Info,
                       "strict-prefixes-changed",
                       u"the strict prefixes are now {now}"_s,
                       {{"now", request.wanted.describe()}}});
    request.done({});
}

} // namespace ringmaster::strict
