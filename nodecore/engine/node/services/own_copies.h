// SPDX-License-Identifier: GPL-3.0-or-later
// Shows what this node itself holds.
#pragma once

#include "nodecore/engine/node/services.h"

namespace ringmaster {

struct NodeParts;

class OwnCopies final : public OwnCopyService {
public:
    // parts: must outlive this object.
    explicit OwnCopies(NodeParts& parts)
        : m_parts(parts)
    {}

    [[nodiscard]] Result<SiblingSet> ownCopy(const Key& key) const override;
    void loadOwnCopy(const Key& key, std::function<void()> then) const override;
    void loadHistory(const Key& key, std::function<void()> then) const override;
    void ownObjects(const ObjectCursor& from,
                    std::function<void(Result<OwnObjectsPage>)> done) const override;
    void conflicts(const ObjectCursor& from, int limit,
                   std::function<void(Result<PageOfConflicts>)> done) const override;
    [[nodiscard]] Result<KeyHistory> history(const Key& key) const override;
    std::vector<quint64> density(int parts) const override;

private:
    NodeParts& m_parts;
};

} // namespace ringmaster
