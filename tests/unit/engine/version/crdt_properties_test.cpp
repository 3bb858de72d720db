// SPDX-License-Identifier: GPL-3.0-or-later
// Counters, sets and maps against a model that keeps all operations. An operation counts on a replica that
// knows it, unless the replica also knows a removal that had seen it.
#include "nodecore/base/decimal.h"
#include "nodecore/engine/version/crdt/folding.h"
#include "nodecore/engine/version/crdt/json.h"
#include "nodecore/engine/version/crdt/reading.h"
#include "nodecore/engine/version/crdt/writing.h"
#include "nodecore/engine/version/read_view.h"

#include <QTest>

#include <array>
#include <map>
#include <random>
#include <set>

using namespace ringmaster;

namespace {

struct CrdtReplica {
    ActorId actor;
    SiblingSet set = {};
    std::set<size_t> known = {}; // the model: indices of operations
    std::set<size_t> removed = {};
    std::optional<crdt::FoldProof> proof = {}; // nothing: the replica does not fold
    crdt::Layout layout = crdt::Layout::Counters;

    bool write(const Edit& edit)
    {
        const auto minter = [this](const VersionVector&) { return SpareActors::Minter{actor}; };
        return crdt::write(edit, set, Key::placeholder(), minter, {}, layout).has_value();
    }
    bool write(crdt::Update update)
    {
        update.maxValueBytes = 1'000'000;
        Edit edit{.content = update.encoded(), .replacesAll = true, .isUpdate = true};
        if (proof)
            crdt::addFoldOrder(edit, {.leastBytes = 1, .provenSeal = proof->provenSealOf(set)});
        return write(edit);
    }
    void learn(const CrdtReplica& other)
    {
        set.merge(other.set);
        known.merge(std::set(other.known));
        removed.merge(std::set(other.removed));
    }
};

class CrdtHistory {
public:
    using Verb = crdt::Change::Verb;

    CrdtHistory(crdt::Type type, unsigned seed)
        : m_type(type)
        , m_random(seed)
    {
        if (seed % 5 == 0)
            m_replicas.front().layout = crdt::Layout::Ages;
    }

    const CrdtReplica& step()
    {
        CrdtReplica& replica = m_replicas.at(below(m_replicas.size()));
        const size_t choice = below(20);
        if (choice < 11)
            update(replica);
        else if (choice < 17)
            replica.learn(recent());
        else if (choice < 19)
            erase(replica, recent());
        else
            replica.actor.value += m_replicas.size();
        return m_past.emplace_back(replica);
    }
    // Each replica has its own proof, so folds are concurrent with each other and with all other operations.
    void advanceFolding()
    {
        if (below(5) == 0) {
            CrdtReplica& first = m_replicas.at(below(m_replicas.size()));
            for (const CrdtReplica& other : std::array(m_replicas))
                first.learn(other);
            update(first);
            for (CrdtReplica& other : m_replicas)
                other.learn(CrdtReplica(first));
        }
        for (CrdtReplica& replica : m_replicas) {
            crdt::FoldProof proof = replica.proof.value_or(crdt::FoldProof());
            if (proof.provenSealOf(replica.set) != 0)
                continue;
            const bool holds = proof.addRound({m_replicas[0].set, m_replicas[1].set, m_replicas[2].set});
            replica.proof = holds ? proof : crdt::FoldProof();
        }
    }
    const CrdtReplica& recent()
    {
        return m_past[m_past.size() - 1 - below(std::min<size_t>(m_past.size(), 12))];
    }

    crdt::Value expected(const CrdtReplica& replica) const
    {
        std::map<QByteArray, std::vector<crdt::Change>> live;
        for (const size_t at : replica.known) {
            if (!replica.removed.contains(at))
                live[m_operations[at].item.name].push_back(m_operations[at]);
        }
        crdt::Value value{m_type};
        for (const auto& [name, changes] : live)
            value.items.push_back(itemAfter(changes));
        return value;
    }

private:
    static crdt::Item itemAfter(const std::vector<crdt::Change>& changes)
    {
        std::set<QByteArray> values;
        std::optional<qint64> added;
        for (const auto& [verb, item] : changes) {
            if (verb == Verb::Put)
                values.insert(item.number ? QByteArray::number(*item.number) : item.bytes);
            if (item.number)
                added = added.value_or(0) + (verb == Verb::Put ? 0 : *item.number);
        }
        const std::optional<qint64> base = values.empty() ? 0 : exactDecimal(*values.rbegin());
        const QByteArray name = changes.front().item.name;
        return base && added ? crdt::Item{name, {}, *base + *added} : crdt::Item{name, *values.rbegin()};
    }

    size_t below(size_t limit) { return m_random() % limit; }

    crdt::Change anyChange()
    {
        const QByteArray name(m_type == crdt::Type::Counter ? 0 : 1, static_cast<char>('a' + below(4)));
        const qint64 number = static_cast<qint64>(below(200)) - 100;
        if (m_type != crdt::Type::Counter && below(3) == 0)
            return {Verb::Remove, {name}};
        if (m_type == crdt::Type::Set)
            return {Verb::Put, {name}};
        if (m_type == crdt::Type::Map && below(4) == 0)
            return {Verb::Put, {name, QByteArray::number(number, 16)}};
        return {below(8) == 0 ? Verb::Put : Verb::Increment, {name, {}, number}};
    }

    void update(CrdtReplica& replica)
    {
        crdt::Update update{m_type, {anyChange(), anyChange(), anyChange()}};
        update.changes.resize(1 + below(3));
        if (!replica.write(update)) {
            QCOMPARE(m_type, crdt::Type::Map); // an increment of a field that is no number
            return;
        }
        for (const crdt::Change& change : update.changes) {
            for (const size_t at : replica.known) {
                if (change.verb != Verb::Increment && m_operations[at].item.name == change.item.name)
                    replica.removed.insert(at);
            }
            if (change.verb != Verb::Remove)
                replica.known.insert(m_operations.size());
            m_operations.push_back(change);
        }
    }

    void erase(CrdtReplica& replica, const CrdtReplica& read) const
    {
        replica.learn(read);
        if (replica.write(Edit{.content = {}, .context = readView(read.set).context}))
            replica.removed.merge(std::set(read.known));
        else
            QVERIFY(!read.set.hasStates() || (m_type != crdt::Type::Set && replica.known != read.known));
    }

    crdt::Type m_type;
    std::mt19937 m_random;
    std::vector<crdt::Change> m_operations;
    std::array<CrdtReplica, 3> m_replicas{{{ActorId{1}}, {ActorId{2}}, {ActorId{3}}}};
    std::vector<CrdtReplica> m_past{m_replicas.front()};
};

QByteArray inOneLayout(crdt::State state)
{
    state.setLayout(crdt::Layout::Counters);
    return state.encoded();
}

// Returns the encoded result, or the error's message.
QByteArray outcomeOf(std::optional<crdt::State> state, const crdt::Update& update, Dot dot)
{
    const Result<QByteArray> next = crdt::updated(state.value(), update, dot);
    return next ? *next : "refused: " + next.error().message.toUtf8();
}

crdt::Update anyUpdateOfMany(crdt::Type type, std::mt19937& random)
{
    using enum crdt::Change::Verb;
    crdt::Update update{random() % 50 == 0 ? crdt::Type::Set : type};
    update.maxValueBytes = type == crdt::Type::Set ? 2000 : 8000;
    for (auto changes = random() % 4; changes > 0; --changes) {
        const bool isMap = update.type == crdt::Type::Map;
        const crdt::Item item{QByteArray::number(random() % 600), QByteArray(isMap ? random() % 20 : 0, 'v')};
        if (isMap && random() % 1000 == 0)
            update.changes.push_back({Increment, {item.name, {}, 1}});
        else
            update.changes.push_back(random() % 4 == 0 ? crdt::Change{Remove, {item.name}}
                                                       : crdt::Change{Put, item});
    }
    return update;
}

QByteArray joinOfStates(const QByteArray& one, const QByteArray& other)
{
    crdt::State state = crdt::State::decode(one).value();
    state.join(crdt::State::decode(other).value());
    return inOneLayout(state);
}

template <class Check>
void afterEachCrdtStep(Check check)
{
    const auto seeds = static_cast<unsigned>(std::max(300, qEnvironmentVariableIntValue("RINGMASTER_SEEDS")));
    for (unsigned seed = 0; seed < seeds; ++seed) {
        CrdtHistory history(static_cast<crdt::Type>(seed % 3), seed);
        for (int step = 0; step < 80; ++step) {
            if (seed % 2 == 1)
                history.advanceFolding();
            check(history, history.step());
            QVERIFY2(!QTest::currentTestFailed(),
                     qPrintable(QStringLiteral("seed %1, step %2").arg(seed).arg(step)));
        }
    }
}

} // namespace

class CrdtPropertiesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aReadEqualsTheModel()
    {
        afterEachCrdtStep([](CrdtHistory& history, const CrdtReplica& replica) {
            const crdt::Value expected = history.expected(replica);
            if (!replica.set.hasValue() && expected.items.empty())
                return;
            QCOMPARE(replica.set.siblingCount(), size_t{1});
            QCOMPARE(replica.set.siblings().at(0).value, crdt::toJson(expected));
            for (const crdt::Item& item : expected.items) {
                const crdt::ItemName only(expected.type, crdt::viewOf(item.name));
                QVERIFY(crdt::joinedState(replica.set, only).value(expected.type).items == std::vector{item});
            }
        });
    }

    void theJoinIsCommutativeAssociativeAndIdempotent()
    {
        afterEachCrdtStep([](CrdtHistory& history, const CrdtReplica& replica) {
            const QByteArray a = inOneLayout(crdt::joinedState(replica.set));
            const QByteArray b = inOneLayout(crdt::joinedState(history.recent().set));
            const QByteArray c = inOneLayout(crdt::joinedState(history.recent().set));
            QCOMPARE(joinOfStates(a, a), a);
            QCOMPARE(joinOfStates(a, b), joinOfStates(b, a));
            QCOMPARE(joinOfStates(joinOfStates(a, b), c), joinOfStates(a, joinOfStates(b, c)));
        });
    }

    void anUpdateOfAPartialStateEndsLikeThatOfTheWhole()
    {
        int partial = 0;
        int refused = 0;
        for (unsigned seed = 0; seed < 8; ++seed) {
            std::mt19937 random(seed);
            const crdt::Type type = seed % 2 == 0 ? crdt::Type::Set : crdt::Type::Map;
            QByteArray bytes = inOneLayout({});
            for (quint64 counter = 1; counter < 1500; ++counter) {
                const crdt::Update update = anyUpdateOfMany(type, random);
                const Dot dot{ActorId{100 - random() % (1 + counter / 300)}, counter};
                const std::optional<crdt::State> part = crdt::State::decodeFor(bytes, update);
                const QByteArray outcome = outcomeOf(part, update, dot);
                QCOMPARE(outcome, outcomeOf(crdt::State::decode(bytes), update, dot));
                partial += part->isPartial() ? 1 : 0;
                refused += outcome.contains("would have") ? 1 : 0;
                bytes = outcome.startsWith("refused") ? bytes : outcome;
                const QByteArray name = QByteArray::number(random() % 600);
                QVERIFY(
                    crdt::State::decode(bytes, crdt::ItemName(type, crdt::viewOf(name)))->item(type, name) ==
                    crdt::State::decode(bytes)->item(type, name));
            }
        }
        QCOMPARE_GT(partial, 3000);
        QCOMPARE_GT(refused, 100);
    }

    void anUpdateLeavesTheBytesOfOtherItems()
    {
        CrdtReplica replica{ActorId{1}};
        const auto put = [&replica](int number) {
            const crdt::Item item{QByteArray::number(number), "value"};
            return replica.write({crdt::Type::Map, {{crdt::Change::Verb::Put, item}}});
        };
        for (int number = 100; number < 200; ++number)
            QVERIFY(put(number));
        const QByteArray others = replica.set.encoded().last(100);
        QVERIFY(put(100));
        QVERIFY(replica.set.encoded().endsWith(others));
    }

    void theHistoriesHaveFolds()
    {
        int folded = 0;
        afterEachCrdtStep([&folded](CrdtHistory&, const CrdtReplica& replica) {
            folded += crdt::joinedState(replica.set).folding().absorbed.isEmpty() ? 0 : 1;
        });
        QCOMPARE_GT(folded, 1000);
    }

    void aVersionThatIsTakenBackFreesTheStatesThatItCarried()
    {
        const crdt::Update one{crdt::Type::Counter, {{crdt::Change::Verb::Increment, {.number = 1}}}};
        CrdtReplica replica{ActorId{1}};
        for (; replica.actor.value < 4; ++replica.actor.value) {
            const SiblingSet before = replica.set;
            QVERIFY(replica.write(one));
            SiblingSet undone = replica.set;
            crdt::takeBack(undone, replica.actor, before);
            QVERIFY(undone == before);
        }
    }

    void removedItemsLeaveNoTrace()
    {
        using enum crdt::Change::Verb;
        CrdtReplica replica{ActorId{1}};
        QVERIFY(replica.write({crdt::Type::Map, {{Put, {"stays"}}}}));
        const qsizetype fresh = replica.set.encoded().size();
        for (int i = 0; i < 1000; ++i) {
            QVERIFY(replica.write(
                {crdt::Type::Map, {{i % 2 == 0 ? Put : Increment, {QByteArray::number(i), {}, 1}}}}));
            QVERIFY(replica.write({crdt::Type::Map, {{Remove, {QByteArray::number(i)}}}}));
        }
        QCOMPARE(replica.set.encoded().size(), fresh + 2); // two counters have a second byte
    }

    void jsonKeepsEveryByteAndNumber()
    {
        using Limits = std::numeric_limits<qint64>;
        for (const QByteArray& bytes : QByteArrayList{"", "7", "\"\\\n", "ä€", "\xFF", "\xEF\xBB\xBFx",
                                                      "\xED\xA0\x80", QByteArray(2, '\0')}) {
            for (const crdt::Value& value :
                 std::vector<crdt::Value>{{crdt::Type::Set, {{bytes}}},
                                          {crdt::Type::Map, {{bytes, bytes}}},
                                          {crdt::Type::Map, {{bytes, {}, Limits::min()}}},
                                          {crdt::Type::Map, {{bytes, {}, Limits::max()}}},
                                          {crdt::Type::Counter, {{.number = Limits::min()}}}})
                QVERIFY2(crdt::valueFromJson(value.type, crdt::toJson(value)) == value,
                         crdt::toJson(value).constData());
        }
    }
};

QTEST_GUILESS_MAIN(CrdtPropertiesTest)
#include "crdt_properties_test.moc"
