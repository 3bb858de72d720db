// SPDX-License-Identifier: GPL-3.0-or-later
// The members of a compact JSON object or array, as views of its text. Pure.
#pragma once

#include "nodecore/client/merge/merge_part.h"

#include <QString>

#include <string_view>
#include <vector>

namespace ringmaster {

struct JsonMember {
    std::string_view name; // as it stands, with its quotes; empty in an array
    std::string_view value;
};
using JsonMembers = std::vector<JsonMember>;

// Returns none unless the text begins with this bracket. The text must outlive the members.
JsonMembers membersIf(char bracket, std::string_view compact);
JsonMembers membersIf(char bracket, const PartContent& compact);

// One writer may escape a character that another writes as it is. REQUIRES: a string with its quotes.
QString unquoted(std::string_view string);

inline bool isJsonContainer(std::string_view compact)
{
    return compact.starts_with('{') || compact.starts_with('[');
}

inline bool isJsonNumber(std::string_view compact)
{
    return !compact.empty() &&
           std::string_view("-0123456789").find(compact.front()) != std::string_view::npos;
}

inline std::string_view viewOfContent(const PartContent& content)
{
    return content ? std::string_view(content->constData(), size_t(content->size())) : std::string_view();
}

inline QByteArray bytesOfText(std::string_view text)
{
    return {text.data(), qsizetype(text.size())};
}

} // namespace ringmaster
