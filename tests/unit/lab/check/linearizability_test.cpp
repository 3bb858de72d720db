// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/check/history/linearizability.h"

#include <QRandomGenerator>
#include <QTest>

#include <algorithm>
#include <numeric>

using namespace ringmaster::history;

namespace {

using Calls = std::vector<RegisterCall>;
using Kind = RegisterCall::Kind;
using End = RegisterCall::End;
using Verdict = Linearizability::Verdict;

// Each call is "CALLED RETURNED OP[?VERSION] END VALUE VERSION". OP is get, incr, del, or the value to write,
// which expires if it is "t". VALUE is - for none.
Calls parsed(const QByteArray& text)
{
    Calls calls;
    for (const QByteArray& line : text.split(';')) {
        const QByteArrayList words = line.trimmed().split(' ');
        const QByteArrayList op = words[2].split('?');
        RegisterCall call{.kind = op[0] == "get"    ? Kind::Read
                                  : op[0] == "incr" ? Kind::Increment
                                                    : Kind::Write,
                          .expires = op[0] == "t",
                          .called = words[0].toInt(),
                          .returned = words[1].toInt(),
                          .end = End(QByteArrayList{"unknown", "failed", "ok", "refused"}.indexOf(words[3])),
                          .version = words.value(5).toULongLong()};
        if (call.kind == Kind::Write && op[0] != "del")
            call.written = op[0];
        if (op.size() > 1)
            call.ifVersion = op[1].toULongLong();
        if (words.value(4, "-") != "-")
            call.value = words[4];
        calls.push_back(call);
    }
    return calls;
}

// A second, naive judge. An unknown write that never takes effect is one that comes last.
bool explains(const Calls& calls, const std::vector<size_t>& order)
{
    RegisterCall::Value value;
    quint64 number = 0; // of the value; 0: not shown yet
    quint64 highest = 0;
    qint64 now = 0;
    for (const size_t index : order) {
        const RegisterCall& call = calls[index];
        now = std::max(now, call.called);
        if (call.kind != Kind::Read) {
            value =
                call.kind == Kind::Write ? call.written : QByteArray::number(value.value_or("0").toInt() + 1);
            number = 0;
        }
        if (call.end == End::Unknown)
            continue;
        if (call.returned < now || call.value != value)
            return false;
        if (call.version == 0)
            continue;
        if (number == 0 ? call.version <= highest : call.version != number)
            return false;
        highest = number = call.version;
    }
    return true;
}

// A true history, whose times are then blurred so much that it often becomes a wrong one.
Calls drawn(QRandomGenerator& random)
{
    Calls calls;
    RegisterCall::Value value;
    quint64 version = 1;
    for (int i = 0; i < 6; ++i) {
        RegisterCall call{.kind = Kind(random.bounded(3)),
                          .called = i + random.bounded(7),
                          .end = random.bounded(3) == 0 ? End::Unknown : End::Ok};
        call.returned = call.called + random.bounded(2);
        if (call.kind == Kind::Write && random.bounded(2) == 0)
            call.written = QByteArray::number(random.bounded(3));
        if (call.kind != Kind::Read && (call.end == End::Ok || random.bounded(2) == 0)) {
            value =
                call.kind == Kind::Write ? call.written : QByteArray::number(value.value_or("0").toInt() + 1);
            ++version;
        }
        if (call.end == End::Ok) {
            call.value = value;
            call.version = value || call.kind != Kind::Read ? version : 0;
        }
        calls.push_back(call);
    }
    return calls;
}

} // namespace

class LinearizabilityTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void knownAnswers_data()
    {
        QTest::addColumn<QByteArray>("history");
        QTest::addColumn<bool>("holds");
        const auto row = [](bool holds, const char* name, const char* history) {
            QTest::newRow(name) << QByteArray(history) << holds;
        };
        row(true, "a read during a write", "0 9 a ok a 2; 1 2 get ok; 3 4 get ok a 2");
        row(false, "reads go back", "0 9 a ok a 2; 1 2 get ok a 2; 3 4 get ok");
        row(false, "a stale read", "0 1 a ok a 2; 2 3 b ok b 3; 4 5 get ok a 2");
        row(false, "an invented value", "0 1 a unknown; 2 3 get ok ? 2");
        row(true, "an unknown write lands late", "0 1 a unknown; 2 3 get ok; 4 5 get ok a 2");
        row(false, "an unknown write lands early", "0 1 get ok a 2; 2 3 a unknown");
        row(false, "an unknown write lands twice", "0 1 a unknown; 2 3 get ok a 2; 4 5 get ok a 3");
        row(false, "a failed write lands", "0 1 a failed; 2 3 get ok a 2");
        row(true, "one holder", "0 5 a?0 ok a 2; 0 5 b?0 refused a 2");
        row(false, "two holders", "0 5 a?0 ok a 2; 0 5 b?0 ok b 3");
        row(true, "an unknown release", "0 1 a?0 ok a 2; 2 3 del?2 unknown; 4 5 b?0 ok b 4");
        row(false, "a wrong refusal", "0 1 a ok a 2; 2 3 b?2 refused a 2");
        row(false, "a stale condition", "0 1 a ok a 2; 2 3 b ok b 3; 4 5 c?2 ok c 4");
        row(false, "a number falls after a delete", "0 1 a ok a 7; 2 3 del ok - 8; 4 5 b ok b 2");
        row(false, "a number repeats", "0 1 t ok t 2; 4 5 b?0 ok b 2");
        row(true, "a lease ends", "0 1 t?0 ok t 2; 2 3 b?0 ok b 3");
        row(false, "an expired value returns", "0 1 t ok t 2; 2 3 get ok; 4 5 get ok t 2");
        row(true, "an unseen lease replaces a value", "0 1 a ok a 2; 2 3 t unknown; 4 5 get ok");
        row(true, "unknown increments", "0 1 incr unknown; 0 1 incr unknown; 2 3 incr ok 3 9");
        row(false, "an increment counts twice", "0 1 incr unknown; 2 3 incr ok 3 9");
        row(false, "an increment is lost", "0 5 incr ok 1 2; 0 5 incr ok 1 3");
    }

    void knownAnswers()
    {
        QFETCH(QByteArray, history);
        QFETCH(bool, holds);
        QCOMPARE(checkLinearizable(parsed(history)).verdict, holds ? Verdict::Holds : Verdict::Violated);
    }

    void agreesWithTryingEveryOrder()
    {
        int held = 0;
        for (quint32 seed = 0; seed < 2000; ++seed) {
            QRandomGenerator random(seed);
            const Calls calls = drawn(random);
            std::vector<size_t> order(calls.size());
            std::iota(order.begin(), order.end(), 0);
            bool holds = explains(calls, order);
            while (!holds && std::ranges::next_permutation(order).found)
                holds = explains(calls, order);
            QVERIFY2(checkLinearizable(calls).verdict == (holds ? Verdict::Holds : Verdict::Violated),
                     QByteArray::number(seed).constData());
            held += holds ? 1 : 0;
        }
        QVERIFY(held > 400 && held < 1600);
    }
};

QTEST_GUILESS_MAIN(LinearizabilityTest)
#include "linearizability_test.moc"
