// SPDX-License-Identifier: GPL-3.0-or-later
// A parsed .ring script: steps, each with a sentence, actions and checks. Plain values;
// resources/manual/reference/scenario-language.md describes the format.
#pragma once

#include <QByteArrayList>
#include <QMap>
#include <QStringList>

#include <chrono>
#include <optional>

namespace ringmaster::scenario {

// What a statement does or checks. grammar.cpp has the words of each.
enum class Verb {
    // Requests.
    Put,
    PutNewest,
    Get,
    Delete,
    Lock,
    Unlock,
    Add,
    GetCounter,
    AddMembers,
    RemoveItems,
    SetField,
    AddToField,
    // What the slides show beside the ring.
    ShowVersions,
    ShowHash,
    ShowTokens,
    ShowNodes,
    ShowTrees,
    ShowMoves,
    ShowNothing,
    // Injected faults.
    Cut,
    CutOneWay,
    Delay,
    Lose,
    Isolate,
    IsolateAny,
    Split,
    HealAll,
    HealAny,
    HealNode,
    HealLink,
    HealOneWay,
    DiskFull,
    DiskSlow,
    DiskOk,
    Clock,
    // Processes.
    Kill,
    Restart,
    Pause,
    Resume,
    Join,
    // Others.
    LoadStart,
    LoadStop,
    Sleep,
    // Conditions.
    Holds,
    HoldsNoValue,
    HoldsTombstone,
    HoldsKeys,
    Counts,
    SeesDown,
    SeesUp,
    AllUp,
    KeepsHint,
    NoHints,
    AnswerIs,
    AnswerAbsent,
    AnswerRefused,
    AnswerTaken,
    NewestIs,
    StoodIn,
    NoStandIn,
    Repaired,
    MoreWrites,
    NoWriteFailed,
    NoWriteLost,
};

inline bool isRead(Verb verb)
{
    return verb == Verb::Get || verb == Verb::GetCounter;
}

// What a statement needs from the cluster, or from earlier statements.
enum class Subject { None, Request, Fault, Process, Load, Copy, Answer, Picture };

enum class KeyKind { Plain, Strict, Lock, Counter, Set, Map };

struct ScriptKey {
    QByteArray name;
    KeyKind kind = KeyKind::Plain;
    bool isAnywhere = false; // otherwise it has the primaries of the script's first key

    bool isStrict() const { return kind == KeyKind::Strict || kind == KeyKind::Lock; }
    bool mergesItself() const { return kind != KeyKind::Plain && !isStrict(); }
    friend bool operator==(const ScriptKey&, const ScriptKey&) = default;
};

struct RequestTerms {
    QString via = {};               // as in Statement::nodes; empty: the first node that runs
    QString client = {};            // whose context is sent and replaced
    std::optional<int> quorum = {}; // R or W
    bool isStrict = false;          // sloppy=false
    bool mayFail = false;           // the next statement expects a refusal
    bool ifAbsent = false;
    std::optional<QByteArray> over = {}; // sends only the context of this sibling of the client's last answer
    bool isUnchecked = false;            // the run goes on after any answer
};

struct Statement {
    enum class Mode { Act, Wait, Expect };

    Mode mode = Mode::Act;
    Verb verb = Verb::Sleep;
    Subject subject = Subject::None;
    QStringList nodes = {}; // names; roles are in braces, as "{A}"
    QByteArray key = {};    // the name of one of Script::keys; empty if the statement is about no key
    QByteArrayList values = {};
    double number = 0; // milliseconds, a share from 0 to 1, a count, or an amount
    RequestTerms request = {};
    std::chrono::milliseconds within = std::chrono::seconds(60); // for Wait
    int line = 0;                                                // from 1
    QString text = {}; // as written, without "wait" or "expect", and with roles in braces
};

struct Step {
    QString sentence;            // may be empty; roles are in braces
    QList<Statement> statements; // may be empty

    bool isQuestion() const { return sentence.endsWith(u'?'); }
};

struct Script {
    QString title;
    QString about;
    QList<ScriptKey> keys; // at least one; the first one gives the roles
    QList<Step> steps;     // at least one
    int leastNodes = 4;    // of a temporary cluster: by default three replicas and a fallback

    static constexpr int fewestNodes = 3;
    static constexpr int mostNodes = 12;

    QList<Statement> statements() const;
    bool has(Verb verb) const;
    bool has(Subject subject) const;
    // True if a statement is about a key, and not only about the cluster or the load.
    bool usesKeys() const;
    // True if the script injects faults or acts on processes, which other clients of the cluster notice.
    bool breaksCluster() const { return has(Subject::Fault) || has(Subject::Process); }
    // All names and roles that statements and sentences mention, sorted.
    QStringList nodes() const;
};

// The roles in the order of the key's walk around the ring: three replicas, then two fallbacks.
const QStringList& walkRoles();
// The role of the node that joined last.
QString newRole();

// The nodes that play the roles in one run.
class Cast {
public:
    void assign(const QString& role, const QString& node) { m_nodes.insert(role, node); }
    // Replaces each role in the text by its node, or by its bare letter while it has none.
    QString filled(QString text) const;

private:
    QMap<QString, QString> m_nodes;
};

// Returns the members of a set, "field=value" for each field of a map, or else the value itself.
QByteArrayList itemsOf(KeyKind kind, const QByteArray& value);

// Returns "red" in quotes, or "red" "blue" for several, sorted, as a script writes them.
QString quotedValues(QByteArrayList values);

} // namespace ringmaster::scenario
