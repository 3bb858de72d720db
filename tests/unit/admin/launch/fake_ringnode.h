// SPDX-License-Identifier: GPL-3.0-or-later
// Runs the test program itself as a fake ringnode. It answers /health with the given name, and writes its
// arguments to its log. With "--fake die", or if a file "fake" in its data folder contains "die", it logs an
// error and exits with code 4 instead. With "left" in that file it answers like a node that has left the
// ring.
#pragma once

#include "tests/unit/client/fake_node.h"

#include <QCoreApplication>
#include <QFile>
#include <QTest>

#include <csignal>
#include <cstdio>
#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

namespace ringmaster {

inline int runFakeRingnode(int argc, char** argv)
{
    QCoreApplication application(argc, argv);
    const QStringList arguments = QCoreApplication::arguments();
    const auto value = [&](const QString& name) { return arguments.value(arguments.indexOf(name) + 1); };
    std::fprintf(stderr, "arguments %s\n", qPrintable(arguments.mid(1).join(QLatin1Char(' '))));
    QFile behaviour(value(QStringLiteral("--data")) + QStringLiteral("/fake"));
    const QByteArray fake = behaviour.open(QIODevice::ReadOnly) ? behaviour.readAll() : QByteArray();
    if (fake == "die" || arguments.contains(QStringLiteral("die"))) {
        std::fprintf(stderr, "2026-01-01T00:00:00.000Z error n1 the fake node was told to die\n"
                             "2026-01-01T00:00:00.000Z info n1 stopped exit_code=4\n");
        return 4;
    }
    // Lock the data folder like a real store.
    const QByteArray lock =
        QFile::encodeName(value(QStringLiteral("--data")) + QStringLiteral("/ringmaster.lock"));
    if (::flock(::open(lock.constData(), O_RDWR | O_CREAT | O_CLOEXEC, 0600), LOCK_EX | LOCK_NB) != 0) {
        std::fprintf(stderr, "error the store is in use\n");
        return 3;
    }
    FakeNode node([fake, name = value(QStringLiteral("--name"))](const FakeRequest&) {
        if (fake == "left") {
            return FakeAnswer::json(503, {{QStringLiteral("message"), QStringLiteral("This node has left.")},
                                          {QStringLiteral("node"), name},
                                          {QStringLiteral("state"), QStringLiteral("LEFT")}});
        }
        return FakeAnswer::json(200, {{QStringLiteral("status"), QStringLiteral("ok")},
                                      {QStringLiteral("node"), name},
                                      {QStringLiteral("state"), QStringLiteral("READY")}});
    });
    const QString http = value(QStringLiteral("--http"));
    if (!node.listen(http.section(QLatin1Char(':'), -1).toUShort())) {
        std::fprintf(stderr, "error cannot listen on %s\n", qPrintable(http));
        return 4;
    }
    return QCoreApplication::exec();
}

// A main() that runs the fake ringnode or the test, depending on how it is started.
template <class Test>
int mainOfTestOrNode(int argc, char** argv)
{
    if (qEnvironmentVariableIsSet("RINGMASTER_TEST_AS_NODE"))
        return runFakeRingnode(argc, argv);
    qputenv("RINGMASTER_TEST_AS_NODE", "1"); // inherited by the nodes that the test starts
    QCoreApplication application(argc, argv);
    Test test;
    return QTest::qExec(&test, argc, argv);
}

} // namespace ringmaster
