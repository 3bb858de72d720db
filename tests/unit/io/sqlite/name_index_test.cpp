// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/name_index.h"

#include <QRandomGenerator>
#include <QTest>

using namespace ringmaster;

namespace {

struct Named {
    QByteArray bytes;
    QByteArrayView name() const { return bytes; }
};

} // namespace

class NameIndexTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void agreesWithAMap_data()
    {
        QTest::addColumn<int>("names");
        QTest::newRow("the tree comes and goes") << 12;
        QTest::newRow("the tree has a middle") << 60;
    }

    void agreesWithAMap()
    {
        QFETCH(const int, names);
        QRandomGenerator random(1);
        NameIndex<Named> index;
        std::map<QByteArray, const Named*, ByBytes> model;
        for (int step = 0; step < 2000; ++step) {
            const QByteArray name(1, static_cast<char>(random.bounded(names) * 255 / names));
            const auto known = model.extract(name);
            QVERIFY(index.find(name) == (known ? known.mapped() : nullptr));
            if (known)
                index.erase(*known.mapped());
            else
                model[name] = &index.add(std::make_unique<Named>(Named{name}));

            std::optional<QByteArrayView> after;
            for (const auto& [each, entry] : model) {
                QVERIFY(index.find(each) == entry);
                QVERIFY(index.next(after) == entry);
                after = each;
            }
            QVERIFY(index.next(after) == nullptr);
        }
    }
};

QTEST_GUILESS_MAIN(NameIndexTest)
#include "name_index_test.moc"
