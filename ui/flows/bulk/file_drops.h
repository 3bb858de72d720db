// SPDX-License-Identifier: GPL-3.0-or-later
// Takes the files that are dropped anywhere on a window, also on its text fields. Dropped text is left to
// them.
#pragma once

#include <QObject>
#include <QUrl>

class QWidget;

namespace ringmaster {

class FileDrops : public QObject {
    Q_OBJECT
public:
    // window: owns this object. REQUIRES: it has not been shown yet.
    explicit FileDrops(QWidget* window);

Q_SIGNALS:
    // One of these follows each drop, from the event loop.
    void recordsDropped(const QString& path);
    void recordingDropped(const QString& path);
    void refused(const QString& why);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void take(const QList<QUrl>& urls);

    QWidget* m_window;
};

} // namespace ringmaster
