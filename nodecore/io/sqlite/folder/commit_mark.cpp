// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/folder/commit_mark.h"

#include "nodecore/engine/storage/checked_bytes.h"
#include "nodecore/io/files/durable_file.h"
#include "nodecore/io/sqlite/tables/own_entries.h"

#include <tuple>
#include <unistd.h>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr QByteArrayView commitMarkSalt = "commit mark";
constexpr qsizetype commitMarkBytes = 8 * sizeof(quint64) + 1;

QByteArray encodeCommitMark(const CommitMark::Content& mark)
{
    ByteWriter to(commitMarkBytes);
    for (const quint64 number : {mark.stamp, mark.stampAtOpening, mark.digest, mark.seq, mark.totals.objects,
                                 mark.totals.live, mark.totals.hash})
        to.u64(number);
    to.u8(mark.isSynced ? 1 : 0);
    return withChecksum(commitMarkSalt, to);
}

} // namespace

std::optional<CommitMark::Content> CommitMark::read(const QString& path)
{
    QFile file(path);
    const QByteArray bytes = file.open(QIODevice::ReadOnly) ? file.read(commitMarkBytes) : QByteArray();
    ByteReader from = checkedReader(commitMarkSalt, bytes);
    const Content mark{.stamp = from.u64(),
                       .stampAtOpening = from.u64(),
                       .digest = from.u64(),
                       .seq = from.u64(),
                       .totals = {.objects = from.u64(), .live = from.u64(), .hash = from.u64()},
                       .isSynced = from.u8() != 0};
    return from.finished() ? std::optional(mark) : std::nullopt;
}

Result<std::unique_ptr<CommitMark>> CommitMark::open(const QString& path, const Content& present)
{
    std::unique_ptr<CommitMark> mark(new CommitMark(path, present));
    // Allocate the file's block now, so that a full disk still takes marks.
    if (mark->m_file.size() < commitMarkBytes) {
        if (Result<void> created = writeDurably(path, QByteArray(commitMarkBytes, '\0')); !created)
            return std::unexpected(created.error());
    }
    if (!mark->m_file.open(QIODevice::ReadWrite | QIODevice::Unbuffered))
        return failure(ErrorCode::Unavailable,
                       u"\"%1\" cannot be written: %2."_s.arg(path, mark->m_file.errorString()));
    return mark;
}

void CommitMark::advance(const CommittedRow& row)
{
    m_content.seq = row.seq;
    for (const Change& change : row.changes) {
        add(m_content.totals, change.delta);
        if (change.area == ownArea && change.name == own_entry::stamp)
            m_content.stamp = checksumOf(change.next.bytes);
        if (change.area == ownArea && change.name == own_entry::digest)
            m_content.digest = checksumOf(change.next.bytes);
    }
    const QByteArray bytes = encodeCommitMark(m_content);
    std::ignore = ::pwrite(m_file.handle(), bytes.constData(), static_cast<size_t>(bytes.size()), 0);
}

} // namespace ringmaster
