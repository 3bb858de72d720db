// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/bundle/bundle_archive.h"

#include "nodecore/admin/servers/bundle/elf_program.h"
#include "nodecore/io/files/durable_file.h"

#include <QFile>

#include <deque>
#include <future>
#include <memory>
#include <thread>
#include <zlib.h>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype tarBlockBytes = 512;
// Each piece is a gzip member of its own, so that pieces can be packed side by side.
constexpr qsizetype gzipPieceBytes = qsizetype{4} * 1024 * 1024;
constexpr int bundlePackingLevel = 6;
constexpr int gzipWindowBits = MAX_WBITS + 16;
constexpr qint64 largestUnpackedBundle = qint64{4} * 1024 * 1024 * 1024;
constexpr qsizetype mostBundleFiles = 10000;
constexpr qint64 longestBundleDescription = 4096;

struct TarField {
    qsizetype offset;
    qsizetype size;
};
constexpr TarField tarName{0, 100};
constexpr TarField tarMode{100, 8};
constexpr TarField tarOwner{108, 8};
constexpr TarField tarGroup{116, 8};
constexpr TarField tarSize{124, 12};
constexpr TarField tarTime{136, 12};
constexpr TarField tarChecksum{148, 8};
constexpr TarField tarType{156, 1};
constexpr TarField tarMagic{257, 6};
constexpr TarField tarVersion{263, 2};

qint64 paddedToTarBlocks(qint64 bytes)
{
    return (bytes + tarBlockBytes - 1) / tarBlockBytes * tarBlockBytes;
}

QByteArray tarHeader(const BundleFile& file, qint64 size)
{
    // GNU tar warns of the time 0.
    constexpr qint64 startOf2000 = 946684800;
    QByteArray header(tarBlockBytes, '\0');
    const auto setText = [&header](TarField field, const QByteArray& text) {
        header.replace(field.offset, field.size, text.leftJustified(field.size, '\0', true));
    };
    const auto setNumber = [&setText](TarField field, qint64 number) {
        setText(field, QByteArray::number(number, 8).rightJustified(field.size - 1, '0'));
    };
    setText(tarName, file.name.toUtf8());
    setNumber(tarMode, file.kind == BundleFile::Kind::Data ? 0644 : 0755);
    setNumber(tarOwner, 0);
    setNumber(tarGroup, 0);
    setNumber(tarSize, size);
    setNumber(tarTime, startOf2000);
    setText(tarChecksum, QByteArray(tarChecksum.size, ' '));
    setText(tarType, "0");
    setText(tarMagic, "ustar");
    setText(tarVersion, "00");
    qint64 sum = 0;
    for (const char byte : std::as_const(header))
        sum += static_cast<uchar>(byte);
    setNumber(tarChecksum, sum);
    return header;
}

Result<QByteArray> tarEntry(const BundleFile& file)
{
    if (file.name.toUtf8().size() > tarName.size)
        return failure(ErrorCode::TooLarge, u"The name %1 is too long for a bundle."_s.arg(file.name));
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
        content = withoutElfSections(content);
    return tarHeader(file, content.size()) + content.leftJustified(paddedToTarBlocks(content.size()), '\0');
}

// Returns no bytes if zlib has no memory.
QByteArray gzipMember(QByteArray bytes)
{
    z_stream stream{};
    if (deflateInit2(&stream, bundlePackingLevel, Z_DEFLATED, gzipWindowBits, MAX_MEM_LEVEL,
                     Z_DEFAULT_STRATEGY) != Z_OK)
        return {};
    QByteArray packed(static_cast<qsizetype>(deflateBound(&stream, static_cast<uLong>(bytes.size()))), '\0');
    stream.next_in = reinterpret_cast<Bytef*>(bytes.data());
    stream.avail_in = static_cast<uInt>(bytes.size());
    stream.next_out = reinterpret_cast<Bytef*>(packed.data());
    stream.avail_out = static_cast<uInt>(packed.size());
    const bool isComplete = deflate(&stream, Z_FINISH) == Z_STREAM_END;
    packed.truncate(isComplete ? static_cast<qsizetype>(stream.total_out) : 0);
    deflateEnd(&stream);
    return packed;
}

// Packs pieces on other threads, and writes them in their order.
class GzipPieceWriter {
public:
    explicit GzipPieceWriter(FileReplacement& file)
        : m_file(file)
    {}

    [[nodiscard]] bool write(const QByteArray& bytes)
    {
        m_unpacked += bytes;
        while (m_unpacked.size() >= gzipPieceBytes) {
            if (!writeUntil(std::max(1U, std::thread::hardware_concurrency()) - 1))
                return false;
            startPiece();
        }
        return true;
    }
    [[nodiscard]] bool finish()
    {
        startPiece();
        return writeUntil(0);
    }

private:
    void startPiece()
    {
        m_pieces.push_back(std::async(std::launch::async, gzipMember, m_unpacked.left(gzipPieceBytes)));
        m_unpacked.remove(0, gzipPieceBytes);
    }
    bool writeUntil(size_t piecesLeft)
    {
        while (m_pieces.size() > piecesLeft) {
            const QByteArray packed = m_pieces.front().get();
            m_pieces.pop_front();
            if (packed.isEmpty() || !m_file.write(packed))
                return false;
        }
        return true;
    }

    FileReplacement& m_file;
    QByteArray m_unpacked;
    std::deque<std::future<QByteArray>> m_pieces;
};

QByteArray readUnpacked(gzFile file, qint64 count)
{
    QByteArray bytes(count, Qt::Uninitialized);
    bytes.truncate(std::max(0, gzread(file, bytes.data(), static_cast<unsigned>(count))));
    return bytes;
}

// Returns how many bytes there were.
qint64 skipUnpacked(gzFile file, qint64 count)
{
    qint64 skipped = 0;
    for (qint64 step = 1; step > 0 && skipped < count; skipped += step)
        step = readUnpacked(file, std::min<qint64>(count - skipped, gzipPieceBytes)).size();
    return skipped;
}

QByteArray textOfTarField(const QByteArray& header, TarField field)
{
    return header.mid(field.offset, field.size).split('\0').first();
}

} // namespace

Result<void> writeBundleArchive(const QString& path, const QList<BundleFile>& files,
                                const std::stop_token& stop)
{
    FileReplacement archive(path);
    const auto unwritable = [&] {
        return failure(ErrorCode::Unavailable,
                       u"Cannot write the bundle %1: %2."_s.arg(path, archive.errorString()));
    };
    if (!archive.open())
        return unwritable();
    GzipPieceWriter writer(archive);
    for (const BundleFile& file : files) {
        if (stop.stop_requested())
            return failure(ErrorCode::Unavailable, u"Packing the programs was interrupted."_s);
        const Result<QByteArray> entry = tarEntry(file);
        if (!entry)
            return tl::make_unexpected(entry.error());
        if (!writer.write(*entry))
            return unwritable();
    }
    if (!writer.write(QByteArray(2 * tarBlockBytes, '\0')) || !writer.finish() || !archive.commit())
        return unwritable();
    return {};
}

std::optional<BundleListing> listBundleArchive(const QString& path)
{
    const std::unique_ptr<gzFile_s, decltype(&gzclose)> file(
        gzopen(QFile::encodeName(path).constData(), "rbe"), &gzclose);
    if (!file || gzdirect(file.get()) != 0)
        return std::nullopt;
    BundleListing listing;
    for (QByteArray header;
         (header = readUnpacked(file.get(), tarBlockBytes)) != QByteArray(tarBlockBytes, '\0');) {
        bool isNumber = false;
        const qint64 size = textOfTarField(header, tarSize).trimmed().toLongLong(&isNumber, 8);
        if (header.size() != tarBlockBytes || !isNumber || size < 0 ||
            size > largestUnpackedBundle - listing.unpackedBytes || listing.names.size() == mostBundleFiles)
            return std::nullopt;
        const QString name = QString::fromUtf8(textOfTarField(header, tarName));
        listing.names.append(name.startsWith("./"_L1) ? name.mid(2) : name);
        listing.unpackedBytes += size;
        qint64 rest = paddedToTarBlocks(size);
        if (listing.names.last() == bundleDescriptionName && size <= longestBundleDescription) {
            listing.description = readUnpacked(file.get(), size);
            rest -= listing.description.size();
        }
        if (skipUnpacked(file.get(), rest) != rest)
            return std::nullopt;
    }
    // The last checksum of gzip stands behind tar's padding.
    const bool isAtEnd = skipUnpacked(file.get(), gzipPieceBytes) < gzipPieceBytes;
    int error = Z_OK;
    gzerror(file.get(), &error);
    return isAtEnd && error == Z_OK ? std::optional(listing) : std::nullopt;
}

} // namespace ringmaster
