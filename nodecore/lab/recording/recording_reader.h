// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the file of a recording piece by piece. The bytes are untrusted: everything is checked against the
// limits in recording.h.
//
// Errors name the line. They are Foreign if the file is no recording, Newer for a later version of the
// format, TooLarge beyond a limit, and otherwise Malformed. A file that only lacks its end is no error: see
// Recording::isCutShort.
#pragma once

#include "nodecore/base/result.h"
#include "nodecore/lab/recording/recording.h"

#include <QByteArray>
#include <QJsonObject>
#include <QSet>

namespace ringmaster::recording {

class RecordingReader {
public:
    // Takes the next bytes of the file. Do not use the reader after an error.
    [[nodiscard]] Result<void> read(QByteArrayView bytes);
    // Call this once, at the end of the file.
    [[nodiscard]] Result<Recording> finish();

private:
    Result<void> readLine(const QByteArray& line);
    Result<void> readHeader(QJsonObject object);
    Result<void> readEvent(const QJsonObject& object);
    Result<void> readEnd(QJsonObject object);
    QString inconsistencyOf(const Event& event) const;
    std::unexpected<Error> refusal(ErrorCode code, const QString& problem) const;

    Recording m_recording;
    QByteArray m_unfinishedLine;
    QSet<QString> m_nodes;
    qint64 m_bytes = 0;
    int m_line = 1; // the number of the line that is being read
    bool m_hasEnded = false;
};

// Reads a whole file.
[[nodiscard]] Result<Recording> recordingFrom(QByteArrayView bytes);

} // namespace ringmaster::recording
