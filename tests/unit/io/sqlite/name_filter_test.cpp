// SPDX-License-Identifier: GPL-3.0-or-later
// The filter never denies a name that was added, and seldom affirms one that was not.
#include "nodecore/io/sqlite/name_filter.h"

#include <QTest>

using namespace ringmaster;

namespace {

QByteArray nameOf(int number)
{
    return "key" + QByteArray::number(number);
}

} // namespace

class NameFilterTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void everyAddedNameIsAffirmed();
    void fewOthersAre();
    void areasAreApart();
};

void NameFilterTest::everyAddedNameIsAffirmed()
{
    NameFilter filter(10);
    for (int i = 0; i < 200'000; ++i)
        filter.add(static_cast<Area>(i % 7), nameOf(i));
    for (int i = 0; i < 200'000; ++i)
        QVERIFY2(filter.mayContain(static_cast<Area>(i % 7), nameOf(i)), nameOf(i).constData());
    QVERIFY(filter.bytes() < 200'000 * 12 / 8 * 5 / 2);
}

void NameFilterTest::fewOthersAre()
{
    constexpr int names = 100'000;
    for (const size_t expected : {size_t(names), size_t(1000)}) { // one part, and several
        NameFilter filter(expected);
        for (int i = 0; i < names; ++i)
            filter.add(1, nameOf(i));
        int affirmed = 0;
        for (int i = names; i < 2 * names; ++i)
            affirmed += filter.mayContain(1, nameOf(i)) ? 1 : 0;
        const double share = static_cast<double>(affirmed) / names;
        qInfo("%.2f %% of the names that were never added, %zu bytes", 100 * share, filter.bytes());
        QVERIFY(share < (expected == names ? 0.01 : 0.05));
    }
}

void NameFilterTest::areasAreApart()
{
    NameFilter filter(1000);
    for (int i = 0; i < 1000; ++i)
        filter.add(5, nameOf(i));
    int affirmed = 0;
    for (int i = 0; i < 1000; ++i)
        affirmed += filter.mayContain(6, nameOf(i)) ? 1 : 0;
    QVERIFY(affirmed < 50);
}

QTEST_GUILESS_MAIN(NameFilterTest)
#include "name_filter_test.moc"
