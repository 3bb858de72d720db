// SPDX-License-Identifier: GPL-3.0-or-later
// Counts the keys that a warning is about, and names the first. A plain value.
#pragma once

#include <QByteArray>
#include <QString>

namespace ringmaster {

class KeyTally {
public:
    void add(const QByteArray& key)
    {
        if (m_count++ == 0)
            m_first = key;
    }
    bool isEmpty() const { return m_count == 0; }
    // `"logo"`, or `"logo" and 3 more`. The key is a user's text.
    QString text() const
    {
        const QString first = u'"' + QString::fromUtf8(m_first) + u'"';
        return m_count == 1 ? first
                            : QStringLiteral("%1 and %2 more").arg(first, QString::number(m_count - 1));
    }

private:
    qint64 m_count = 0;
    QByteArray m_first;
};

} // namespace ringmaster
