// SPDX-License-Identifier: GPL-3.0-or-later
// Detects whether the machine went down while the store was open, by a file beside the database.
//
// The file contains the id of the machine's boot during which the store was opened. It is durable before the
// store accepts its first batch, and is removed when the store is closed. A file with the id of another boot
// shows that the machine went down. The disk may then lack batches that a relaxed store had acknowledged, or
// it may have been restored to an earlier state, for example to a snapshot of a virtual machine. Neither can
// happen if only the process was killed.
//
// The removal of the file is not synced. If the file reappears, this costs a new actor, but no data.
#pragma once

#include "nodecore/base/result.h"

#include <QByteArray>
#include <QString>

namespace ringmaster {

class OpenMark {
public:
    // boot: id of the machine's current boot. If the system has none, it is empty, and every end of a store
    // without close counts as a failure of the machine.
    OpenMark(QString path, QByteArray boot)
        : m_path(std::move(path))
        , m_boot(std::move(boot))
    {}

    enum class State {
        Absent,
        OfThisBoot,
        OfAnotherBoot, // as far as can be known
        Invalidated,
    };

    State state() const;
    // The mark is durable when this returns.
    [[nodiscard]] Result<void> set() const;
    // Records that the disk may lack acknowledged batches, whatever the boot.
    [[nodiscard]] Result<void> invalidate() const;
    void clear() const;

private:
    QString m_path;
    QByteArray m_boot;
};

} // namespace ringmaster
