// SPDX-License-Identifier: GPL-3.0-or-later
// Reads a file or the standard input without blocking the event loop.
#pragma once

#include <QFile>
#include <QObject>
#include <QSocketNotifier>

#include <memory>

namespace ringmaster {

class ByteSource : public QObject {
    Q_OBJECT
public:
    // path: a file, or "-" for the standard input.
    explicit ByteSource(const QString& path, QObject* parent = nullptr);

    // Returns false if the file cannot be opened; problem() has the reason.
    bool open();
    QString problem() const { return m_problem; }
    qint64 size() const { return m_size; } // 0 if unknown
    // Turns reading on and off. Initially off.
    void setWanted(bool wanted);

Q_SIGNALS:
    void bytes(const QByteArray& bytes);
    void ended(); // emitted once; problem() is empty if everything was read

private:
    void read();

    QString m_path;
    QFile m_file;
    QString m_problem;
    qint64 m_size = 0;
    std::unique_ptr<QSocketNotifier> m_notifier;
};

} // namespace ringmaster
