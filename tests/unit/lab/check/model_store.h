// SPDX-License-Identifier: GPL-3.0-or-later
// A store with one copy of each key that answers the checker's requests at once, correctly or with a flaw.
#pragma once

#include "nodecore/lab/check/workload.h"

namespace ringmaster::check {

class ModelStore {
public:
    enum class Flaw {
        None,
        ForgetsWrites, // acknowledges a write and keeps the key as it was
        IgnoresContexts,
        IgnoresDeletes,
        DeniesWrites, // stores a write and reports that it has certainly failed
        RefusesFinalReads,
    };
    Flaw flaw = Flaw::None;

    ClientResult<ClientValue> answer(const Request& request)
    {
        const bool isRead = request.kind == history::OpKind::Read;
        if (isRead && flaw == Flaw::RefusesFinalReads && request.options.quorum == 3)
            return std::unexpected(ClientError());
        Stored stored = m_keys.value(request.key);
        if (isRead)
            return stored.hasValue() ? stored.shown() : ClientValue{};
        const bool isDelete = request.kind == history::OpKind::Delete;
        if (flaw != (isDelete ? Flaw::IgnoresDeletes : Flaw::IgnoresContexts))
            std::erase_if(stored.versions,
                          [&](const auto& version) { return version.first <= request.context.toUInt(); });
        stored.versions[++stored.counter] = request.value;
        if (flaw == Flaw::ForgetsWrites && !isDelete)
            m_keys[request.key].counter = stored.counter;
        else
            m_keys[request.key] = stored;
        if (flaw == Flaw::DeniesWrites && !isDelete)
            return std::unexpected(ClientError());
        return stored.shown();
    }

    qsizetype keysWithValues() const { return std::ranges::count_if(m_keys, &Stored::hasValue); }

private:
    struct Stored {
        quint64 counter = 0;
        std::map<quint64, QByteArray> versions; // by counter; empty for a tombstone

        bool hasValue() const
        {
            return std::ranges::any_of(versions, [](const auto& each) { return !each.second.isEmpty(); });
        }
        ClientValue shown() const
        {
            ClientValue value;
            value.context = QByteArray::number(counter);
            for (const auto& [number, bytes] : versions) {
                ClientSibling& sibling = value.siblings.emplaceBack();
                sibling.value = bytes;
                sibling.deleted = bytes.isEmpty();
                sibling.dot = QStringLiteral("a:") + QString::number(number);
                sibling.clock = {{QStringLiteral("a"), number}};
            }
            return value;
        }
    };

    QHash<QByteArray, Stored> m_keys;
};

} // namespace ringmaster::check
