// SPDX-License-Identifier: GPL-3.0-or-later
// Messages about members, the ring, and the amount of data that nodes hold.
#include "nodecore/engine/wire/fields.h"
#include "nodecore/engine/wire/message_codecs.h"

namespace ringmaster::wire {

void write(ByteWriter& to, const Probe& m)
{
    to.bytes(m.datagram);
}

Probe read(ByteReader& from, std::in_place_type_t<Probe>)
{
    return {from.bytes(maxProbeBytes)};
}

void write(ByteWriter& to, const Members& m)
{
    writeList(to, m.records, [&to](const QByteArray& record) { to.bytes(record); });
    writeList(to, m.secrets, [&to](const QByteArray& secret) { to.bytes(secret); });
    to.bytes(m.settings);
    if (m.redisDatabases != 0 || m.replicaChoice != 0)
        to.u32(m.redisDatabases);
    if (m.replicaChoice != 0)
        to.u8(m.replicaChoice);
}

Members read(ByteReader& from, std::in_place_type_t<Members>)
{
    const auto record = [](ByteReader& reader) { return reader.bytes(maxMemberBytes); };
    const auto secret = [](ByteReader& reader) { return reader.bytes(ClusterSecrets::secretBytes); };
    Members members{readList<QByteArray>(from, 1, maxMembers, record),
                    readList<QByteArray>(from, 1, ClusterSecrets::maxSecrets, secret),
                    from.bytes(maxSettingsBytes)};
    if (from.remaining() > 0) {
        members.redisDatabases = from.u32();
        const bool hasChoice = from.remaining() > 0;
        members.replicaChoice = hasChoice ? from.u8() : 0;
        if (hasChoice ? members.replicaChoice == 0 : members.redisDatabases == 0)
            from.fail();
    }
    return members;
}

void write(ByteWriter& to, const Echo& m)
{
    writeRequestId(to, m.id);
    to.u8(m.isReply ? 1 : 0);
}

Echo read(ByteReader& from, std::in_place_type_t<Echo>)
{
    return {readRequestId(from), readFlag(from)};
}

void write(ByteWriter& to, const CountsRequest& m)
{
    writeRequestId(to, m.id);
    writeList(to, m.ranges, [&to](const CountsRequest::Range& range) {
        to.u16(range.first.value);
        to.u16(range.last.value);
    });
}

CountsRequest read(ByteReader& from, std::in_place_type_t<CountsRequest>)
{
    const auto range = [](ByteReader& reader) {
        CountsRequest::Range one{Slot{reader.u16()}, Slot{reader.u16()}};
        if (one.last < one.first)
            reader.fail();
        return one;
    };
    return {readRequestId(from), readList<CountsRequest::Range>(from, 4, maxCountedRanges, range)};
}

void write(ByteWriter& to, const CountsReply& m)
{
    writeReplyTo(to, m.to);
    writeList(to, m.objects, [&to](quint64 objects) { to.varint(objects); });
    to.u32(m.bytesEach);
}

CountsReply read(ByteReader& from, std::in_place_type_t<CountsReply>)
{
    const auto count = [](ByteReader& reader) { return reader.varint(); };
    return {readReplyTo(from), readList<quint64>(from, 1, maxCountedRanges, count), from.u32()};
}

void write(ByteWriter& to, const RingState& m)
{
    to.u64(m.membersDigest);
    to.u64(m.change);
    to.u64(m.caughtUp);
    to.u8(m.wantsReply ? 1 : 0);
    to.u64(m.asked);
    to.u64(m.answers);
    to.u8(m.grantsLease ? 1 : 0);
    to.u32(m.removeAfterMs);
    writeList(to, m.absent, [&to](const RingState::Absence& absence) {
        to.u64(absence.member.value);
        to.u32(absence.seconds);
        to.u8(absence.agrees ? 1 : 0);
    });
    if (!m.store)
        return;
    to.u8(static_cast<quint8>(m.store->condition));
    to.varint(m.store->votedRound);
    to.varint(m.store->reapedRound);
}

RingState read(ByteReader& from, std::in_place_type_t<RingState>)
{
    const auto absence = [](ByteReader& reader) {
        return RingState::Absence{NodeId{reader.u64()}, reader.u32(), readFlag(reader)};
    };
    RingState state{
        from.u64(),     from.u64(), from.u64(),
        readFlag(from), from.u64(), from.u64(),
        readFlag(from), from.u32(), readList<RingState::Absence>(from, 13, RingState::maxAbsent, absence)};
    if (from.failed() || from.finished())
        return state;
    state.store = {static_cast<StoreCondition>(from.u8()), from.varint(), from.varint()};
    if (state.store->condition > StoreCondition::Emptied)
        from.fail();
    return state;
}

void write(ByteWriter& to, const StopNotice& m)
{
    to.u8(static_cast<quint8>(m.step));
}

StopNotice read(ByteReader& from, std::in_place_type_t<StopNotice>)
{
    return {readUpTo(from, StopNotice::Step::Release)};
}

} // namespace ringmaster::wire
