// SPDX-License-Identifier: GPL-3.0-or-later
// Delivers the first SIGINT, SIGTERM or SIGHUP as a Qt signal. A second one ends the program at once. An
// ignored SIGHUP stays ignored. The destructor restores the default handling. Create one object at a time.
#pragma once

#include <QObject>
#include <QSocketNotifier>

#include <memory>

namespace ringmaster::cli {

class Interrupt : public QObject {
    Q_OBJECT
public:
    Interrupt();
    ~Interrupt() override;

    // Ends the program by the signal that was delivered last, so that a shell's loop ends too.
    [[noreturn]] static void endProgram();

Q_SIGNALS:
    void interrupted();

private:
    std::unique_ptr<QSocketNotifier> m_notifier;
};

} // namespace ringmaster::cli
