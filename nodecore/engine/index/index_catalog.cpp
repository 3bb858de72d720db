// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/index/index_catalog.h"

#include <algorithm>
#include <tuple>

namespace ringmaster {

using namespace Qt::StringLiterals;

std::optional<Error> IndexCatalog::whyNotToFound(const QByteArrayList& prefixes)
{
    const auto isTooLong = [](const QByteArray& prefix) { return prefix.size() > wire::maxIndexPrefixBytes; };
    if (prefixes.size() <= maxPrefixes && std::ranges::none_of(prefixes, isTooLong))
        return std::nullopt;
    return Error{ErrorCode::TooLarge,
                 u"A cluster can have up to %1 indexed prefixes of up to %2 bytes each."_s.arg(maxPrefixes)
                     .arg(wire::maxIndexPrefixBytes)};
}

void IndexCatalog::found(const QByteArrayList& prefixes)
{
    for (const QByteArray& prefix : prefixes)
        merge({{.prefix = prefix, .stamp = 0}});
}

Result<void> IndexCatalog::add(const QByteArray& prefix)
{
    if (const auto why = whyNotToFound(m_prefixes + QByteArrayList{prefix});
        why && !m_prefixes.contains(prefix))
        return std::unexpected(*why);
    merge({{.prefix = prefix, .stamp = nextStamp()}});
    return {};
}

Result<void> IndexCatalog::remove(const QByteArray& prefix)
{
    if (!m_prefixes.contains(prefix))
        return failure(ErrorCode::Absent,
                       u"That is not an indexed prefix. \"ringctl index list\" shows them."_s);
    merge({{.prefix = prefix, .stamp = nextStamp(), .isIndexed = false}});
    return {};
}

quint64 IndexCatalog::nextStamp() const
{
    return m_declarations.empty()
               ? 1
               : std::ranges::max(m_declarations, {}, &wire::IndexDeclaration::stamp).stamp + 1;
}

void IndexCatalog::merge(const std::vector<wire::IndexDeclaration>& others)
{
    for (const wire::IndexDeclaration& other : others) {
        const auto own = std::ranges::find(m_declarations, other.prefix, &wire::IndexDeclaration::prefix);
        if (own == m_declarations.end())
            m_declarations.push_back(other);
        else if (std::tie(own->stamp, own->isIndexed) < std::tie(other.stamp, other.isIndexed))
            *own = other;
    }
    std::ranges::sort(m_declarations, [](const auto& a, const auto& b) {
        return std::tie(a.isIndexed, a.stamp, a.prefix) > std::tie(b.isIndexed, b.stamp, b.prefix);
    });
    m_declarations.resize(std::min(m_declarations.size(), wire::maxIndexDeclarations));
    m_prefixes.clear();
    for (const wire::IndexDeclaration& each : m_declarations) {
        if (each.isIndexed)
            m_prefixes.append(each.prefix);
    }
    std::sort(m_prefixes.begin(), m_prefixes.end());
}

} // namespace ringmaster
