// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/clusters/node_url.h"

#include "nodecore/io/httpclient/node_request.h"

namespace ringmaster {

Result<QUrl> nodeUrlFrom(const QString& text)
{
    const QString typed = text.trimmed();
    const QUrl url(typed.contains(QStringLiteral("://")) ? typed : QStringLiteral("http://") + typed,
                   QUrl::StrictMode);
    if (!isNodeUrl(url))
        return failure(
            ErrorCode::Malformed,
            QStringLiteral("The HTTP address of a node is needed, such as http://127.0.0.1:8101, not \"%1\".")
                .arg(typed));
    if (!url.userInfo().isEmpty())
        return failure(
            ErrorCode::Malformed,
            QStringLiteral("An address cannot contain a user or a password. The window asks for them."));
    return url;
}

} // namespace ringmaster
