// SPDX-License-Identifier: GPL-3.0-or-later
// The clients as which the person at the window reads and writes: Alice, and on request Bob. GUI thread.
#pragma once

#include "ui/session/user_port.h"

#include <QList>
#include <QObject>
#include <QString>

namespace ringmaster {

class Session;

class UserClients : public QObject {
    Q_OBJECT
public:
    // session: must outlive this object, and have its writer.
    explicit UserClients(Session& session);

    // Those that are present; the first one always is.
    QList<UserPort*> all() { return m_hasSecond ? QList{&m_first, &m_second} : QList{&m_first}; }
    UserPort& acting() { return m_isSecondActing ? m_second : m_first; }

    // client: 0 or 1. Adds the second client if it is absent, and then gives each one a node of its own.
    void actAs(qsizetype client);
    void removeSecond();

Q_SIGNALS:
    void changed(); // anything above, or anything of a client
    void picked();  // actAs() was called, also for the client that was acting already
    // A read or write has succeeded or failed, and the nodes keep a trace with this id.
    void traced(const QString& id, const ringmaster::UserPort& client);

private:
    Session& m_session;
    UserPort m_first;
    UserPort m_second;
    QString m_givenToFirst; // the node that it has got with the second client, and gives back
    bool m_hasSecond = false;
    bool m_isSecondActing = false;
};

} // namespace ringmaster
