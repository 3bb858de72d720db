// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/bench/window/keys_server.h"

#include <QHttpServerResponse>
#include <QTcpServer>
#include <QUrlQuery>

namespace ringmaster::bench {

KeysServer::KeysServer(int keys)
{
    m_server.route(QStringLiteral("/api/v1/keys"), [keys](const QHttpServerRequest& request) {
        const QUrlQuery query(request.url());
        const int first = query.queryItemValue(QStringLiteral("cursor")).toInt();
        const int end = std::min(keys, first + query.queryItemValue(QStringLiteral("limit")).toInt());
        QByteArray page = R"({"keys":[)";
        for (int key = first; key < end; ++key)
            page += (key > first ? ",{\"key\":\"key:" : "{\"key\":\"key:") +
                    QByteArray::number(key).rightJustified(7, '0') + "\"}";
        page += R"(],"next_slot":)" + QByteArray::number(65536LL * end / keys) + R"(,"next_cursor":)" +
                (end == keys ? QByteArray("null") : '"' + QByteArray::number(end) + '"') + '}';
        return QHttpServerResponse("application/json", page);
    });
    auto* listener = new QTcpServer(&m_server);
    listener->listen(QHostAddress::LocalHost);
    m_server.bind(listener);
    m_url = QUrl(QStringLiteral("http://127.0.0.1:%1").arg(listener->serverPort()));
}

} // namespace ringmaster::bench
