// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/os/lock_holder.h"

#include <QTemporaryDir>
#include <QtTest>

#include <array>
#include <atomic>
#include <sys/file.h>
#include <thread>

using namespace ringmaster;

class LockHolderTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void onlyAnExclusiveLockHasAHolder()
    {
        QFile file(m_folder.filePath(QStringLiteral("one.lock")));
        QVERIFY(!lockHolderOf(file.fileName()));
        QVERIFY(file.open(QIODevice::ReadWrite));
        QVERIFY(!lockHolderOf(file.fileName()));
        QCOMPARE(::flock(file.handle(), LOCK_SH), 0);
        QVERIFY(!lockHolderOf(file.fileName()));
        QCOMPARE(::flock(file.handle(), LOCK_EX), 0);
        QCOMPARE(lockHolderOf(file.fileName()).value_or(ProcessIdentity()).pid,
                 QCoreApplication::applicationPid());
    }

    void theHolderIsFoundWhileOtherLocksComeAndGo()
    {
        QFile file(m_folder.filePath(QStringLiteral("held.lock")));
        QVERIFY(file.open(QIODevice::ReadWrite));
        QCOMPARE(::flock(file.handle(), LOCK_EX), 0);
        std::array<QFile, 200> others;
        int number = 0;
        for (QFile& other : others) {
            other.setFileName(m_folder.filePath(QString::number(++number)));
            QVERIFY(other.open(QIODevice::ReadWrite));
        }
        std::atomic<bool> isDone = false;
        std::thread churn([&] {
            for (int act = LOCK_EX; !isDone; act = act == LOCK_EX ? LOCK_UN : LOCK_EX) {
                for (const QFile& other : others)
                    ::flock(other.handle(), act);
            }
        });
        int misses = 0;
        for (int attempt = 0; attempt < 100; ++attempt)
            misses += lockHolderOf(file.fileName()) ? 0 : 1;
        isDone = true;
        churn.join();
        QCOMPARE(misses, 0);
    }

private:
    QTemporaryDir m_folder;
};

QTEST_GUILESS_MAIN(LockHolderTest)
#include "lock_holder_test.moc"
