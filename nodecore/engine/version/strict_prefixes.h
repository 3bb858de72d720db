// SPDX-License-Identifier: GPL-3.0-or-later
// Which keys are strict, and how their versions are numbered. See strict/README.md.
#pragma once

#include "nodecore/base/bytes.h"
#include "nodecore/base/result.h"
#include "nodecore/base/types.h"

#include <QByteArrayList>

namespace ringmaster {

// Mints every version of every strict key. The dot's counter is the version's number.
inline constexpr ActorId strictActor{0x5354'5249'4354'0000};
// Mints nothing. Its counter is a ballot under which an ordinary key was chosen without a new version.
inline constexpr ActorId ballotActor{0x4d41'4a4f'0000'0000};
// Mints the versions of ordinary keys that a majority has decided. The dot's counter is the ballot. Each
// cluster has its own actor, because its ballots say nothing about versions that come from another one.
constexpr ActorId majorityActorOf(quint64 clusterId)
{
    return ActorId{ballotActor.value | static_cast<quint32>(clusterId) | 1U};
}
inline constexpr ActorId firstMajorityActor = majorityActorOf(0);
inline constexpr ActorId lastMajorityActor = majorityActorOf(~quint64{0});
constexpr bool isMajorityActor(ActorId actor)
{
    return firstMajorityActor <= actor && actor <= lastMajorityActor;
}
// The number in the context of a read that has found no value. Real versions have larger numbers.
inline constexpr quint64 absentVersion = 1;
// Numbers stay exact in JSON.
inline constexpr quint64 maxStrictVersion = quint64{1} << 53;

constexpr int majorityOf(size_t voters)
{
    return static_cast<int>(voters / 2 + 1);
}

class StrictPrefixes {
public:
    static constexpr qsizetype maxPrefixes = 64;
    static constexpr qsizetype maxPrefixBytes = 255;

    // Returns TooLarge beyond the limits. The empty prefix covers all keys of clients.
    [[nodiscard]] static Result<StrictPrefixes> from(QByteArrayList prefixes);

    bool isEmpty() const { return m_prefixes.isEmpty(); }
    const QByteArrayList& all() const { return m_prefixes; } // ascending, each once
    bool covers(QByteArrayView key) const { return !isEmpty() && matches(key); }
    // For messages: `"a/", "b/"`, or `none`.
    QString describe() const;

    void encode(ByteWriter& to) const;
    static StrictPrefixes decode(ByteReader& from);

    friend bool operator==(const StrictPrefixes&, const StrictPrefixes&) = default;

private:
    bool matches(QByteArrayView key) const;

    QByteArrayList m_prefixes;
};

// Why a prefix is not added.
Error keysExistUnderPrefix();

} // namespace ringmaster
