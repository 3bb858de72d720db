// SPDX-License-Identifier: GPL-3.0-or-later
// An import from Redis names the commands that a node lacks. Its list must follow the node's table.
#include "nodecore/admin/bulk/redis/server_facts.h"
#include "nodecore/server/api/resp/commands.h"

#include <QTest>

using namespace ringmaster;

class ServedCommandsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theListIsTheTableWithoutTheChannelsOfSentinel()
    {
        QByteArrayList served;
        for (const RespCommandSpec& command : respCommands()) {
            if (!command.name.endsWith("subscribe"))
                served.append(command.name.toByteArray());
        }
        QCOMPARE(servedRedisCommands(), served);
    }
};

QTEST_GUILESS_MAIN(ServedCommandsTest)
#include "served_commands_test.moc"
