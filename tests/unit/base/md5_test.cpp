// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/base/md5.h"

#include <QCryptographicHash>
#include <QRandomGenerator>
#include <QTest>
#include <QtEndian>

using namespace ringmaster;

class Md5Test : public QObject {
    Q_OBJECT

private Q_SLOTS:
    // Many of the texts are prefixes of each other, and some are too long to be remembered.
    void aDigestDoesNotDependOnEarlierOnes()
    {
        QCOMPARE(md5Start(""), quint64{0xd41d8cd98f00b204}); // RFC 1321
        QRandomGenerator random(1);
        for (int i = 0; i < 20000; ++i) {
            QByteArray text(random.bounded(300), '\0');
            text.append(static_cast<char>(random.bounded(3)));
            const QByteArray digest = QCryptographicHash::hash(text, QCryptographicHash::Md5);
            for (int again = random.bounded(3); again > 0; --again)
                QCOMPARE(md5Start(text), qFromBigEndian<quint64>(digest.constData()));
            QCOMPARE(md5(text), digest);
        }
    }
};

QTEST_GUILESS_MAIN(Md5Test)
#include "md5_test.moc"
