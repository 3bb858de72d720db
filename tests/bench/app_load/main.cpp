// SPDX-License-Identifier: GPL-3.0-or-later
// The clients of the applications in ../peers/applications.py. One program loads the nodes and their peers,
// so both sides share the processor with the same client. It checks every answer.
#include "tests/bench/app_load/redis_clients.h"
#include "tests/bench/app_load/store_clients.h"
#include "tests/bench/app_load/stores.h"

#include <QCoreApplication>

#include <cstdio>
#include <map>
#include <string_view>

using namespace ringmaster::bench;

int main(int argc, char** argv)
{
    qputenv("QT_NO_GLIB", "1"); // Qt's own event loop takes less processor time away from the servers.
    const QCoreApplication application(argc, argv);
    const std::map<std::string_view, bool (*)(const Options&)> loads{
        {"logins", runLogins},       {"profiles", runProfiles}, {"fields", runFields},
        {"documents", runDocuments}, {"queue", runQueues},      {"fill", fillEtcd}};
    const std::map<std::string_view, Server> servers{
        {"ring", Server::Ring}, {"redis", Server::Redis}, {"etcd", Server::Etcd}};
    const auto numberAt = [argv](int index) { return QByteArray(argv[index]).toInt(); };
    if (argc != 10 || !loads.contains(argv[1]) || !servers.contains(argv[2]) || numberAt(6) < 1 ||
        numberAt(7) < 1) {
        std::fputs("Usage: app_load logins|profiles|fields|documents|queue|fill ring|redis|etcd\n"
                   "                PORT AUTHORITY SECRET COUNT CLIENTS SECONDS FILE\n",
                   stderr);
        return 2;
    }
    const Options options{.server = servers.at(argv[2]),
                          .port = QByteArray(argv[3]).toUShort(),
                          .authority = QString::fromLocal8Bit(argv[4]),
                          .secret = argv[5],
                          .count = numberAt(6),
                          .clients = numberAt(7),
                          .duration = std::chrono::seconds(numberAt(8)),
                          .file = QString::fromLocal8Bit(argv[9])};
    if (loads.at(argv[1])(options))
        return 0;
    std::fprintf(stderr, "The load %s has failed on 127.0.0.1:%s.\n", argv[1], argv[3]);
    return 1;
}
