// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/version/edit.h"
#include "tests/unit/engine/version/notation.h"

#include <QTest>

using namespace ringmaster;
using notation::actor;
using notation::anyKey;
using notation::parse;
using notation::print;

class EditTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aWriteReplacesSingleSiblings_data()
    {
        QTest::addColumn<QString>("set");
        QTest::addColumn<QString>("context");
        QTest::addColumn<QStringList>("replaces"); // "a1"
        QTest::addColumn<QString>("result");       // of writing "new" at c
        const auto row = [](const char* name, const char* set, const char* context,
                            const QStringList& replaces, const char* result) {
            QTest::newRow(name) << QString::fromLatin1(set) << QString::fromLatin1(context) << replaces
                                << QString::fromLatin1(result);
        };
        const auto dots = [](const char* text) {
            return QString::fromLatin1(text).split(QLatin1Char(' '), Qt::SkipEmptyParts);
        };
        row("nothing", "a1[v] b1[w]", "", dots(""), "a1[v] b1[w] c1[new]");
        row("one of two actors", "a1[v] b1[w]", "", dots("a1"), "a1[] b1[w] c1[new]");
        row("both", "a1[v] b1[w]", "", dots("a1 b1"), "a1[] b1[] c1[new]");
        row("the older of one actor", "a2[w,v]", "", dots("a1"), "a2[w] c1[new]");
        row("the newer of one actor: the older gets a new dot", "a2[w,v]", "", dots("a2"), "a2[] c2[new,v]");
        row("the newest of three", "a3[x,w,v]", "", dots("a3"), "a3[] c3[new,v,w]");
        row("one that is gone", "a2[w]", "", dots("a1"), "a2[w] c1[new]");
        row("of the writing actor", "c2[w,v]", "", dots("c2"), "c4[new,v]");
        row("with a context", "a2[w,v] b1[x]", "b1[x]", dots("a2"), "a2[] b1[] c2[new,v]");
        row("covered by the context anyway", "a2[w,v]", "a1[v]", dots("a2"), "a2[] c1[new]");
    }

    void aWriteReplacesSingleSiblings()
    {
        QFETCH(QString, set);
        QFETCH(QString, context);
        QFETCH(QStringList, replaces);
        Edit edit{QByteArray("new"), parse(context).context()};
        for (const QString& dot : replaces)
            edit.replaces.push_back({actor(dot[0].toLatin1()), dot.mid(1).toULongLong()});
        SiblingSet changed = parse(set);
        const Dot dot = apply(std::move(edit), changed, anyKey(), actor('c'), WallTime{}, 0);
        QTEST(print(changed), "result");
        QCOMPARE(dot.actor, actor('c'));
        QCOMPARE(dot.counter, changed.counterOf(actor('c')));
        QVERIFY(SiblingSet::decode(anyKey(), changed.encoded())); // checksums fit the new dots
    }

    void preconditions_data()
    {
        QTest::addColumn<QString>("set");
        QTest::addColumn<QString>("context");
        QTest::addColumn<QByteArray>("met"); // Absent, Present, Unchanged
        const auto row = [](const char* name, const char* set, const char* context, const char* met) {
            QTest::newRow(name) << QString::fromLatin1(set) << QString::fromLatin1(context)
                                << QByteArray(met);
        };
        row("never written", "", "", "A-U");
        row("a value, nothing read", "a1[v]", "", "-P-");
        row("a value that was read", "a1[v]", "a1[v]", "-PU");
        row("written since", "a2[w]", "a1[v]", "-P-");
        row("a sibling more", "a1[v] b1[w]", "a1[v]", "-P-");
        row("read, deleted and reaped", "", "a1[v]", "A--");
        row("read and replaced", "a2[]", "a2[]", "A-U");
    }

    void preconditions()
    {
        QFETCH(QString, set);
        QFETCH(QString, context);
        const SiblingSet siblings = parse(set);
        const VersionVector seen = parse(context).context();
        QVERIFY(isMet(Precondition::None, siblings, seen));
        QByteArray met;
        met += isMet(Precondition::Absent, siblings, seen) ? 'A' : '-';
        met += isMet(Precondition::Present, siblings, seen) ? 'P' : '-';
        met += isMet(Precondition::Unchanged, siblings, seen) ? 'U' : '-';
        QTEST(met, "met");
    }

    void aDeletedKeyIsAbsentAndChanged()
    {
        SiblingSet siblings;
        siblings.write(anyKey(), {}, QByteArray("v"), actor('a'), WallTime{});
        const VersionVector read = siblings.context();
        siblings.write(anyKey(), read, std::nullopt, actor('b'), WallTime{});
        QVERIFY(isMet(Precondition::Absent, siblings, read));
        QVERIFY(!isMet(Precondition::Unchanged, siblings, read));
        QVERIFY(isMet(Precondition::Unchanged, siblings, siblings.context()));
    }
};

QTEST_GUILESS_MAIN(EditTest)
#include "edit_test.moc"
