// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/files/byte_source.h"

#include <cerrno>
#include <cstring>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

namespace ringmaster {

namespace {

constexpr qsizetype bytesOfPiece = 64 * 1024;
constexpr QIODevice::OpenMode readingMode = QIODevice::ReadOnly | QIODevice::Unbuffered;

// QFile would block until a named pipe has a writer.
bool openWithoutWaiting(QFile& file)
{
    const QByteArray name = QFile::encodeName(file.fileName());
    struct stat status = {};
    const bool isPipe = ::stat(name, &status) == 0 && S_ISFIFO(status.st_mode);
    const int descriptor = isPipe ? ::open(name, O_RDONLY | O_NONBLOCK | O_CLOEXEC) : -1;
    return descriptor < 0 ? file.open(readingMode)
                          : file.open(descriptor, readingMode, QFile::AutoCloseHandle);
}

} // namespace

ByteSource::ByteSource(const QString& path, QObject* parent)
    : QObject(parent)
    , m_path(path)
{}

bool ByteSource::open()
{
    const bool standardInput = m_path == QStringLiteral("-");
    m_file.setFileName(m_path);
    const bool opened = standardInput ? m_file.open(stdin, readingMode) : openWithoutWaiting(m_file);
    if (!opened) {
        m_problem = m_file.errorString();
        return false;
    }
    m_size = standardInput ? 0 : m_file.size();
    m_notifier = std::make_unique<QSocketNotifier>(m_file.handle(), QSocketNotifier::Read);
    m_notifier->setEnabled(false);
    connect(m_notifier.get(), &QSocketNotifier::activated, this, &ByteSource::read);
    return true;
}

void ByteSource::setWanted(bool wanted)
{
    if (m_notifier)
        m_notifier->setEnabled(wanted);
}

void ByteSource::read()
{
    QByteArray piece(bytesOfPiece, Qt::Uninitialized);
    const ssize_t n = ::read(m_file.handle(), piece.data(), static_cast<size_t>(piece.size()));
    if (n < 0 && (errno == EINTR || errno == EAGAIN))
        return;
    if (n > 0) {
        piece.truncate(n);
        Q_EMIT bytes(piece);
        return;
    }
    if (n < 0)
        m_problem = QString::fromLocal8Bit(std::strerror(errno));
    m_notifier->setEnabled(false);
    m_notifier.release()->deleteLater(); // its signal called this function
    Q_EMIT ended();
}

} // namespace ringmaster
