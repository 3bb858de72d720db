// SPDX-License-Identifier: GPL-3.0-or-later
// The table of kinds agrees with the code that implements them.
#include "nodecore/engine/version/kinds.h"

#include <QTest>

using namespace ringmaster;

class KindsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aKindIsFoundByItsTypeAndByItsContentType()
    {
        for (const KindTraits& kind : mergingKinds) {
            QCOMPARE(&traitsOf(kind.type), &kind);
            QCOMPARE(crdt::typeOfContent(kind.contentType), kind.type);
        }
        QCOMPARE(&traitsOf(crdt::typeOfContent("application/json")), &plainKind);
    }

    void anUpdateIsAcceptedExactlyIfTheTableAllowsIt()
    {
        using enum crdt::Change::Verb;
        for (const KindTraits& kind : mergingKinds) {
            const auto accepts = [&kind](const crdt::Change& change) {
                return crdt::Update::decode(crdt::Update{*kind.type, {change}}.encoded()).has_value();
            };
            const QByteArray name = kind.hasItems() ? "a" : "";
            QCOMPARE(accepts({Remove, {.name = "a"}}), kind.hasItems());
            QCOMPARE(accepts({Put, {.name = name, .bytes = "b"}}), kind.itemsHaveValues);
            QCOMPARE(accepts({Increment, {.name = name, .number = 1}}), kind.takesIncrements);
        }
    }

    void aStringOfRedisBecomesAPlainValueAndAListNothing()
    {
        QCOMPARE(traitsOfRedisType("string"), &plainKind);
        QCOMPARE(traitsOfRedisType("hash"), &traitsOf(crdt::Type::Map));
        QCOMPARE(traitsOfRedisType("list"), nullptr);
    }
};

QTEST_GUILESS_MAIN(KindsTest)
#include "kinds_test.moc"
