// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/membership/exchange/table_exchange.h"

#include "nodecore/base/md5.h"
#include "nodecore/engine/membership/rules/opposing_removals.h"
#include "nodecore/engine/membership/table/member_stages.h"
#include "nodecore/engine/wire/hello.h"

namespace ringmaster {

namespace {

// Minimum time between two tables sent to the same peer because its card has another digest.
constexpr Duration tableRest = std::chrono::milliseconds(50);

constexpr size_t fewPeers = 8;

quint64 digestOf(const Member& member)
{
    ByteWriter to;
    member.encode(to);
    return md5Start(to.result());
}

// known: this node's record of the member, or null.
bool endsLeave(const Member* known, const Member& record)
{
    return known != nullptr && known->state == MemberState::Leaving && !known->isRemoval &&
           record.state == MemberState::Left;
}

} // namespace

std::optional<MemberTable> tableIn(const wire::Members& members)
{
    MemberTable table;
    for (const QByteArray& bytes : members.records) {
        const std::optional<Member> record = decodeMemberRecord(bytes);
        if (!record)
            return std::nullopt;
        table.merge(*record);
    }
    if (!members.settings.isEmpty()) {
        Result<ClusterSettings> settings = ClusterSettings::decode(members.settings);
        const std::optional<ReplicaChoice> choice = replicaChoiceOf(members.replicaChoice);
        if (!settings || !choice)
            return std::nullopt;
        settings->replicaChoice = *choice;
        settings->redisDatabases = {members.redisDatabases};
        table.takeSettings(*settings);
    }
    return table;
}

SwimNews newsOf(const Member& record)
{
    return {record.id, record.version, digestOf(record)};
}

// ---- sending --------------------------------------------------------------------------------------------

quint64 TableExchange::digest() const
{
    const ClusterSettings& settings = m_records.settings();
    const bool sendsChoice =
        m_ports.transport.versionInUse().value_or(protocolVersion) >= firstVersionWithReplicaChoice;
    const quint64 choice = sendsChoice ? static_cast<quint64>(settings.replicaChoice) << 32U : 0;
    return m_records.table().digest() ^ m_secrets.durable().digest() ^ settings.redisDatabases.number ^
           choice;
}

void TableExchange::send(NodeId to) const
{
    const ClusterSettings& settings = m_records.settings();
    wire::Members members{m_records.recordsForPeers(), m_secrets.known().all(),
                          settings.isKnown() ? settings.encoded() : QByteArray()};
    members.redisDatabases = settings.redisDatabases.number;
    if (m_ports.transport.termsWith(to).version >= firstVersionWithReplicaChoice)
        members.replicaChoice = static_cast<quint8>(settings.replicaChoice);
    // If the link accepts nothing now, the peer gets the table when the next card shows different digests.
    (void)m_ports.transport.send(to, wire::encode(std::move(members)));
}

void TableExchange::sendToFew() const
{
    const std::vector<NodeId> peers = m_watch.linked();
    for (const NodeId peer : peers) {
        if (peers.size() <= fewPeers)
            send(peer);
    }
}

void TableExchange::sendSoon(NodeId to)
{
    Rest& rest = m_rests[to];
    if (rest.isTableComing)
        return;
    const MonoTime now = m_ports.clock.now();
    if (now >= rest.until) {
        rest.until = now + tableRest;
        return send(to);
    }
    rest.isTableComing = true;
    m_ports.timers.startAt(rest.until, [this, to] {
        m_rests[to].isTableComing = false;
        sendSoon(to);
    });
}

// ---- cards and news -------------------------------------------------------------------------------------

namespace {

// The last byte of a card. Programs that know only 0 and 1 read every other value as 1.
enum CardWrites : quint8 { NoWrites = 0, WritesAndHints = 1, WritesButNoHints = 2 };

} // namespace

QByteArray TableExchange::ownCard() const
{
    const PeerVitals own = m_questions.ownVitals();
    ByteWriter to(24);
    to.u64(digest());
    to.varint(own.keys);
    to.u32(static_cast<quint32>(own.requestsPerSecond * 10));
    to.u8(!own.takesWrites ? NoWrites : own.takesHints ? WritesAndHints : WritesButNoHints);
    return to.take();
}

void TableExchange::takeCard(NodeId from, const QByteArray& card)
{
    ByteReader reader(card);
    const quint64 theirs = reader.u64();
    PeerVitals vitals{reader.varint(), reader.u32() / 10.0};
    const quint8 writes = reader.u8();
    vitals.takesWrites = writes != NoWrites;
    vitals.takesHints = writes != WritesButNoHints;
    if (!reader.finished())
        return;
    m_vitals[from] = vitals;
    if (theirs != digest() && m_records.table().find(from) != nullptr)
        sendSoon(from);
}

PeerVitals TableExchange::vitalsOf(NodeId node) const
{
    if (node == m_records.id())
        return m_questions.ownVitals();
    const auto found = m_vitals.find(node);
    return found == m_vitals.end() ? PeerVitals{} : found->second;
}

bool TableExchange::knows(const SwimNews& news) const
{
    const Member* known = m_records.table().find(news.member);
    return known != nullptr && (known->version > news.version ||
                                (known->version == news.version && digestOf(*known) == news.digest));
}

// ---- taking ---------------------------------------------------------------------------------------------

// From a removed member only these are accepted: its own record; removals that prevail over the removal of
// their author; and the end of a leave. A node may be stopped as soon as it has left, so the removed member
// may be the only one that knows.
bool TableExchange::take(NodeId from, const MemberTable& theirs)
{
    const Member* sender = m_records.table().find(from);
    const bool isOfThePast = sender != nullptr && sender->state == MemberState::Removed;
    const MemberTable ours = m_records.tableAsWritten(); // includes a removal that is being written
    const OpposingRemovals opposing(ours, theirs);
    std::vector<Member> taken;
    for (const auto& [id, record] : theirs.members()) {
        const Member* known = ours.find(id);
        const bool isBelieved =
            !isOfThePast || id == from || opposing.prevails(record) || endsLeave(known, record);
        if (record.version > (known ? known->version : 0) + Member::mostVersionsAhead)
            m_ports.log.write(
                {Severity::Warning,
                 "record-refused",
                 QStringLiteral(
                     "{peer} sent a record of {member} with an impossible version: the record was ignored"),
                 {{"peer", m_picture.nameOf(from)}, {"member", record.name}}});
        else if (!opposing.isVoid(record) && isBelieved)
            taken.push_back(record);
    }
    const NodeId self = m_records.id();
    // The rest of the peer's table may differ: of two removed members, each may know more about the other.
    const Member* asToldOfSelf = theirs.find(self);
    if (isWrittenOff(m_records.self()) && asToldOfSelf != nullptr && *asToldOfSelf == m_records.own())
        m_knowOwnRecord.insert(from);
    const std::vector<Member> restored = opposing.restored();
    restore(restored);
    bool changed = takeSettings(from, theirs.settings()) || !restored.empty();
    for (const Member& record : taken) {
        if (record.id != self) {
            changed = m_records.take(record) || changed;
            continue;
        }
        const OwnRecord::Forgotten forgotten = m_records.forgotten(record);
        m_records.takeOwn(record);
        if (forgotten != OwnRecord::Forgotten::Nothing)
            m_questions.hasForgotten(forgotten);
    }
    // The store took itself for the only member, so its refill may have ended without a comparison.
    if (m_ports.store.hasLostWrites() && ours.members().size() == 1 && theirs.ringMembers().size() > 1)
        m_questions.hasForgotten(OwnRecord::Forgotten::Changes);
    return changed;
}

// The removals of these members are void.
void TableExchange::restore(const std::vector<Member>& members)
{
    for (const Member& member : members) {
        m_ports.log.write(
            {Severity::Warning,
             "removal-void",
             QStringLiteral("two sides of a network partition have removed each other: the removal of "
                            "{member} is void, because the other side's removal had more supporters or the "
                            "smaller id. The members that remain removed give back their data"),
             {{"member", member.name}}});
        m_records.restore(member);
    }
}

// The settings of a removed member are ignored, whatever their version is. The removed member itself accepts
// those of the others: otherwise it would see another ring and could not give back its data.
bool TableExchange::takeSettings(NodeId from, const ClusterSettings& theirs)
{
    const Member* teller = m_records.table().find(from);
    if (teller != nullptr && teller->state == MemberState::Removed)
        return false;
    if (theirs.version > m_records.settings().version + Member::mostVersionsAhead) {
        m_ports.log.write(
            {Severity::Warning,
             "settings-refused",
             QStringLiteral(
                 "{peer} sent settings of the cluster with an impossible version: they were ignored"),
             {{"peer", m_picture.nameOf(from)}}});
        return false;
    }
    const bool isOverruled =
        m_records.self().state == MemberState::Removed && teller != nullptr && theirs.isKnown();
    return isOverruled ? m_records.overruleSettings(theirs) : m_records.takeSettings(theirs);
}

} // namespace ringmaster
