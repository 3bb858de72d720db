// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/suites.h"

#include <QByteArray>
#include <QList>

#include <cstdio>

namespace ringmaster {

int runSuite(int argc, char** argv, std::initializer_list<Suite> suites)
{
    const char* const inherited = "RINGMASTER_SUITE";
    for (const QByteArray& name : {QByteArray(argv[0]).split('/').last(), qgetenv(inherited)}) {
        for (const Suite& suite : suites) {
            if (name == suite.name) {
                qputenv(inherited, name);
                return suite.main(argc, argv);
            }
        }
    }
    std::fprintf(stderr, "Start this program through the link of a suite, or set %s to one of:\n", inherited);
    for (const Suite& suite : suites)
        std::fprintf(stderr, "    %s\n", suite.name);
    return 2;
}

} // namespace ringmaster
