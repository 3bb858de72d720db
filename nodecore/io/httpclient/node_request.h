// SPDX-License-Identifier: GPL-3.0-or-later
// A request to a node, and its result: an answer, or the reason why there is none. Plain values.
#pragma once

#include <QByteArray>
#include <QList>
#include <QPair>
#include <QString>
#include <QUrl>

#include <expected>

namespace ringmaster {

inline bool usesTls(const QUrl& node)
{
    return node.scheme() == QLatin1String("https");
}

// Returns true for an http or https URL with a host.
bool isNodeUrl(const QUrl& url);
// Returns only scheme, host and port. The port is 80 or 443 if the URL has none.
QUrl originOf(const QUrl& url);

struct NodeRequest {
    QByteArray method; // for example "GET"
    QByteArray target; // path and query, percent-encoded
    QList<QPair<QByteArray, QByteArray>> headers;
    QByteArray body;

    // Returns the bytes to send, with Host and, except for GET, Content-Length. authorization: the value of
    // that header field, or empty.
    QByteArray serialised(const QByteArray& host, const QByteArray& authorization = {}) const;
};

struct NodeAnswer {
    int status = 0;
    QByteArray body;
    QByteArray contentType = {};
};

// Why no trusted connection to a node was made. Trying again does not help.
enum class TlsProblem {
    None,
    UnknownAuthority,  // the client does not trust the authority of the node's certificate
    NodeCertificate,   // it has expired, or is for another host
    ClientCertificate, // the node refuses it
    NodeWithoutTls,    // an https address of an open node
    NodeNeedsTls,      // an http address of a closed node
};

struct NodeFailure {
    enum class Kind {
        NotConnected, // nothing was sent, so the request was not carried out
        TimedOut,     // sent, but no answer in time; it may have been carried out
        Broken,       // the connection ended before the answer was complete; it may have been carried out
        BadAnswer,    // the answer is no HTTP, or exceeds a limit; the request may have been carried out
    };
    Kind kind = Kind::NotConnected;
    QString detail;                    // for example "Connection refused"
    TlsProblem tls = TlsProblem::None; // only with NotConnected
};

using NodeResult = std::expected<NodeAnswer, NodeFailure>;

} // namespace ringmaster
