// SPDX-License-Identifier: GPL-3.0-or-later
// A list of strings as exec() takes it.
#pragma once

#include <QFile>
#include <QStringList>

#include <vector>

namespace ringmaster {

class ExecStrings {
public:
    explicit ExecStrings(const QStringList& strings)
    {
        for (const QString& string : strings)
            append(QFile::encodeName(string));
    }
    explicit ExecStrings(const QByteArrayList& strings)
    {
        for (const QByteArray& string : strings)
            append(string);
    }
    Q_DISABLE_COPY_MOVE(ExecStrings)

    void append(const QByteArray& bytes)
    {
        m_pointers.insert(m_pointers.end() - 1, m_bytes.emplaceBack(bytes).data());
    }
    char* const* pointers() const { return m_pointers.data(); }

private:
    QByteArrayList m_bytes;
    std::vector<char*> m_pointers{nullptr};
};

} // namespace ringmaster
