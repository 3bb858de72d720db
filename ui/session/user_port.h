// SPDX-License-Identifier: GPL-3.0-or-later
// The port of a client as which a person makes requests. It sends them through a chosen node, and reports
// their traces, so that they can be shown. GUI thread.
#pragma once

#include "ui/session/key_value_port.h"
#include "ui/theme/glyphs.h"

#include <QObject>

namespace ringmaster {

class Session;

class UserPort : public QObject, public KeyValuePort {
    Q_OBJECT
public:
    // The versions that the client's next write replaces.
    struct Held {
        QByteArray key;
        QList<ClientSibling> versions;
    };
    // The outcome of its latest request, in a few words.
    struct Told {
        QByteArray key;
        QString words;
        Health tone = Health::Unknown;
    };

    // session: must outlive the port.
    UserPort(QString name, Session& session)
        : m_name(std::move(name))
        , m_session(session)
    {}

    const QString& name() const { return m_name; }
    // The node that takes the requests; empty: any node that answers.
    const QString& through() const { return m_through; }
    void setThrough(const QString& node);
    const Held& held() const { return m_held; }
    void setHeld(const Held& held);
    const Told& told() const { return m_told; }
    void setTold(const Told& told);

    PendingCall write(const WriteOrder& order, ClientCallback<ClientValue> done) override;
    PendingCall read(const ReadOrder& order, ClientCallback<ClientValue> done) override;
    PendingCall placement(const Key& key, ClientCallback<ClientPlacement> done) override;

Q_SIGNALS:
    void changed();
    // A read or write has succeeded or failed, and the nodes keep a trace with this id.
    void traced(const QString& id);

private:
    KeyValuePort& chosen();
    ClientCallback<ClientValue> reportingTrace(ClientCallback<ClientValue> done);

    const QString m_name;
    Session& m_session;
    Held m_held;
    Told m_told;
    QString m_through;
    std::optional<NodeClientPort> m_throughPort;
};

} // namespace ringmaster
