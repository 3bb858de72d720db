// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/scenarios/journal_story.h"

#include "nodecore/lab/scenario/grammar.h"
#include "nodecore/lab/scenario/key_table.h"
#include "nodecore/lab/scenario/run_keys.h"
#include "nodecore/lab/scenario/script.h"
#include "ui/flows/scenarios/fault_steps.h"
#include "ui/session/strict_sides.h"
#include "ui/session/words.h"

#include <QCoreApplication>
#include <QMap>
#include <QRegularExpression>

#include <algorithm>
#include <functional>
#include <ranges>
#include <utility>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

using scenario::KeyKind;

QString quotedInScript(const QByteArray& value)
{
    QString text = QString::fromUtf8(value);
    return text.contains(u'"') ? u"'%1'"_s.arg(text.replace(u'\'', u"''"_s)) : u"\"%1\""_s.arg(text);
}

// In a sentence, a letter after a brace would be taken for a role.
QString inSentence(const QByteArray& value)
{
    static const QRegularExpression role(uR"(\{(?=[A-Za-z]))"_s);
    return QString::fromUtf8(value).replace(role, u"{ "_s);
}

QString changeStatement(const crdt::Change& change, KeyKind kind)
{
    const QString name = quotedInScript(change.item.name);
    const QString number = QString::number(change.item.number.value_or(0));
    if (change.verb == crdt::Change::Verb::Remove)
        return u"remove "_s + name;
    if (kind != KeyKind::Map)
        return u"add "_s + (kind == KeyKind::Set ? name : number);
    return change.verb == crdt::Change::Verb::Increment
               ? u"add %1 to %2"_s.arg(number, name)
               : u"set %1 to %2"_s.arg(
                     name, quotedInScript(change.item.number ? number.toUtf8() : change.item.bytes));
}

class StoryWriter {
    Q_DECLARE_TR_FUNCTIONS(JournalStory)
public:
    StoryWriter(const QList<Journal::Entry>& entries, const ClusterFacts& facts)
        : m_entries(entries)
        , m_facts(facts)
    {}

    QString write(const QString& title)
    {
        chooseKeys();
        castNodes();
        for (const Journal::Entry& entry : m_entries) {
            m_places.append({.number = entry.number, .steps = m_steps.size(), .damage = m_damage});
            if (const auto* damage = std::get_if<Journal::Damage>(&entry.what))
                addDamage(*damage);
            else if (const auto& request = std::get<Request>(entry.what); keyOf(request) != nullptr)
                addRequest(request);
        }
        if (m_steps.isEmpty())
            return {};
        QString text = u"title %1\nabout %2\nnodes %3\n\n"_s.arg(
            title, tr("What happened in the window, played again on real nodes."),
            QString::number(std::max<qsizetype>(m_roles.size(), scenario::Script::fewestNodes)));
        for (const StoryKey& key : std::as_const(m_keys))
            text += u"key %1 %2\n"_s.arg(quotedInScript(key.name), scenario::kindWord(key.kind));
        text += opening().text();
        for (const QList<ScriptStep>& steps : std::as_const(m_steps)) {
            for (const ScriptStep& step : steps)
                text += step.text();
        }
        return m_hadTraffic ? text + closing().text() : text;
    }

private:
    using Request = Journal::Request;
    static constexpr qsizetype mostItems = 6;   // of an update, or of a key's first values
    static constexpr qsizetype mostDigits = 15; // of an amount in a script

    struct StoryKey : scenario::ScriptKey {
        Request first;
        qsizetype requests = 0;
    };
    // Where an entry begins.
    struct Place {
        qint64 number = 0;
        qsizetype steps = 0;
        Journal::Damage damage;
    };
    // What a client of the script has of a key.
    struct Held {
        QByteArray context;
        qsizetype place = 0; // of its last request
    };

    KeyKind kindOf(const Request& request) const
    {
        if (!request.merges)
            return isStrict(m_facts, request.key) ? KeyKind::Strict : KeyKind::Plain;
        return request.update.type == crdt::Type::Counter ? KeyKind::Counter
               : request.update.type == crdt::Type::Set   ? KeyKind::Set
                                                          : KeyKind::Map;
    }

    void chooseKeys()
    {
        for (const Journal::Entry& entry : m_entries) {
            const auto* request = std::get_if<Request>(&entry.what);
            if (request == nullptr)
                continue;
            auto key =
                std::ranges::find(m_keys, request->key, [](const StoryKey& each) { return each.first.key; });
            if (key == m_keys.end())
                key = m_keys.insert(m_keys.size(),
                                    StoryKey{{request->key.bytes(), kindOf(*request)}, *request});
            key->kind = request->kind == Request::Kind::Update ? kindOf(*request) : key->kind;
            ++key->requests;
        }
        std::ranges::stable_sort(m_keys, std::greater(), &StoryKey::requests);
        static const QRegularExpression plain(uR"(^[^\p{C}\p{Z},\x{FFFD}]+\z)"_s);
        constexpr qsizetype mostBytes = 64;
        scenario::KeyTable table;
        QList<StoryKey> chosen;
        for (StoryKey key : std::as_const(m_keys)) {
            if (key.name.size() > mostBytes || !QString::fromUtf8(key.name).contains(plain))
                key.name = "key-" + QByteArray::number(chosen.size() + 1);
            if (table.declare(key).isEmpty())
                chosen.append(key);
        }
        m_keys = chosen;
    }

    // Returns null if the story leaves the request out.
    const StoryKey* keyOf(const Request& request) const
    {
        const auto key =
            std::ranges::find(m_keys, request.key, [](const StoryKey& each) { return each.first.key; });
        if (key == m_keys.end() || (request.kind == Request::Kind::Put && key->mergesItself()) ||
            (request.kind == Request::Kind::Update &&
             (key->kind != kindOf(request) || request.update.changes.empty())))
            return nullptr;
        const auto isTooLong = [](const crdt::Change& change) {
            return QString::number(change.item.number.value_or(0)).size() > mostDigits;
        };
        return std::ranges::any_of(request.update.changes, isTooLong) ? nullptr : &*key;
    }

    void castNodes()
    {
        QStringList nodes;
        if (!m_keys.isEmpty())
            nodes = scenario::walkFrom(positionIn(m_facts, m_keys.first().first.key), m_facts.snapshot);
        for (const NodeRow& row : m_facts.nodes) {
            if (row.inRing && !nodes.contains(row.name))
                nodes.append(row.name);
        }
        for (const QString& node : nodes.mid(0, scenario::Script::mostNodes))
            m_roles.insert(node,
                           scenario::walkRoles().value(m_roles.size(), u"n%1"_s.arg(m_roles.size() + 1)));
    }

    // A temporary cluster has at least three nodes, and those that this cluster lacks must not stand in.
    QStringList killsOfSpares() const
    {
        QStringList kills;
        for (qsizetype spare = m_roles.size(); spare < scenario::Script::fewestNodes; ++spare)
            kills.append(u"kill "_s + nodeInStatement(scenario::walkRoles().at(spare)));
        return kills;
    }

    // Gives the keys their first values.
    ScriptStep opening()
    {
        ScriptStep step;
        const QStringList roles =
            scenario::walkRoles().first(std::min(m_roles.size(), scenario::walkRoles().size()));
        step.sentence = m_keys.isEmpty()
                            ? tr("The cluster has the nodes %1.").arg(listed(roles, tr("and")))
                            : tr("%1 lives on %2.")
                                  .arg(inSentence(m_keys.first().name), listed(roles.mid(0, 3), tr("and")));
        if (roles.size() > 3 && !m_keys.isEmpty())
            step.sentence += u' ' + tr("%1 can stand in.").arg(listed(roles.mid(3), tr("and")));
        if (m_hadFaults)
            step.statements = killsOfSpares();
        for (const StoryKey& key : std::as_const(m_keys)) {
            const QByteArrayList values = key.first.before;
            for (qsizetype at = 0; at < std::min(values.size(), key.kind == KeyKind::Plain ? mostItems : 1);
                 ++at) {
                for (const QString& statement : firstValue(key, values.at(at)))
                    step.statements.append(statement + on(key) + (at > 0 ? stranger() : QString()) +
                                           u" unchecked"_s);
            }
        }
        return step;
    }

    static QStringList firstValue(const StoryKey& key, const QByteArray& value)
    {
        if (!key.mergesItself())
            return {u"put %1 w=3"_s.arg(quotedInScript(value))};
        QStringList statements;
        for (const QByteArray& item : scenario::itemsOf(key.kind, value).mid(0, mostItems)) {
            if (!Journal::isPlain(item) || (key.kind == KeyKind::Counter && item.size() > mostDigits))
                continue;
            const qsizetype sign = key.kind == KeyKind::Map ? item.indexOf('=') : item.size();
            crdt::Item first{.name = item.left(sign), .bytes = item.mid(sign + 1)};
            if (key.kind == KeyKind::Counter)
                first.number = item.toLongLong();
            statements.append(changeStatement({.item = first}, key.kind));
        }
        return statements;
    }

    ScriptStep closing() const
    {
        return {tr("Everything runs again, and no acknowledged write is lost."),
                (m_damage.hasTraffic ? QStringList{u"load stop"_s} : QStringList()) +
                    QStringList{u"heal"_s, u"wait all nodes are up"_s, u"wait no write is lost"_s}};
    }

    // Leaves out what concerns only nodes without a role.
    QList<Fault> inRoles(const QList<Fault>& faults) const
    {
        QList<Fault> cast;
        for (Fault fault : faults) {
            fault.node = m_roles.value(fault.node);
            fault.peer = m_roles.value(fault.peer);
            for (QStringList& side : fault.sides) {
                std::ranges::transform(side, side.begin(),
                                       [this](const QString& node) { return m_roles.value(node); });
                side.removeAll(QString());
                side.sort();
            }
            fault.sides.removeAll(QStringList());
            // Equal sides keep one order, or the split would look like another one.
            std::ranges::sort(fault.sides, {},
                              [](const QStringList& side) { return std::pair(-side.size(), side.first()); });
            if (fault.kind == Fault::Kind::Split
                    ? fault.sides.size() > 1
                    : !fault.node.isEmpty() && (fault.kind != Fault::Kind::Link || !fault.peer.isEmpty()))
                cast.append(fault);
        }
        return cast;
    }

    void addDamage(const Journal::Damage& damage)
    {
        const Journal::Damage before = std::exchange(m_damage, {inRoles(damage.faults), damage.hasTraffic});
        m_hadTraffic = m_hadTraffic || damage.hasTraffic;
        m_hadFaults = m_hadFaults || !m_damage.faults.isEmpty();
        if (damage.hasTraffic && !before.hasTraffic)
            m_steps.append(QList<ScriptStep>{{tr("Traffic begins."), {u"load start"_s, u"sleep 1s"_s}}});
        if (!damage.hasTraffic && before.hasTraffic)
            m_steps.append(QList<ScriptStep>{{tr("The traffic ends."), {u"load stop"_s}}});
        ScriptStep step = faultStep(before.faults, m_damage.faults);
        if (step.statements.isEmpty())
            return;
        if (step.statements.first() == u"heal")
            step.statements += killsOfSpares();
        if (damage.hasTraffic)
            step.statements.append(u"sleep 2s"_s);
        m_steps.append(QList{step});
    }

    QString on(const StoryKey& key) const
    {
        return m_keys.size() > 1 ? u" on "_s + quotedInScript(key.name) : QString();
    }
    QString stranger() { return u" as other%1"_s.arg(++m_strangers); }

    // Under faults a request may end otherwise than it did, and the story goes on all the same.
    QString terms(const Request& request, const StoryKey& key, const Journal::Damage& damage) const
    {
        const QString via = m_roles.value(request.via);
        const bool runs = std::ranges::none_of(damage.faults, [&via](const Fault& fault) {
            return fault.node == via &&
                   (fault.kind == Fault::Kind::Killed || fault.kind == Fault::Kind::Paused);
        });
        QString text = on(key);
        if (!via.isEmpty() && runs)
            text += u" via "_s + nodeInStatement(via);
        if (request.quorum && !key.isStrict())
            text += (request.kind == Request::Kind::Read ? u" r=%1"_s : u" w=%1"_s)
                        .arg(std::min(request.quorum.value_or(0), 3));
        return request.hasFailed || !damage.faults.isEmpty() ? text + u" unchecked"_s : text;
    }

    // A step without a sentence ends with what the client was told.
    ScriptStep readStep(const Request& read, const StoryKey& key, const Journal::Damage& damage) const
    {
        return {{}, {u"get as "_s + read.client.toLower() + terms(read, key, damage)}};
    }

    // The window also hands a client contexts that it has not asked for. The script's client must read them.
    void addMissingRead(const Request& write, const StoryKey& key, qsizetype earliest)
    {
        const auto place = std::ranges::find_if(
            m_places.begin() + earliest, m_places.end() - 1,
            [&write](const Place& each) { return write.seenAt >= 0 && each.number >= write.seenAt; });
        Request read{.key = write.key, .client = write.client, .via = write.via};
        if (!place->damage.faults.isEmpty())
            read.quorum = 1;
        if (place->steps == m_steps.size())
            m_steps.append(QList{readStep(read, key, place->damage)});
        else
            m_steps[place->steps].prepend(readStep(read, key, place->damage));
    }

    void addRequest(const Request& request)
    {
        const StoryKey& key = *keyOf(request);
        Held& held = m_held[{request.client, key.name}];
        const bool isRead = request.kind == Request::Kind::Read;
        const bool lacksContext =
            !isRead && !key.mergesItself() && !request.context.isEmpty() &&
            (request.context != held.context || request.context == Journal::unknownContext);
        // A client of a script sends the context of its last request, and a read gives it all versions. So a
        // write that has spared some names the one that it has replaced, or else goes to a new client.
        const bool isPut = request.kind == Request::Kind::Put;
        const bool hasSpared = isPut && lacksContext && request.leftOthers &&
                               request.seenAt < std::max<qint64>(0, m_places.at(held.place).number);
        const QByteArrayList replaced = request.replaced.value_or(QByteArrayList());
        const bool isOver = hasSpared && replaced.size() == 1;
        const bool creates = isPut && key.isStrict() && request.context.isEmpty();
        const bool isBlind = isPut && !isOver && !creates &&
                             (hasSpared || (request.context.isEmpty() && !held.context.isEmpty()));
        if (lacksContext && !isBlind)
            addMissingRead(request, key, hasSpared ? m_places.size() - 1 : held.place);
        const QString rest = (isOver    ? u" over "_s + quotedInScript(replaced.first())
                              : creates ? u" if absent"_s
                                        : QString()) +
                             (isBlind ? stranger() : u" as "_s + request.client.toLower()) +
                             terms(request, key, m_damage);
        const QString who = isBlind ? tr("A client that has not read the key") : request.client;
        const QString name = inSentence(key.name);
        ScriptStep step = readStep(request, key, m_damage);
        if (request.kind == Request::Kind::Put) {
            const bool merges = replaced.size() > 1 && !request.leftOthers;
            step = {(merges ? tr("%1 has merged the versions of %3 into “%2”.")
                            : tr("%1 has written “%2” to %3."))
                        .arg(who, inSentence(request.value), name),
                    {u"put "_s + quotedInScript(request.value) + rest}};
        } else if (request.kind == Request::Kind::Delete) {
            step = {tr("%1 has deleted %2.").arg(who, name), {u"delete"_s + rest}};
        } else if (!isRead) {
            step = {tr("%1 has updated %2.").arg(who, name), {}};
            for (const crdt::Change& change : request.update.changes | std::views::take(mostItems))
                step.statements.append(changeStatement(change, key.kind) + rest);
        }
        if (rest.endsWith(u" unchecked"))
            step.sentence.clear();
        m_steps.append(QList{step});
        if (!isBlind && !request.hasFailed)
            held = {.context = request.answered, .place = m_places.size()};
    }

    const QList<Journal::Entry>& m_entries;
    const ClusterFacts& m_facts;
    QList<StoryKey> m_keys;         // the most used first
    QMap<QString, QString> m_roles; // by node
    QList<Place> m_places;
    QList<QList<ScriptStep>> m_steps;                  // each with the reads that were put before it
    QMap<std::pair<QString, QByteArray>, Held> m_held; // by client and key
    Journal::Damage m_damage;                          // in roles
    bool m_hadTraffic = false;
    bool m_hadFaults = false;
    int m_strangers = 0;
};

} // namespace

QString storyOfJournal(const QList<Journal::Entry>& entries, const ClusterFacts& facts, const QString& title)
{
    return StoryWriter(entries, facts).write(title);
}

} // namespace ringmaster
