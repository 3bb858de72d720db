// SPDX-License-Identifier: GPL-3.0-or-later
// Reading a set from its bytes agrees with decoding and merging it.
#include "nodecore/engine/version/expiry.h"
#include "nodecore/engine/version/sole_value.h"

#include <QRandomGenerator>
#include <QTest>

using namespace ringmaster;

class SoleValueTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void itAgreesWithTheDecodedSets()
    {
        QRandomGenerator random(31);
        int superseded = 0;
        for (int round = 0; round < 5000; ++round) {
            SiblingSet earlier = drawSet(random);
            const SiblingSet later = drawSet(random);
            const QByteArray bytes = later.encoded();
            const auto sole = soleValueIn(m_key, bytes);
            QCOMPARE(sole.has_value(), later.siblingCount() == 1 && later.hasValue());
            QVERIFY(!sole || sole->expiry == expiryOf(later.siblings()[0]));
            QVERIFY(!sole ||
                    (sole->value == later.siblings()[0].value && sole->dot == later.siblings()[0].dot));
            if (const auto old = soleValueIn(m_key, earlier.encoded());
                sole && old && supersedes(*sole, *old)) {
                earlier.merge(later);
                QCOMPARE(earlier.encoded(), bytes);
                ++superseded;
            }
        }
        QVERIFY(superseded > 50);
    }

    void nothingUnsoundPasses()
    {
        SiblingSet set;
        set.write(m_key, {}, "value", ActorId{1}, WallTime{1});
        QVERIFY(soleValueIn(m_key, set.encoded()));
        QVERIFY(!soleValueIn(Key::placeholder(), set.encoded()));
        for (qsizetype bit = 0; bit < 8 * set.encoded().size(); ++bit) {
            QByteArray bytes = set.encoded();
            QVERIFY(!soleValueIn(m_key, bytes.first(bit / 8)));
            bytes[bit / 8] = static_cast<char>(bytes[bit / 8] ^ 1 << bit % 8);
            QVERIFY(!soleValueIn(m_key, bytes));
        }
        set.markIncomplete();
        QVERIFY(!soleValueIn(m_key, set.encoded()));
    }

private:
    SiblingSet drawSet(QRandomGenerator& random) const
    {
        const auto isRare = [&random] { return random.bounded(5) == 0; };
        SiblingSet set;
        for (int writes = random.bounded(1, 4); writes > 0; --writes) {
            const VersionVector context = isRare() ? VersionVector() : set.context();
            const auto content = isRare() ? SiblingSet::Content() : QByteArray::number(random.generate());
            const ActorId actor{isRare() ? 1U : 2U};
            set.write(m_key, context, content, actor, WallTime{writes}, 0,
                      withTtl({}, isRare() ? maxTtl : noTtl));
        }
        return set;
    }

    const Key m_key = *Key::fromBytes("k");
};

QTEST_GUILESS_MAIN(SoleValueTest)
#include "sole_value_test.moc"
