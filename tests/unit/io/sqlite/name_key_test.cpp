// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/tables/name_key.h"

#include <QTest>

#include <string>
#include <vector>

using namespace ringmaster;

class NameKeyTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    // The names differ around the ends of both words of the copy, also by the zeros that pad it.
    void sortsByBytes()
    {
        const std::string zero(1, '\0');
        std::vector<std::string> names;
        for (const size_t common : {0U, 6U, 7U, 8U, 14U, 15U, 16U, 17U}) {
            for (const std::string& end : {std::string(), zero, zero + zero, zero + "\xff", std::string("a"),
                                           "a" + zero, std::string("\x80"), std::string("\xff")})
                names.push_back(std::string(common, 'k') + end);
        }
        for (const std::string& a : names) {
            for (const std::string& b : names)
                QVERIFY((NameKey(a) <=> NameKey(b)) == (a <=> b));
        }
    }
};

QTEST_GUILESS_MAIN(NameKeyTest)
#include "name_key_test.moc"
