// SPDX-License-Identifier: GPL-3.0-or-later
// The bytes between two stages of reading a file.
#pragma once

#include <QByteArray>

#include <algorithm>
#include <optional>

namespace ringmaster {

inline constexpr qsizetype maxRecordBytes = 16 * 1024 * 1024;
// A line with only a byte order mark. It turns detection off from there on; see RecordWriter.
inline constexpr QByteArrayView plainMark("\xef\xbb\xbf\n");

class PendingBytes {
public:
    static constexpr qsizetype sampleBytes = 64 * 1024;
    enum class Flow {
        Running,
        Paused, // more may come, but decisions must not wait for it
        Ended,
    };
    Flow flow = Flow::Running;

    void append(QByteArrayView bytes)
    {
        m_bytes.remove(0, m_at).append(bytes);
        m_at = 0;
    }
    void drop(qsizetype count) { m_at += count; }
    // Views are valid until append().
    QByteArrayView view() const { return QByteArrayView(m_bytes).sliced(m_at); }
    bool hasEnded() const { return flow == Flow::Ended; }

    // The next bytes, to decide by. Nothing until enough have come, so no decision depends on the size of
    // pieces.
    std::optional<QByteArrayView> sample() const
    {
        const QByteArrayView all = view();
        if (all.size() > sampleBytes)
            return all.first(sampleBytes);
        return hasEnded() || (flow == Flow::Paused && all.contains('\n')) ? std::optional(all) : std::nullopt;
    }
    bool isSampleWhole() const { return hasEnded() && view().size() <= sampleBytes; }

private:
    QByteArray m_bytes;
    qsizetype m_at = 0;
};

} // namespace ringmaster
