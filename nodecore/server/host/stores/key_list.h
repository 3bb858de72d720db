// SPDX-License-Identifier: GPL-3.0-or-later
// A list of keys in a file, which a merge leaves in its folder for the next merge.
#pragma once

#include "nodecore/base/result.h"
#include "nodecore/io/files/durable_file.h"

#include <QFile>
#include <QSet>

namespace ringmaster {

class KeyList {
public:
    // Reads the list, if the file exists.
    [[nodiscard]] static Result<KeyList> of(const QString& path)
    {
        KeyList keys;
        keys.m_path = path;
        QFile file(keys.m_path);
        if (file.exists() && !file.open(QIODevice::ReadOnly))
            return failure(ErrorCode::Unavailable,
                           QStringLiteral("Cannot read %1: %2.").arg(keys.m_path, file.errorString()));
        const QByteArrayList lines = file.isOpen() ? file.readAll().split('\n') : QByteArrayList();
        keys.m_lines = {lines.begin(), lines.end()};
        return keys;
    }

    bool contains(const QByteArray& key) const { return m_lines.contains(key.toPercentEncoding()); }
    void add(const QByteArray& key) { m_lines.insert(key.toPercentEncoding()); }
    [[nodiscard]] Result<void> store() const
    {
        return m_lines.isEmpty() ? Result<void>() : writeDurably(m_path, m_lines.values().join('\n'));
    }

private:
    QString m_path;
    QSet<QByteArray> m_lines; // percent-encoded keys
};

} // namespace ringmaster
