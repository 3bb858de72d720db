// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/os/this_process.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QTemporaryDir>
#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

class MemoryLimitsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theLeastLimitAboveTheProcessCounts_data()
    {
        QTest::addColumn<QString>("groups");
        QTest::addColumn<QStringList>("files"); // path=content, below /sys/fs/cgroup
        QTest::addColumn<qint64>("limit");
        QTest::newRow("none") << u"0::/a\n"_s << QStringList{u"a/memory.max=max"_s} << qint64{0};
        QTest::newRow("a container") << u"0::/\n"_s << QStringList{u"memory.max=5000"_s} << qint64{5000};
        QTest::newRow("a parent") << u"0::/a/b\n"_s
                                  << QStringList{u"a/memory.max=700"_s, u"a/b/memory.max=900"_s,
                                                 u"c/memory.max=1"_s}
                                  << qint64{700};
        QTest::newRow("version 1") << u"5:cpu:/c\n4:memory:/a\n"_s
                                   << QStringList{u"memory/memory.limit_in_bytes=9223372036854771712"_s,
                                                  u"memory/a/memory.limit_in_bytes=300"_s}
                                   << qint64{300};
    }
    void theLeastLimitAboveTheProcessCounts()
    {
        QFETCH(const QString, groups);
        QFETCH(const QStringList, files);
        QFETCH(const qint64, limit);
        const QTemporaryDir root;
        const auto create = [&root](const QString& path, const QString& content) {
            QFile file(root.filePath(path));
            return QDir().mkpath(QFileInfo(file).path()) && file.open(QIODevice::WriteOnly) &&
                   file.write(content.toUtf8()) > 0;
        };
        QVERIFY(create(u"proc/self/cgroup"_s, groups));
        for (const QString& file : files)
            QVERIFY(create(u"sys/fs/cgroup/"_s + file.section(u'=', 0, 0), file.section(u'=', 1) + u'\n'));
        QCOMPARE(memoryLimits(root.path()).ofGroup.value_or(0), limit);
    }
};

QTEST_GUILESS_MAIN(MemoryLimitsTest)
#include "memory_limits_test.moc"
