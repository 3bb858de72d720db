// SPDX-License-Identifier: GPL-3.0-or-later
// What a user says about a file of records, and what the reader finds out about it. Plain values.
#pragma once

#include "nodecore/admin/bulk/format.h"
#include "nodecore/admin/bulk/key_tally.h"

#include <QMap>
#include <QStringList>

namespace ringmaster {

// The parts of each record that are decoded from base64.
enum class Base64Parts { None, Values, Keys, Both };

inline std::optional<Base64Parts> base64PartsNamed(const QString& name)
{
    const qsizetype at = QStringLiteral("none values keys both").split(u' ').indexOf(name);
    return at < 0 ? std::nullopt : std::optional(static_cast<Base64Parts>(at));
}

// What is not set is detected. Columns are names, or numbers from 1; in JSON they are the names of fields.
struct ReadOptions {
    QString fileName = {}; // its ending is a hint at the format
    std::optional<RecordFormat> format = {};
    QString encoding = {}; // a name that iconv knows, or "bytes"
    std::optional<char> separator = {};
    std::optional<bool> hasQuotes = {};
    std::optional<bool> hasHeader = {};
    int skippedLines = 0;
    QString sheet = {};
    QString key = {}; // "a+b" joins two columns with a colon
    QString value = {};
    QString ttl = {};                       // "none": no column is an expiry
    bool rowAsJson = false;                 // the value is the whole row
    bool isPlain = false;                   // detect only the format
    std::optional<Base64Parts> base64 = {}; // never detected
    bool asCounters = false;                // each value is a whole number, and becomes a counter
};

// Why the rest of a file cannot be read.
struct FileRefusal {
    QString cause;       // sentences
    QString option = {}; // of ringctl that decides, such as "--encoding NAME"; may be empty
    friend bool operator==(const FileRefusal&, const FileRefusal&) = default;
};

struct FileFindings {
    std::optional<RecordFormat> format;
    bool isGzip = false;
    QString encoding = QStringLiteral("UTF-8");
    std::optional<char> separator;
    QStringList sheets;
    bool hasHeader = false;
    QByteArrayList firstRow;     // the header, the first record's cells, or the names of its fields
    QList<qsizetype> keyColumns; // indexes into firstRow
    qsizetype valueColumn = -1;  // none if the value is the whole row
    QStringList notes;           // sentences about all that is converted or left out
    qint64 expired = 0;          // records that are left out, because their time has passed
    bool isIncomplete = false;   // keys are left out that the cluster cannot hold, or that the file lacks
    std::optional<FileRefusal> refusal;
    QStringList fileWarnings;
    QMap<QString, KeyTally> keyWarnings; // by the beginning of their sentence

    // Sentences about what the import loses, and no option can keep. They may quote keys.
    QStringList warnings() const
    {
        QStringList sentences = fileWarnings;
        for (auto each = keyWarnings.begin(); each != keyWarnings.end(); ++each)
            sentences.append(QStringLiteral("%1: %2.").arg(each.key(), each->text()));
        return sentences;
    }
    void warn(const QString& sentence)
    {
        if (!fileWarnings.contains(sentence))
            fileWarnings.append(sentence);
    }
    void note(const QString& sentence)
    {
        constexpr qsizetype mostNotes = 12;
        if (notes.size() < mostNotes && !notes.contains(sentence))
            notes.append(sentence);
    }
    // REQUIRES: `beginning` has no text from the file, so that the number of warnings is bounded.
    std::nullopt_t leaveOut(const QString& beginning, const QByteArray& key)
    {
        constexpr qsizetype mostBytesShown = 200;
        keyWarnings[beginning].add(key.left(mostBytesShown));
        isIncomplete = true;
        return std::nullopt;
    }
    // Keeps the first refusal.
    std::nullopt_t refuse(const QString& cause, const QString& option = {})
    {
        refusal = refusal.value_or(FileRefusal{cause, option});
        return std::nullopt;
    }
};

} // namespace ringmaster
