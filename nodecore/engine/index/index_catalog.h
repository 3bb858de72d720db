// SPDX-License-Identifier: GPL-3.0-or-later
// Which prefixes the cluster indexes. A plain value.
//
// Each prefix has a register of its own with a logical stamp, so catalogs merge to the same result in any
// order, and both sides of a partition keep what they have added. Of equal stamps the index wins. Beyond
// wire::maxIndexDeclarations, the oldest removals are forgotten.
#pragma once

#include "nodecore/engine/wire/index_messages.h"

#include <optional>
#include <vector>

namespace ringmaster {

class IndexCatalog {
public:
    static constexpr qsizetype maxPrefixes = 64;

    // Returns TooLarge beyond the limits.
    static std::optional<Error> whyNotToFound(const QByteArrayList& prefixes);
    // Adds the prefixes so that any removal, earlier or later, wins.
    void found(const QByteArrayList& prefixes);
    [[nodiscard]] Result<void> add(const QByteArray& prefix);
    [[nodiscard]] Result<void> remove(const QByteArray& prefix);
    void merge(const std::vector<wire::IndexDeclaration>& others);

    const std::vector<wire::IndexDeclaration>& declarations() const { return m_declarations; }
    const QByteArrayList& prefixes() const { return m_prefixes; } // ascending

    friend bool operator==(const IndexCatalog&, const IndexCatalog&) = default;

private:
    quint64 nextStamp() const;

    std::vector<wire::IndexDeclaration> m_declarations; // one for each prefix
    QByteArrayList m_prefixes;
};

} // namespace ringmaster
