// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/http/content_fields.h"

#include "nodecore/server/http/fields.h"

#include <QByteArrayList>

#include <algorithm>
#include <array>

namespace ringmaster {

namespace {

// curl sends such a range when it "continues" an upload at its first byte.
bool isWholeRange(QByteArrayView field, qsizetype bodyBytes)
{
    const QByteArray range = field.toByteArray().toLower().replace('=', ' ');
    return range == "bytes 0-" + QByteArray::number(bodyBytes - 1) + '/' + QByteArray::number(bodyBytes) ||
           (bodyBytes == 0 && range == "bytes */0");
}

// The registered content codings. Clients also put character sets and formats into the field. word: in lower
// case.
bool isCoding(QByteArrayView word)
{
    static constexpr std::array<QByteArrayView, 12> codings{"aes128gcm",    "br",         "compress", "dcb",
                                                            "dcz",          "deflate",    "exi",      "gzip",
                                                            "pack200-gzip", "x-compress", "x-gzip",   "zstd"};
    return std::ranges::count(codings, word) > 0;
}

} // namespace

Result<void> checkWholeBody(const HttpRequest& request)
{
    const auto namesPart = [&request](const HttpField& field) {
        return equalsIgnoringCase(field.name, "Content-Range") &&
               !isWholeRange(field.value, request.body.size());
    };
    if (std::ranges::none_of(request.fields, namesPart))
        return {};
    return failure(ErrorCode::Malformed,
                   QStringLiteral("The Content-Range says that the body is only a part. Send the whole body "
                                  "in one request. Nothing was written."));
}

QByteArray contentCodingOf(const HttpRequest& request)
{
    QByteArrayList codings;
    for (const HttpField& field : request.fields) {
        if (!equalsIgnoringCase(field.name, "Content-Encoding"))
            continue;
        for (const QByteArray& item : field.value.toByteArray().toLower().split(',')) {
            if (isCoding(trimmedField(item)))
                codings.append(item.trimmed());
        }
    }
    if (codings.isEmpty() || request.body.isEmpty())
        return {};
    const bool claimsGzip = codings.last() == "gzip" || codings.last() == "x-gzip";
    return claimsGzip && !request.body.startsWith("\x1f\x8b") ? QByteArray() : codings.join(", ");
}

Result<void> checkPlainBody(const HttpRequest& request)
{
    constexpr qsizetype shown = 64;
    const QByteArray coding = contentCodingOf(request);
    if (coding.isEmpty())
        return {};
    return failure(ErrorCode::Malformed,
                   QStringLiteral("This route cannot read a body with the Content-Encoding \"%1\". Send the "
                                  "body without one. Nothing was written.")
                       .arg(QString::fromLatin1(coding.left(shown))));
}

} // namespace ringmaster
