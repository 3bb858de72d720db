// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/resp/scan_options.h"

#include "nodecore/protocol/glob.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

Result<ScanOptions> scanOptionsIn(std::span<const QByteArray> words)
{
    ScanOptions options;
    for (size_t i = 0; i < words.size(); i += 2) {
        if (i + 1 == words.size())
            return failure(ErrorCode::Malformed, u"syntax error"_s);
        const QByteArray option = words[i].toUpper();
        const QByteArray& value = words[i + 1];
        bool isNumber = false;
        const qint64 count = value.toLongLong(&isNumber);
        if (option == "MATCH")
            options.pattern = value;
        else if (option == "TYPE")
            options.type = value.toLower();
        else if (option == "COUNT" && !isNumber)
            return failure(ErrorCode::Malformed, u"value is not an integer or out of range"_s);
        else if (option == "COUNT" && count > 0)
            options.count = count;
        else
            return failure(ErrorCode::Malformed, u"syntax error"_s);
    }
    if (options.pattern.size() > Glob::maxBytes)
        return failure(ErrorCode::Malformed, u"the pattern is longer than %1 bytes"_s.arg(Glob::maxBytes));
    return options;
}

} // namespace ringmaster
