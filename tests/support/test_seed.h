// SPDX-License-Identifier: GPL-3.0-or-later
// The seed of all random choices in tests. Addresses and ports must differ between runs, and do not use it.
#pragma once

#include <QByteArray>
#include <QRandomGenerator>
#include <QString>
#include <QtGlobal>

namespace ringmaster {

// 1, unless RINGMASTER_SEED is another number or "random". The first call prints the seed.
inline quint32 testSeed()
{
    static const quint32 seed = [] {
        const QByteArray wish = qEnvironmentVariable("RINGMASTER_SEED", QStringLiteral("1")).toLatin1();
        bool isValid = wish == "random";
        const quint32 chosen = isValid ? QRandomGenerator::system()->generate() : wish.toUInt(&isValid);
        if (!isValid)
            qFatal("RINGMASTER_SEED must be a number or \"random\".");
        qInfo("RINGMASTER_SEED=%u", chosen);
        return chosen;
    }();
    return seed;
}

} // namespace ringmaster
