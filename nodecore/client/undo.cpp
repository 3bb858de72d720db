// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/undo.h"

#include <algorithm>

namespace ringmaster {

namespace {

using Undoable = std::expected<ClientVersion, NoUndo>;

bool isSiblingOf(const ClientValue& value, const ClientVersion& version)
{
    return std::any_of(value.siblings.begin(), value.siblings.end(),
                       [&](const ClientSibling& sibling) { return sibling.dot == version.dot; });
}

// Returns true if the parents account for everything that the version's writer had seen. Otherwise the
// history lacks a parent, and parentsOf() may have returned an older ancestor instead.
bool hasAllParents(const ClientVersion& version, const QList<ClientVersion>& parents)
{
    if (!version.seen)
        return false;
    for (auto seen = version.seen->begin(); seen != version.seen->end(); ++seen) {
        const QString dot = QStringLiteral("%1:%2").arg(seen.key()).arg(seen.value());
        const auto accountsForIt = [&](const ClientVersion& parent) {
            return parent.dot == dot || !parent.seen || parent.seen->value(seen.key()) >= seen.value();
        };
        if (std::none_of(parents.begin(), parents.end(), accountsForIt))
            return false;
    }
    return true;
}

// Returns the one value that these writes have replaced. For deletes of a deleted key it looks further back.
Undoable valueReplacedBy(QList<ClientVersion> writes, const QList<ClientVersion>& all)
{
    QList<ClientVersion> values;
    for (qsizetype i = 0; i < writes.size(); ++i) {
        const ClientVersion write = writes.at(i);
        const QList<ClientVersion> parents = parentsOf(write, all);
        if (!hasAllParents(write, parents))
            return std::unexpected(NoUndo::NotKept);
        for (const ClientVersion& parent : parents) {
            if (!parent.deleted && !values.contains(parent))
                values.append(parent);
            else if (parent.deleted && write.deleted && !writes.contains(parent))
                writes.append(parent);
        }
    }
    if (values.size() != 1)
        return std::unexpected(values.isEmpty() ? NoUndo::NothingReplaced : NoUndo::Ambiguous);
    return values.first();
}

// A reaped tombstone leaves no trace in the history. It had replaced the values that no kept version had
// seen.
Undoable valueBeforeReapedDelete(const KeyPast& past)
{
    QList<ClientVersion> values = earlierValues(past);
    values.removeIf([&](const ClientVersion& value) {
        return std::any_of(past.versions.begin(), past.versions.end(), [&](const ClientVersion& later) {
            return !later.deleted && hadSeen(later, value);
        });
    });
    if (values.isEmpty())
        return std::unexpected(past.versions.isEmpty() ? NoUndo::NeverWritten : NoUndo::NotKept);
    return values.size() == 1 ? Undoable(values.first()) : std::unexpected(NoUndo::Ambiguous);
}

} // namespace

QList<ClientVersion> parentsOf(const ClientVersion& version, const QList<ClientVersion>& all)
{
    QList<ClientVersion> seen;
    std::copy_if(all.begin(), all.end(), std::back_inserter(seen),
                 [&](const ClientVersion& other) { return hadSeen(version, other); });
    QList<ClientVersion> parents;
    std::copy_if(seen.cbegin(), seen.cend(), std::back_inserter(parents), [&](const ClientVersion& one) {
        return std::none_of(seen.cbegin(), seen.cend(),
                            [&](const ClientVersion& other) { return hadSeen(other, one); });
    });
    return parents;
}

KeyPast keyPastOf(const ClientValue& present, const QList<ClientKeyHistory>& histories)
{
    KeyPast past{present, mergedHistory(histories)};
    for (const ClientKeyHistory& history : histories)
        past.keeps = std::max(past.keeps, history.keeps);
    return past;
}

QList<ClientVersion> earlierValues(const KeyPast& past)
{
    QList<ClientVersion> values = past.versions;
    values.removeIf([&](const ClientVersion& version) {
        return version.deleted || !version.supersededMs || isSiblingOf(past.present, version);
    });
    return values;
}

Undoable lastReplacedValue(const KeyPast& past)
{
    if (past.present.siblingsLeft > 0)
        return std::unexpected(NoUndo::TooLarge);
    if (past.keeps == 0)
        return std::unexpected(NoUndo::NoHistory);
    if (past.present.siblings.size() > 1)
        return std::unexpected(NoUndo::Ambiguous);
    // A read of a deleted key returns no tombstones; the history has them.
    const bool isDeleted = past.present.siblings.isEmpty();
    QList<ClientVersion> last = past.versions;
    last.removeIf([&](const ClientVersion& version) {
        return isDeleted ? !version.deleted || version.supersededMs : !isSiblingOf(past.present, version);
    });
    // The read has joined states that no one replica holds. An undo of one would drop the others.
    if (const ClientSibling read = past.present.siblings.value(0); read.crdtType())
        last.removeIf([&read](const ClientVersion& version) { return version.value != read.value; });
    if (!last.isEmpty())
        return valueReplacedBy(last, past.versions);
    return isDeleted ? valueBeforeReapedDelete(past) : std::unexpected(NoUndo::NotKept);
}

void writeUndo(NodeClient& client, const Key& key, const KeyPast& past, const ClientVersion& earlier,
               ClientOptions options, QObject* context, ClientCallback<ClientValue> done)
{
    options.ifUnchanged = true;
    options.returnSiblings = false;
    client.put(key, earlier.whole(), past.present.context, options, context, std::move(done));
}

} // namespace ringmaster
