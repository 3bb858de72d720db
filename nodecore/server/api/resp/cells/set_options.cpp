// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/resp/cells/set_options.h"

#include <utility>

namespace ringmaster {

std::optional<SetOptions> setOptionsIn(const RespWords& words, RespWriter& to)
{
    const auto isCommand = [&words](QByteArrayView name) {
        return words[0].compare(name, Qt::CaseInsensitive) == 0;
    };
    const bool isSet = isCommand("set");
    if (!isSet && !isCommand("getex"))
        return SetOptions{.valueAt = 3, .timeAt = 2, .timeKind = {isCommand("setex") ? 1000 : 1}};
    SetOptions options;
    // An option may be repeated, but not joined by another one of its kind.
    QByteArray condition;
    QByteArray lifetime;
    for (size_t i = isSet ? 3 : 2; i < words.size(); ++i) {
        const QByteArray word = words[i].toUpper();
        const auto claims = [&word](QByteArray& kind) {
            return kind == word || std::exchange(kind, word).isEmpty();
        };
        const bool isTime =
            (word == "EX" || word == "PX" || word == "EXAT" || word == "PXAT") && i + 1 < words.size();
        if (isSet && (word == "NX" || word == "XX") && claims(condition)) {
            options.precondition = word == "NX" ? Precondition::Absent : Precondition::Present;
        } else if (isSet && word == "GET") {
            options.returnsOld = true;
        } else if (word == (isSet ? "KEEPTTL" : "PERSIST") && claims(lifetime)) {
            (isSet ? options.keepsTtl : options.persists) = true;
        } else if (isTime && claims(lifetime)) {
            options.timeAt = ++i;
            options.timeKind = {word.startsWith('E') ? 1000 : 1, word.endsWith("AT")};
        } else {
            to.error("ERR syntax error");
            return std::nullopt;
        }
    }
    return options;
}

} // namespace ringmaster
