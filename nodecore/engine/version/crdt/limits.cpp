// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/version/crdt/limits.h"

#include "nodecore/engine/version/crdt/json.h"
#include "nodecore/engine/version/crdt/state.h"

#include <QList>

#include <algorithm>

namespace ringmaster::crdt {

using namespace Qt::StringLiterals;

namespace {

constexpr const char* copyParameter = "copy=true";
constexpr qsizetype maxCopyBytes = qsizetype{32} * 1024 * 1024;  // what one answer can show
constexpr qsizetype maxStateBytes = qsizetype{56} * 1024 * 1024; // below what a replica merges
constexpr qsizetype mostJsonPerStoredByte = 7;

State wholeOf(const State& state)
{
    return state.whole().value_or(State());
}

bool hasGrown(const State& before, const State& after, Type type)
{
    return after.itemCount(type) > before.itemCount(type) ||
           jsonBytesOf(after, type) > jsonBytesOf(before, type);
}

bool hasTooManyItems(const State& before, const State& after, const Update& update)
{
    // Only a copy is admitted with more than maxItems changes.
    const size_t items = after.itemCount(update.type);
    return items > std::max(maxItems, update.changes.size()) &&
           items > wholeOf(before).itemCount(update.type);
}

} // namespace

QByteArray asCopy(const QByteArray& contentType)
{
    const std::optional<Type> type = typeOfContent(contentType);
    if (!type || type == Type::Counter || isCopy(contentType))
        return contentType;
    return contentTypeOf(*type).append("; ").append(copyParameter);
}

bool isCopy(QByteArrayView contentType)
{
    const auto saysSo = [](const QByteArray& part) { return part.trimmed() == copyParameter; };
    return typeOfContent(contentType) && std::ranges::any_of(contentType.toByteArray().split(';'), saysSo);
}

qsizetype maxBytesOf(QByteArrayView contentType, qsizetype maxValueBytes)
{
    return isCopy(contentType) ? std::min(maxValueBytes, maxCopyBytes / copyFactor) * copyFactor
                               : maxValueBytes;
}

Result<void> checkGrowth(const State& before, const State& after, qsizetype storedBytes, const Update& update)
{
    const auto isRemoval = [](const Change& change) { return change.verb == Change::Verb::Remove; };
    if (std::ranges::all_of(update.changes, isRemoval))
        return {};
    if (after.isPartial()) {
        const bool isFarFromLimits =
            after.entryCount() <= maxItems && mostJsonPerStoredByte * storedBytes <= update.maxValueBytes;
        if (isFarFromLimits || (storedBytes <= maxStateBytes && !hasGrown(before, after, update.type)))
            return {};
        return checkGrowth(before, wholeOf(after), storedBytes, update);
    }
    if (after.entries().size() > maxItems && hasTooManyItems(before, after, update))
        return std::unexpected(tooManyItems());
    if (storedBytes > maxStateBytes)
        return failure(
            ErrorCode::TooLarge,
            u"The %1 would take %2 bytes on disk; a node stores up to %3. Nothing was written. Spread it over several keys."_s
                .arg(nameOf(update.type))
                .arg(storedBytes)
                .arg(maxStateBytes));
    if (mostJsonPerStoredByte * storedBytes <= update.maxValueBytes)
        return {};
    const qsizetype bytes = jsonBytesOf(after, update.type);
    if (bytes <= update.maxValueBytes || bytes <= jsonBytesOf(wholeOf(before), update.type))
        return {};
    return failure(ErrorCode::TooLarge,
                   u"The %1 would have %2 bytes; this cluster takes up to %3. Nothing was written."_s
                       .arg(nameOf(update.type))
                       .arg(bytes)
                       .arg(update.maxValueBytes));
}

} // namespace ringmaster::crdt
