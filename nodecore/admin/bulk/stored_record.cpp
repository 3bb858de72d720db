// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/stored_record.h"

#include <algorithm>

namespace ringmaster {

namespace {

bool isCopyOf(const ClientSibling& sibling, const WholeValue& written, const ClientValue& found)
{
    const bool hasSameType = sibling.contentType == written.contentType || found.hidesContentTypes;
    const bool hasSameExpiry =
        (sibling.ttl.count() == 0) == (written.ttl.count() == 0) && sibling.ttl <= written.ttl;
    return !sibling.deleted && sibling.value == written.bytes && hasSameType && hasSameExpiry;
}

} // namespace

bool showsValue(const ClientValue& found, const WholeValue& written)
{
    return std::ranges::any_of(
        found.siblings, [&](const ClientSibling& sibling) { return isCopyOf(sibling, written, found); });
}

bool showsOnlyValuesOf(const ClientValue& found, const Record& record)
{
    const auto isOfRecord = [&](const ClientSibling& sibling) {
        for (qsizetype at = 0; at < record.values.size(); ++at) {
            if (isCopyOf(sibling, record.whole(at), found))
                return true;
        }
        return false;
    };
    return !found.siblings.isEmpty() && std::ranges::all_of(found.siblings, isOfRecord);
}

} // namespace ringmaster
