// SPDX-License-Identifier: GPL-3.0-or-later
// The command line of app_load, and the names of the keys that ../peers/applications.py has written.
#pragma once

#include <QByteArray>
#include <QString>

#include <chrono>

namespace ringmaster::bench {

enum class Server { Ring, Redis, Etcd };

struct Options {
    Server server = Server::Ring;
    quint16 port = 0;  // on 127.0.0.1
    QString authority; // the file with the certificate that vouches for the server; empty: no TLS
    QByteArray secret; // a token or a password; empty: the clients do not sign in
    int count = 0;     // of the keys, fields or queues to choose from
    int clients = 0;
    std::chrono::seconds duration{};
    QString file; // the documents, or the keys and values of a fill
};

inline QByteArray numbered(const QByteArray& prefix, qint64 number)
{
    return prefix + QByteArray::number(number).rightJustified(9, '0');
}

} // namespace ringmaster::bench
