// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/resp/leading_gets.h"

#include <charconv>
#include <optional>
#include <string_view>

namespace ringmaster {

namespace {

bool skipText(std::string_view& rest, std::string_view text)
{
    const bool isThere = rest.starts_with(text);
    rest.remove_prefix(isThere ? text.size() : 0);
    return isThere;
}

// Returns the key. After a failure, `rest` is of no use.
std::optional<std::string_view> takeGet(std::string_view& rest)
{
    if (!skipText(rest, "*2\r\n$3\r\nGET\r\n$") && !skipText(rest, "*2\r\n$3\r\nget\r\n$"))
        return std::nullopt;
    const std::string_view digits = rest.substr(0, 4);
    size_t length = 0;
    rest.remove_prefix(
        static_cast<size_t>(std::from_chars(digits.begin(), digits.end(), length).ptr - digits.begin()));
    if (!skipText(rest, "\r\n") || rest.size() < length)
        return std::nullopt;
    const std::string_view key = rest.substr(0, length);
    rest.remove_prefix(length);
    return skipText(rest, "\r\n") ? std::optional(key) : std::nullopt;
}

} // namespace

LeadingGets leadingGetsIn(QByteArrayView bytes, const QByteArray& keyPrefix)
{
    LeadingGets gets;
    std::string_view rest(bytes.data(), static_cast<size_t>(bytes.size()));
    while (gets.keys.size() < LeadingGets::most) {
        const std::optional<std::string_view> name = takeGet(rest);
        if (!name)
            break;
        QByteArray stored = QByteArrayView(*name).toByteArray();
        if (!keyPrefix.isEmpty())
            stored.prepend(keyPrefix);
        Result<Key> key = Key::fromBytes(std::move(stored));
        if (!key)
            break;
        gets.keys.reserve(LeadingGets::most);
        gets.ends.reserve(LeadingGets::most);
        gets.keys.push_back(std::move(*key));
        gets.ends.push_back(bytes.size() - std::ssize(rest));
    }
    return gets;
}

} // namespace ringmaster
