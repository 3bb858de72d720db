// SPDX-License-Identifier: GPL-3.0-or-later
// The plain values of ranges: intervals, candidates and the catalog.
#include "nodecore/engine/index/candidates.h"
#include "nodecore/engine/index/index_catalog.h"
#include "tests/support/virtual_cluster.h"

#include <QTest>

#include <algorithm>
#include <map>
#include <vector>

using namespace ringmaster;

class IndexValuesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    // Grants rest on this.
    void theCommonPrefixIsThatOfAllKeysInTheInterval()
    {
        QByteArrayList words{""};
        for (qsizetype stem = 0; words[stem].size() < 3; ++stem) {
            for (const char letter : {'\0', '\1', '\xFE', '\xFF'})
                words << words[stem] + letter;
        }
        for (const QByteArray& start : words.first(21)) {
            QCOMPARE(KeyInterval::withPrefix(start).commonPrefix(), start);
            for (const QByteArray& end : words.first(21)) {
                const KeyInterval interval{start, end.isEmpty() ? std::nullopt : std::optional(end)};
                QByteArray shared = start;
                for (const QByteArray& key : words + QByteArrayList{"x", start.left(1) + 'x'}) {
                    while (interval.contains(key) && !key.startsWith(shared))
                        shared.chop(1);
                }
                if (!interval.isEmpty())
                    QCOMPARE(interval.commonPrefix(), shared);
            }
        }
    }

    void aUnionEndsWithItsShortestList()
    {
        Candidates found{{keyOf("d"), keyOf("a")}};
        found.merge({{keyOf("e"), keyOf("d")}, keyOf("b")},
                    {.id = {}, .keys = {}, .order = KeyOrder::Descending, .limit = 9});
        QVERIFY((found.names == std::vector{keyOf("e"), keyOf("d")}));
        QVERIFY(found.upTo == keyOf("b"));
    }

    void aWalkPassesTheLongestKey()
    {
        const QByteArray longest(Key::maxBytes, 'a');
        const std::map<Key, int> keys{{keyOf(longest), 0}, {keyOf("b"), 0}};
        const KeyInterval rest = KeyInterval().after(longest, KeyOrder::Ascending);
        QVERIFY(candidatesIn(keys, {.id = {}, .keys = rest, .limit = 9}).names == std::vector{keyOf("b")});
    }

    void bothSidesOfASplitKeepTheirChanges()
    {
        IndexCatalog left;
        left.found({"old", "x", "y"});
        IndexCatalog right;
        right.found({"y", "x", "old"});
        QVERIFY(left.add("l") && right.add("r") && right.remove("old"));
        const IndexCatalog leftBefore = left;
        left.merge(right.declarations());
        right.merge(leftBefore.declarations());
        right.found({"old"});
        QVERIFY(left == right);
        QCOMPARE(left.prefixes(), (QByteArrayList{"l", "r", "x", "y"}));
    }

    void theCatalogStaysWithinItsLimits()
    {
        IndexCatalog catalog;
        QVERIFY(!catalog.add(QByteArray(256, 'p')) && !catalog.remove("none"));
        for (int i = 0; i < 300; ++i)
            QVERIFY(catalog.add(QByteArray::number(i)) && (i < 63 || catalog.remove(QByteArray::number(i))));
        QCOMPARE(catalog.declarations().size(), wire::maxIndexDeclarations);
        QVERIFY(catalog.add("last") && catalog.add("last") && !catalog.add("beyond"));
    }
};

QTEST_GUILESS_MAIN(IndexValuesTest)
#include "values_test.moc"
