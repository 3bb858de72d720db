// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/files/durable_file.h"

#include <QFile>
#include <QFileInfo>

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

namespace ringmaster {

namespace {

QString textOf(int error)
{
    return QString::fromLocal8Bit(std::strerror(error));
}

Result<void> fileError(const QString& path, int error)
{
    const bool isFull = error == ENOSPC || error == EDQUOT;
    return failure(isFull ? ErrorCode::ReadOnly : ErrorCode::Unavailable,
                   QStringLiteral("\"%1\" cannot be written: %2. The old file is unchanged. %3")
                       .arg(path, textOf(error),
                            isFull ? QStringLiteral("Free some space on its disk, and try again.")
                                   : QStringLiteral("Give this user write access to its folder, and try "
                                                    "again.")));
}

bool writeAll(int file, QByteArrayView bytes)
{
    while (!bytes.isEmpty()) {
        const ssize_t written = ::write(file, bytes.data(), static_cast<size_t>(bytes.size()));
        if (written < 0 && errno == EINTR)
            continue;
        if (written < 0)
            return false;
        bytes = bytes.sliced(written);
    }
    return true;
}

// Returns the path behind symbolic links; it need not exist.
QString behindLinks(QString path)
{
    constexpr int mostLinks = 40; // the limit of Linux
    for (int i = 0; i < mostLinks && QFileInfo(path).isSymLink(); ++i)
        path = QFileInfo(path).symLinkTarget();
    return path;
}

// A file descriptor that closes itself.
class Descriptor {
public:
    Descriptor(const QString& path, int flags)
        : m_fd(::open(QFile::encodeName(path).constData(), flags | O_CLOEXEC, 0644))
    {}
    ~Descriptor()
    {
        if (m_fd >= 0)
            ::close(m_fd);
    }
    Descriptor(const Descriptor&) = delete;
    Descriptor& operator=(const Descriptor&) = delete;

    bool isOpen() const { return m_fd >= 0; }
    bool sync() const { return ::fsync(m_fd) == 0; }
    bool write(QByteArrayView bytes) const { return writeAll(m_fd, bytes); }

private:
    int m_fd;
};

} // namespace

Result<void> rewriteDurably(const QString& path)
{
    constexpr qint64 pieceBytes = qint64{1} << 20;
    QFile source(path);
    const Descriptor target(path, O_WRONLY);
    if (!target.isOpen())
        return fileError(path, errno);
    if (!source.open(QIODevice::ReadOnly | QIODevice::Unbuffered))
        return fileError(path, EIO);
    for (QByteArray piece = source.read(pieceBytes); !piece.isEmpty(); piece = source.read(pieceBytes)) {
        if (!target.write(piece))
            return fileError(path, errno);
    }
    if (source.error() != QFile::NoError)
        return fileError(path, EIO);
    return target.sync() ? Result<void>() : fileError(path, errno);
}

Result<void> syncFolder(const QString& folder)
{
    const Descriptor opened(folder, O_RDONLY | O_DIRECTORY);
    if (!opened.isOpen() || !opened.sync())
        return fileError(folder, errno);
    return {};
}

Result<void> renameDurably(const QString& from, const QString& to)
{
    if (std::rename(QFile::encodeName(from).constData(), QFile::encodeName(to).constData()) != 0)
        return fileError(to, errno);
    return syncFolder(QFileInfo(to).absolutePath());
}

void keepFromOthers(const QString& path)
{
    const QByteArray name = QFile::encodeName(path);
    if (struct stat old = {}; ::stat(name.constData(), &old) == 0 && (old.st_mode & 0077) != 0)
        (void)!::chmod(name.constData(), old.st_mode & 07700);
}

Result<void> writeDurably(const QString& path, const QByteArray& bytes, Readers readers)
{
    FileReplacement file(path, readers);
    if (!file.open() || !file.write(bytes) || !file.commit())
        return fileError(path, file.error());
    return syncFolder(QFileInfo(behindLinks(path)).absolutePath());
}

FileReplacement::FileReplacement(const QString& path, Readers readers)
    : m_path(behindLinks(path))
    , m_readers(readers)
{}

FileReplacement::~FileReplacement()
{
    if (m_file >= 0)
        ::close(m_file);
    if (!m_unfinished.isEmpty())
        ::unlink(QFile::encodeName(m_unfinished).constData());
}

bool FileReplacement::open()
{
    const QByteArray path = QFile::encodeName(m_path);
    struct stat old = {};
    const bool isThere = ::stat(path.constData(), &old) == 0;
    // A write-protected file must not be replaced, even if its folder would permit this.
    if (isThere && ::access(path.constData(), W_OK) != 0)
        return failed();
    // Whoever opens the new file keeps it open, so it must never have more permissions than the old one.
    const mode_t mode = isThere ? old.st_mode & 0777 : m_readers == Readers::OwnerOnly ? 0600 : 0666;
    // Never overwrite an existing file: it may belong to somebody.
    for (int number = 1; m_file < 0; ++number) {
        m_unfinished = QStringLiteral("%1.new%2").arg(m_path, QString::number(number));
        m_file = ::open(QFile::encodeName(m_unfinished).constData(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC,
                        mode);
        if (m_file < 0 && errno != EEXIST) {
            m_unfinished.clear();
            return failed();
        }
    }
    if (isThere)
        (void)!::fchmod(m_file, mode); // undoes the umask; some file systems have no modes
    return true;
}

bool FileReplacement::write(QByteArrayView bytes)
{
    return writeAll(m_file, bytes) || failed();
}

bool FileReplacement::commit()
{
    if (m_error != 0 || ::fsync(m_file) != 0 ||
        std::rename(QFile::encodeName(m_unfinished).constData(), QFile::encodeName(m_path).constData()) != 0)
        return failed();
    m_unfinished.clear();
    return true;
}

QString FileReplacement::errorString() const
{
    return textOf(m_error);
}

// Keeps the first error.
bool FileReplacement::failed()
{
    if (m_error == 0)
        m_error = errno;
    return false;
}

} // namespace ringmaster
