// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/native/raw_answer.h"

#include "nodecore/engine/version/metadata.h"
#include "nodecore/server/api/native/stored_type.h"

namespace ringmaster {

// A value is a client's text. The policy gives it an origin of its own, without scripts, forms or requests.
void sendRaw(const HttpReply& reply, const Sibling& value, const QByteArray& context,
             const QByteArray& noneMatch)
{
    const QByteArray tag = '"' + context + '"';
    QByteArray fields = "ETag: " + tag +
                        "\r\nCache-Control: private, no-cache\r\n"
                        "Content-Security-Policy: sandbox; default-src 'none'\r\n"
                        "Cross-Origin-Resource-Policy: same-origin\r\n"
                        "X-Content-Type-Options: nosniff\r\n";
    if (noneMatch == "*" || noneMatch == context || noneMatch.contains(tag))
        return reply.send({.status = 304, .contentType = {}, .moreFields = fields});
    const ContentLabel label = labelOf(contentTypeIn(value.metadata));
    if (!label.coding.isEmpty())
        fields += "Content-Encoding: " + label.coding + "\r\n";
    reply.send({.contentType = label.type, .body = value.value, .moreFields = fields});
}

} // namespace ringmaster
