// SPDX-License-Identifier: GPL-3.0-or-later
// The port for the requests that a person makes. It sends them through a chosen node, and reports their
// traces, so that they can be shown. GUI thread.
#pragma once

#include "ui/session/key_value_port.h"

#include <QObject>

namespace ringmaster {

class ClusterSource;
class KeyWriter;

class UserPort : public QObject, public KeyValuePort {
    Q_OBJECT
public:
    // source and writer: must outlive the port.
    UserPort(ClusterSource& source, KeyWriter& writer)
        : m_source(source)
        , m_writer(writer)
    {}

    // The node that takes the requests; empty: any node that answers.
    const QString& through() const { return m_through; }
    void setThrough(const QString& node);

    PendingCall write(const WriteOrder& order, ClientCallback<ClientValue> done) override;
    PendingCall read(const ReadOrder& order, ClientCallback<ClientValue> done) override;
    PendingCall placement(const Key& key, ClientCallback<ClientPlacement> done) override;

Q_SIGNALS:
    void throughChanged();
    // A read or write has succeeded or failed, and the nodes keep a trace with this id.
    void traced(const QString& id);

private:
    KeyValuePort& chosen();
    ClientCallback<ClientValue> reportingTrace(ClientCallback<ClientValue> done);

    ClusterSource& m_source;
    KeyWriter& m_writer;
    QString m_through;
    std::optional<NodeClientPort> m_throughPort;
};

} // namespace ringmaster
