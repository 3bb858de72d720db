// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/os/callers_environment.h"
#include "tests/support/patience.h"

#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

class CallersEnvironmentTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aChildGetsWhatTheCallerHad_data();
    void aChildGetsWhatTheCallerHad();
};

void CallersEnvironmentTest::aChildGetsWhatTheCallerHad_data()
{
    QTest::addColumn<QByteArray>("name");
    QTest::addColumn<QByteArray>("before"); // null: not set
    QTest::newRow("not set") << QByteArray("CALLER_A") << QByteArray();
    QTest::newRow("empty") << QByteArray("CALLER_B") << QByteArray("");
    QTest::newRow("with signs") << QByteArray("CALLER_C") << QByteArray("=a=b c");
}

void CallersEnvironmentTest::aChildGetsWhatTheCallerHad()
{
    QFETCH(const QByteArray, name);
    QFETCH(const QByteArray, before);
    if (!before.isNull())
        qputenv(name, before);
    const QProcessEnvironment callers = QProcessEnvironment::systemEnvironment();
    qputenv("CALLER_BYTES", "\xff");

    setOwnVariable(name, "first");
    setOwnVariable(name, "second");

    QCOMPARE(qgetenv(name), "second");
    QCOMPARE(callersEnvironment().contains(QString::fromLatin1(name)), !before.isNull());
    QCOMPARE(callersEnvironment().value(QString::fromLatin1(name)), callers.value(QString::fromLatin1(name)));
    Subprocess child;
    child.start(u"env"_s, {u"-0"_s});
    QVERIFY(child.waitForFinished(patienceMs));
    for (const QByteArrayList& variables : {callersVariables(), child.readAll().split('\0')}) {
        QCOMPARE(variables.contains(name + '=' + before), !before.isNull());
        QVERIFY(variables.contains("CALLER_BYTES=\xff"));
        QVERIFY(!variables.join('\n').contains(name + "=second"));
        QVERIFY(!variables.join('\n').contains(heldVariablePrefix.data()));
    }
}

QTEST_GUILESS_MAIN(CallersEnvironmentTest)
#include "callers_environment_test.moc"
