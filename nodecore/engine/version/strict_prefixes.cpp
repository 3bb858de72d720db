// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/version/strict_prefixes.h"

#include "nodecore/base/reserved_keys.h"

#include <algorithm>
#include <utility>

namespace ringmaster {

using namespace Qt::StringLiterals;

Result<StrictPrefixes> StrictPrefixes::from(QByteArrayList prefixes)
{
    std::sort(prefixes.begin(), prefixes.end());
    prefixes.erase(std::unique(prefixes.begin(), prefixes.end()), prefixes.end());
    const auto isTooLong = [](const QByteArray& prefix) { return prefix.size() > maxPrefixBytes; };
    if (prefixes.size() > maxPrefixes || std::ranges::any_of(prefixes, isTooLong))
        return failure(
            ErrorCode::TooLarge,
            u"A cluster can have up to %1 strict prefixes of up to %2 bytes each."_s.arg(maxPrefixes)
                .arg(maxPrefixBytes));
    StrictPrefixes valid;
    valid.m_prefixes = std::move(prefixes);
    return valid;
}

bool StrictPrefixes::matches(QByteArrayView key) const
{
    return std::ranges::any_of(
               m_prefixes,
               [key](const QByteArray& prefix) { return prefix.isEmpty() || key.startsWith(prefix); }) &&
           !isReservedKey(key);
}

QString StrictPrefixes::describe() const
{
    return isEmpty() ? u"none"_s : u"\"%1\""_s.arg(QString::fromUtf8(m_prefixes.join("\", \"")));
}

void StrictPrefixes::encode(ByteWriter& to) const
{
    to.varint(static_cast<quint64>(m_prefixes.size()));
    for (const QByteArray& prefix : m_prefixes)
        to.bytes(prefix);
}

StrictPrefixes StrictPrefixes::decode(ByteReader& from)
{
    StrictPrefixes read;
    for (quint64 left = from.count(1, maxPrefixes); left > 0; --left)
        read.m_prefixes.append(from.bytes(maxPrefixBytes));
    if (StrictPrefixes::from(read.m_prefixes) != read)
        from.fail();
    return read;
}

Error keysExistUnderPrefix()
{
    return {
        ErrorCode::Conflict,
        u"Keys exist under the prefix, so nothing was changed. To make them strict, stop their writers and resolve their siblings (\"ringctl conflicts\" lists them), because a strict key holds one value. Then export them as jsonl, delete them, add the prefix, and import the file."_s};
}

} // namespace ringmaster
