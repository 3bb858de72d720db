// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/tables/patch.h"

#include "nodecore/base/bytes.h"
#include "nodecore/engine/version/checksum.h"

#include <algorithm>
#include <utility>

namespace ringmaster {

namespace {

// A shorter value shares its page with others, so a patch would save no write.
constexpr qsizetype leastPatchedBytes = 512;

struct PatchStep {
    qsizetype added = 0;
    qsizetype skipped = 0;
    qsizetype copied = 0;
};

// memcmp is many times as fast as a loop over bytes.
qsizetype commonPrefixOf(QByteArrayView one, QByteArrayView other)
{
    const qsizetype most = std::min(one.size(), other.size());
    qsizetype common = 0;
    for (const qsizetype block : {4096, 64, 1}) {
        while (common + block <= most && one.sliced(common, block) == other.sliced(common, block))
            common += block;
    }
    return common;
}

// Looks for ever later samples of the value near the beginning of the base, and extends the first match.
PatchStep nextStep(QByteArrayView base, QByteArrayView value, qsizetype mostBytes)
{
    constexpr qsizetype sampleBytes = 32;
    const QByteArrayView near = base.first(std::min(base.size(), 2 * mostBytes));
    for (qsizetype at = 64; at < 4 * mostBytes && at + sampleBytes <= value.size(); at *= 4) {
        qsizetype found = near.indexOf(value.sliced(at, sampleBytes));
        if (found < 0)
            continue;
        for (; at > 0 && found > 0 && value[at - 1] == base[found - 1]; --found)
            --at;
        return {at, found, commonPrefixOf(base.sliced(found), value.sliced(at))};
    }
    return {.added = value.size()};
}

} // namespace

QByteArray patchOf(QByteArrayView base, QByteArrayView value, qsizetype mostBytes)
{
    if (value.size() < leastPatchedBytes || base.size() < leastPatchedBytes)
        return {};
    mostBytes = std::min(mostBytes, value.size() / 4);
    ByteWriter steps;
    for (QByteArrayView rest = value; !rest.isEmpty();) {
        const PatchStep step = nextStep(base, rest, mostBytes);
        constexpr qsizetype mostForNumbers = 8 + 3 * 4;
        if (steps.size() + step.added + mostForNumbers > mostBytes)
            return {};
        steps.bytes(rest.first(step.added));
        steps.varint(static_cast<quint64>(step.skipped));
        steps.varint(static_cast<quint64>(step.copied));
        rest = rest.sliced(step.added + step.copied);
        base = base.sliced(step.skipped + step.copied);
    }
    ByteWriter patch(8 + steps.size());
    patch.u64(checksumOf(value));
    patch.raw(steps.result());
    return patch.take();
}

std::optional<QByteArray> patched(QByteArrayView base, QByteArrayView patch)
{
    ByteReader from(patch);
    std::ignore = from.u64();
    ByteWriter value(base.size() + patch.size());
    while (!from.failed() && from.remaining() > 0) {
        value.raw(from.view(from.remaining()));
        const quint64 skipped = from.varint();
        const quint64 copied = from.varint();
        if (std::cmp_greater(std::max(skipped, copied), base.size()) ||
            std::cmp_greater(skipped + copied, base.size()))
            return std::nullopt;
        value.raw(base.sliced(static_cast<qsizetype>(skipped), static_cast<qsizetype>(copied)));
        base = base.sliced(static_cast<qsizetype>(skipped + copied));
    }
    return from.finished() && isResultOf(value.result(), patch) ? std::optional(value.take()) : std::nullopt;
}

bool isResultOf(QByteArrayView value, QByteArrayView patch)
{
    return ByteReader(patch).u64() == checksumOf(value);
}

} // namespace ringmaster
