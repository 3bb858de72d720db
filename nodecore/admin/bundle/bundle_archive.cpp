// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bundle/bundle_archive.h"

#include "nodecore/io/files/durable_file.h"
#include "nodecore/io/os/elf_file.h"

#include <QFile>
#include <QSet>

#include <archive.h>
#include <archive_entry.h>
#include <deque>
#include <future>
#include <libdeflate.h>
#include <memory>
#include <thread>
#include <zlib.h>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// Compresses a stream on all cores. Each piece of 4 MiB becomes a gzip member of its own, and every reader of
// gzip joins the members (RFC 1952, section 2.2). The bytes do not depend on the number of cores.
class GzipPieceWriter {
public:
    // The file must be open, and outlive the writer. level: of libdeflate, from 1 to 12.
    GzipPieceWriter(FileReplacement& file, int level)
        : m_file(file)
        , m_level(level)
    {}

    [[nodiscard]] bool write(QByteArrayView bytes);
    [[nodiscard]] bool finish();

private:
    void startPiece();
    bool writeUntil(size_t piecesLeft);

    FileReplacement& m_file;
    int m_level;
    QByteArray m_unpacked;
    std::deque<std::future<QByteArray>> m_pieces;
};

constexpr qsizetype gzipPieceBytes = qsizetype{4} * 1024 * 1024;

// Returns no bytes if there is no memory.
QByteArray gzipMember(const QByteArray& bytes, int level)
{
    const std::unique_ptr<libdeflate_compressor, decltype(&libdeflate_free_compressor)> compressor(
        libdeflate_alloc_compressor(level), &libdeflate_free_compressor);
    if (!compressor)
        return {};
    const auto size = static_cast<size_t>(bytes.size());
    const size_t room = libdeflate_gzip_compress_bound(compressor.get(), size);
    QByteArray packed(static_cast<qsizetype>(room), Qt::Uninitialized);
    packed.truncate(static_cast<qsizetype>(
        libdeflate_gzip_compress(compressor.get(), bytes.constData(), size, packed.data(), room)));
    return packed;
}

bool GzipPieceWriter::write(QByteArrayView bytes)
{
    m_unpacked.append(bytes);
    while (m_unpacked.size() >= gzipPieceBytes) {
        if (!writeUntil(std::max(1U, std::thread::hardware_concurrency()) - 1))
            return false;
        startPiece();
    }
    return true;
}

bool GzipPieceWriter::finish()
{
    startPiece();
    return writeUntil(0);
}

void GzipPieceWriter::startPiece()
{
    m_pieces.push_back(std::async(std::launch::async, gzipMember, m_unpacked.left(gzipPieceBytes), m_level));
    m_unpacked.remove(0, gzipPieceBytes);
}

bool GzipPieceWriter::writeUntil(size_t piecesLeft)
{
    while (m_pieces.size() > piecesLeft) {
        const QByteArray packed = m_pieces.front().get();
        m_pieces.pop_front();
        if (packed.isEmpty() || !m_file.write(packed))
            return false;
    }
    return true;
}

constexpr qint64 largestUnpackedBundle = qint64{4} * 1024 * 1024 * 1024;
constexpr qsizetype mostBundleFiles = 10000;
constexpr qint64 longestBundleDescription = 4096;

using ArchiveHandle = std::unique_ptr<archive, decltype(&archive_free)>;

Result<QByteArray> packedContentOf(const BundleFile& file)
{
    QByteArray content = file.content;
    if (!file.source.isEmpty()) {
        QFile source(file.source);
        if (source.open(QIODevice::ReadOnly))
            content = source.readAll();
        if (source.error() != QFile::NoError)
            return failure(ErrorCode::Unavailable,
                           u"Cannot read %1 for the bundle: %2."_s.arg(file.source, source.errorString()));
    }
    if (file.kind == BundleFile::Kind::Program)
        return withoutElfSections(content);
    return file.kind == BundleFile::Kind::Loader ? withoutPreloadList(content) : content;
}

mode_t tarModeOf(BundleFile::Kind kind)
{
    switch (kind) {
    case BundleFile::Kind::Data:
        return AE_IFREG | 0644;
    case BundleFile::Kind::Link:
        return AE_IFLNK | 0777;
    case BundleFile::Kind::SharedFolder:
        return AE_IFDIR | 01777;
    default:
        return AE_IFREG | 0755;
    }
}

class TarWriter {
public:
    explicit TarWriter(ArchiveSink sink)
        : m_sink(std::move(sink))
    {}
    Q_DISABLE_COPY_MOVE(TarWriter)

    bool open()
    {
        const auto write = [](archive*, void* self, const void* bytes, size_t size) -> la_ssize_t {
            const QByteArrayView view(static_cast<const char*>(bytes), static_cast<qsizetype>(size));
            return static_cast<TarWriter*>(self)->m_sink(view) ? view.size() : -1;
        };
        return archive_write_set_format_pax_restricted(m_archive.get()) == ARCHIVE_OK &&
               archive_write_open(m_archive.get(), this, nullptr, write, nullptr) == ARCHIVE_OK;
    }

    // Adds the file's folders first, or their modes would depend on the program that unpacks them.
    bool add(const BundleFile& file, const QByteArray& content)
    {
        for (qsizetype end = file.name.indexOf(u'/'); end >= 0; end = file.name.indexOf(u'/', end + 1)) {
            const QString folder = file.name.first(end);
            if (!m_folders.contains(folder) && !addEntry(folder, AE_IFDIR | 0755, {}))
                return false;
            m_folders.insert(folder);
        }
        return addEntry(file.name, tarModeOf(file.kind), content);
    }

    bool close() { return archive_write_close(m_archive.get()) == ARCHIVE_OK; }
    QString errorString() const { return QString::fromUtf8(archive_error_string(m_archive.get())); }

private:
    bool addEntry(const QString& name, mode_t mode, const QByteArray& content)
    {
        constexpr time_t startOf2000 = 946684800; // GNU tar warns of the time 0
        const std::unique_ptr<archive_entry, decltype(&archive_entry_free)> entry(archive_entry_new(),
                                                                                  &archive_entry_free);
        archive_entry_set_pathname(entry.get(), name.toUtf8());
        archive_entry_set_mode(entry.get(), mode);
        archive_entry_set_mtime(entry.get(), startOf2000, 0);
        const qsizetype size = (mode & AE_IFMT) == AE_IFREG ? content.size() : 0;
        archive_entry_set_size(entry.get(), size);
        if ((mode & AE_IFMT) == AE_IFLNK)
            archive_entry_set_symlink(entry.get(), content);
        return archive_write_header(m_archive.get(), entry.get()) == ARCHIVE_OK &&
               archive_write_data(m_archive.get(), content.constData(), static_cast<size_t>(size)) == size;
    }

    ArchiveSink m_sink; // the archive writes to it while it is freed
    ArchiveHandle m_archive{archive_write_new(), &archive_free};
    QSet<QString> m_folders;
};

// libarchive can read gzip too, but it verifies no checksum.
class GzipReader {
public:
    explicit GzipReader(const QString& path)
        : m_file(gzopen(QFile::encodeName(path).constData(), "rbe"), &gzclose)
    {}

    bool isGzip() const { return m_file && gzdirect(m_file.get()) == 0; }

    static la_ssize_t read(archive*, void* self, const void** bytes)
    {
        auto* reader = static_cast<GzipReader*>(self);
        *bytes = reader->m_buffer.constData();
        return reader->readPiece();
    }

    // The last checksum stands behind tar's padding.
    bool isWholeAndAtEnd() { return readPiece() < m_buffer.size() && !m_isDamaged; }

private:
    int readPiece()
    {
        const int count = gzread(m_file.get(), m_buffer.data(), static_cast<unsigned>(m_buffer.size()));
        int error = Z_OK;
        gzerror(m_file.get(), &error); // a newer zlib forgets a cut file at the next read
        m_isDamaged = m_isDamaged || error != Z_OK;
        return count;
    }

    bool m_isDamaged = false;
    std::unique_ptr<gzFile_s, decltype(&gzclose)> m_file;
    QByteArray m_buffer{qsizetype{4} * 1024 * 1024, Qt::Uninitialized};
};

} // namespace

Result<void> writeTar(const QList<BundleFile>& files, const ArchiveSink& sink, const std::stop_token& stop)
{
    TarWriter writer(sink);
    const auto failed = [&writer] {
        return failure(ErrorCode::Unavailable,
                       u"The archive cannot be made: %1."_s.arg(writer.errorString()));
    };
    if (!writer.open())
        return failed();
    for (const BundleFile& file : files) {
        if (stop.stop_requested())
            return failure(ErrorCode::Unavailable, u"Packing the programs was interrupted."_s);
        const Result<QByteArray> content = packedContentOf(file);
        if (!content)
            return std::unexpected(content.error());
        if (!writer.add(file, *content))
            return failed();
    }
    return writer.close() ? Result<void>() : failed();
}

Result<void> writeBundleArchive(const QString& path, const QList<BundleFile>& files, Compression compression,
                                const std::stop_token& stop)
{
    FileReplacement file(path, Readers::AsUmaskAllows);
    GzipPieceWriter gzip(file, compression == Compression::SmallGzip ? 10 : 6);
    const bool isPlain = compression == Compression::None;
    bool isWritable = file.open();
    const auto write = [&](QByteArrayView bytes) {
        isWritable = isWritable && (isPlain ? file.write(bytes) : gzip.write(bytes));
        return isWritable;
    };
    if (Result<void> written = writeTar(files, write, stop); !written && isWritable)
        return written;
    if (isWritable && (isPlain || gzip.finish()) && file.commit())
        return {};
    return failure(ErrorCode::Unavailable,
                   u"Cannot write the bundle %1: %2."_s.arg(path, file.errorString()));
}

std::optional<BundleListing> listBundleArchive(const QString& path)
{
    GzipReader gzip(path);
    const ArchiveHandle tar(archive_read_new(), &archive_free);
    archive_read_support_format_tar(tar.get());
    if (!gzip.isGzip() ||
        archive_read_open(tar.get(), &gzip, nullptr, GzipReader::read, nullptr) != ARCHIVE_OK)
        return std::nullopt;
    BundleListing listing;
    archive_entry* entry = nullptr;
    int status = ARCHIVE_OK;
    while ((status = archive_read_next_header(tar.get(), &entry)) == ARCHIVE_OK || status == ARCHIVE_WARN) {
        const qint64 size = archive_entry_size(entry);
        if (size < 0 || size > largestUnpackedBundle - listing.unpackedBytes ||
            listing.names.size() == mostBundleFiles)
            return std::nullopt;
        const QString name = QString::fromUtf8(archive_entry_pathname(entry));
        listing.names.append(name.startsWith("./"_L1) ? name.mid(2) : name);
        listing.unpackedBytes += size;
        if (listing.names.last() != bundleDescriptionName || size > longestBundleDescription)
            continue;
        listing.description.resize(size);
        if (archive_read_data(tar.get(), listing.description.data(), static_cast<size_t>(size)) != size)
            return std::nullopt;
    }
    return status == ARCHIVE_EOF && gzip.isWholeAndAtEnd() ? std::optional(listing) : std::nullopt;
}

} // namespace ringmaster
