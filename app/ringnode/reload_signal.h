// SPDX-License-Identifier: GPL-3.0-or-later
// Delivers SIGHUP from the event loop.
#pragma once

#include <QSocketNotifier>

#include <functional>
#include <memory>

namespace ringmaster {

// Create at most one at a time: signal handlers belong to the process. Afterwards SIGHUP is ignored.
class ReloadSignal {
public:
    explicit ReloadSignal(std::function<void()> reload);
    ~ReloadSignal();
    ReloadSignal(const ReloadSignal&) = delete;
    ReloadSignal& operator=(const ReloadSignal&) = delete;

private:
    std::unique_ptr<QSocketNotifier> m_notifier;
};

} // namespace ringmaster
