// SPDX-License-Identifier: GPL-3.0-or-later
// Random ids for ClientOptions::idempotencyId.
#pragma once

#include <QByteArray>
#include <QRandomGenerator>

namespace ringmaster {

// Returns an id that no other write has.
inline QByteArray newWriteName()
{
    QRandomGenerator* random = QRandomGenerator::system();
    return QByteArray::number(random->generate64(), 16) + QByteArray::number(random->generate64(), 16);
}

} // namespace ringmaster
