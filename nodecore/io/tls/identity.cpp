// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/tls/identity.h"

#include <QFile>

#include <sys/stat.h>

namespace ringmaster {

namespace {

constexpr std::chrono::seconds checkInterval{1};

// Returns numbers that change with the content or the permissions of the files. Unlike inotify, this also
// notices a symbolic link that was redirected anywhere in a path, as Kubernetes and certbot do.
QList<qint64> stampOf(const TlsFiles& files)
{
    QList<qint64> stamp;
    for (const QString& path : {files.certificate, files.key, files.authority}) {
        struct stat state = {};
        (void)::stat(QFile::encodeName(path).constData(), &state); // a missing file counts as zeros
        stamp +=
            {static_cast<qint64>(state.st_ino), state.st_size, state.st_ctim.tv_sec, state.st_ctim.tv_nsec};
    }
    return stamp;
}

} // namespace

TlsIdentity::TlsIdentity(TlsFiles files, QString nodeName, Log& log)
    : m_files(std::move(files))
    , m_nodeName(std::move(nodeName))
    , m_log(log)
    , m_loadedStamp(stampOf(m_files))
{
    QObject::connect(&m_checkTimer, &QTimer::timeout, &m_checkTimer, [this] { checkFiles(); });
    m_checkTimer.start(checkInterval);
}

Result<std::unique_ptr<TlsIdentity>> TlsIdentity::load(const TlsFiles& files, const QString& nodeName,
                                                       Log& log)
{
    std::unique_ptr<TlsIdentity> identity(new TlsIdentity(files, nodeName, log));
    auto context = TlsContext::load(files, nodeName);
    if (!context)
        return std::unexpected(context.error());
    identity->m_context = std::move(*context);
    return identity;
}

StreamMaker TlsIdentity::openDoor(TlsDoorRules rules)
{
    return streamsOf(m_doors.emplace_back(std::make_shared<TlsDoor>(m_context, std::move(rules))));
}

// Waits until the files are the same in two checks, because they are replaced one after another.
void TlsIdentity::checkFiles()
{
    const QList<qint64> stamp = stampOf(m_files);
    if (std::exchange(m_seenStamp, stamp) == stamp && stamp != m_loadedStamp)
        reload();
}

void TlsIdentity::reload()
{
    const QString subject = QStringLiteral("the TLS files");
    m_loadedStamp = stampOf(m_files);
    auto context = TlsContext::load(m_files, m_nodeName);
    if (!context)
        return m_log.write(
            {Severity::Error,
             "tls-reload-failed",
             QStringLiteral("the new TLS files are refused, and the previous ones stay in use: {why}"),
             {{"why", context.error().message}},
             subject});
    m_context = std::move(*context);
    for (const auto& door : m_doors)
        door->setContext(m_context);
    m_log.write(
        {Severity::Info,
         "tls-reloaded",
         QStringLiteral("loaded the TLS files again; the certificate is valid until {expires}; "
                        "revoked keys: {revoked}"),
         {{"expires", certificateTimeText(m_context->expires())}, {"revoked", m_context->revokedKeyCount()}},
         subject});
}

} // namespace ringmaster
