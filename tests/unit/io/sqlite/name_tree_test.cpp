// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/tables/name_tree.h"

#include <QRandomGenerator>
#include <QTest>

#include <map>

using namespace ringmaster;

namespace {

struct Named {
    QByteArray bytes;
    QByteArrayView name() const { return bytes; }
};

// Names that begin with one another, and that differ only behind their heads or in trailing zeros.
QByteArray drawName(QRandomGenerator& random)
{
    QByteArray name(qsizetype{7} * random.bounded(5), 'k');
    for (int more = random.bounded(5); more > 0; --more)
        name += "\0k\xFF"[random.bounded(3)];
    return name;
}

} // namespace

class NameTreeTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void agreesWithAMapWhileItGrowsAndEmpties()
    {
        QRandomGenerator random(1);
        NameTree<Named, 8> tree;
        std::map<QByteArray, const Named*, ByBytes> model;
        const auto entryAt = [&model](auto place) { return place == model.end() ? nullptr : place->second; };
        for (int step = 0; step < 20'000; ++step) {
            const QByteArray name = drawName(random);
            QVERIFY(tree.find(name) == entryAt(model.find(name)));
            QVERIFY(tree.next(name) == entryAt(model.upper_bound(name)));
            QVERIFY(tree.next(std::nullopt) == entryAt(model.begin()));
            QCOMPARE(tree.isEmpty(), model.empty());
            const bool isGrowing = step / 1000 % 2 == 0;
            if (random.bounded(10) < (isGrowing ? 9 : 1)) {
                if (!model.contains(name))
                    model[name] = &tree.add(std::make_unique<Named>(Named{name}));
            } else if (const auto known = model.lower_bound(name); known != model.end()) {
                QVERIFY(tree.take(known->first).get() == known->second);
                model.erase(known);
            }
        }
    }

    void thinPagesAreJoined()
    {
        NameTree<Named> tree;
        for (int i = 10'000; i < 20'000; ++i)
            tree.add(std::make_unique<Named>(Named{QByteArray::number(i)}));
        QVERIFY(tree.pageCount() > 100);
        for (int i = 10'000; i < 20'000; ++i) {
            if (i % 50 != 0)
                tree.take(QByteArray::number(i));
        }
        QVERIFY(tree.pageCount() < 10);
    }
};

QTEST_GUILESS_MAIN(NameTreeTest)
#include "name_tree_test.moc"
