// SPDX-License-Identifier: GPL-3.0-or-later
// A closed cluster of one node on this machine, on which a person can try users, grants and tokens. The
// window is signed in as root. The node, its authority and its data end with this object.
#pragma once

#include "nodecore/io/os/callers_environment.h"
#include "ui/session/remote_source.h"

#include <QProcess>
#include <QTemporaryDir>

namespace ringmaster {

class TrialSource : public RemoteSource {
    Q_OBJECT
public:
    TrialSource();
    ~TrialSource() override;

    Phase phase() const override { return m_failure.isEmpty() ? RemoteSource::phase() : Phase::Failed; }
    QString problem() const override { return m_failure; }
    void start() override;

private:
    explicit TrialSource(const QList<int>& ports);
    [[nodiscard]] Result<void> makeCertificates() const;
    void fail(const QString& why);

    QList<int> m_ports; // for HTTP and for peers
    QTemporaryDir m_folder;
    Subprocess m_node;
    QString m_failure;
};

} // namespace ringmaster
