// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/trial_source.h"

#include "nodecore/admin/launch/local/node_problems.h"
#include "nodecore/admin/launch/local/node_process.h"
#include "nodecore/admin/launch/local/node_program.h"
#include "nodecore/admin/launch/local/ports.h"
#include "nodecore/admin/servers/cluster_login.h"
#include "nodecore/io/tls/pki_folder.h"
#include "ui/session/access/cluster_access.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

TrialSource::TrialSource()
    : TrialSource(freePorts(2))
{}

TrialSource::TrialSource(const QList<int>& ports)
    : RemoteSource(QUrl(u"https://127.0.0.1:%1"_s.arg(ports.value(0))))
    , m_ports(ports)
    , m_folder(QDir::temp().filePath(u"ringmaster-trial-XXXXXX"_s))
{
    const QString log = m_folder.filePath(u"node.log"_s);
    m_node.setProcessChannelMode(QProcess::MergedChannels);
    m_node.setStandardOutputFile(log, QIODevice::Append);
    connect(&m_node, &QProcess::errorOccurred, this,
            [this] { fail(tr("%1: %2").arg(m_node.program(), m_node.errorString())); });
    connect(&m_node, &QProcess::finished, this,
            [this, log] { fail(tr("The node has ended.") + logEnding(log)); });
}

TrialSource::~TrialSource()
{
    m_node.disconnect(this);
    m_node.kill();
    m_node.waitForFinished();
    login_store::forget(RemoteSource::place());
}

void TrialSource::start()
{
    if (const Result<void> made = makeCertificates(); !made)
        return fail(made.error().message);
    m_failure.clear();
    const PkiFolder pki(pkiFolderIn(m_folder.path()));
    const NodeProcessSpec node{.name = u"n1"_s,
                               .folder = m_folder.path(),
                               .httpAddress = u"127.0.0.1:%1"_s.arg(m_ports.value(0)),
                               .peerAddress = u"127.0.0.1:%1"_s.arg(m_ports.value(1)),
                               .join = {},
                               .extraArguments = {u"--cluster=trial"_s, u"--replicas=1"_s,
                                                  u"--tls-ca="_s + pki.certificateFile(u"ca"_s),
                                                  u"--tls-cert="_s + pki.certificateFile(u"n1"_s),
                                                  u"--tls-key="_s + pki.keyFile(u"n1"_s)}};
    m_node.start(findNodeProgram(), argumentsOf(node));
    access()->startWith(loginFilesIn(m_folder.path()));
}

Result<void> TrialSource::makeCertificates() const
{
    if (!m_folder.isValid())
        return failure(ErrorCode::Unavailable,
                       tr("A temporary folder cannot be created: %1").arg(m_folder.errorString()));
    const QString folder = pkiFolderIn(m_folder.path());
    QDir(folder).removeRecursively(); // of a start that has failed
    const PkiFolder pki(folder);
    constexpr int days = PkiFolder::certificateDays;
    return pki.createAuthority(PkiFolder::authorityDays)
        .and_then([&](const auto&) { return pki.issue(CertificateKind::User, u"root"_s, {}, days); })
        .and_then([&](const auto&) { return pki.issue(CertificateKind::Node, u"n1"_s, {}, days); })
        .transform([](const auto&) {});
}

void TrialSource::fail(const QString& why)
{
    m_failure = why;
    Q_EMIT changed();
}

} // namespace ringmaster
