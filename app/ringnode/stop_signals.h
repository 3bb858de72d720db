// SPDX-License-Identifier: GPL-3.0-or-later
// Delivers the first SIGTERM or SIGINT as a Qt signal. The second one ends the program at once.
#pragma once

#include <QObject>
#include <QSocketNotifier>

namespace ringmaster {

// Create at most one at a time: signal handlers belong to the process.
class StopSignals : public QObject {
    Q_OBJECT
public:
    explicit StopSignals(QObject* parent = nullptr);
    ~StopSignals() override;

    // True once a signal has arrived in this process, even if no event loop has delivered it.
    static bool wasStopAsked();

Q_SIGNALS:
    void stopAsked();

private:
    int m_readEnd = -1;
    QSocketNotifier* m_notifier = nullptr;
};

} // namespace ringmaster
