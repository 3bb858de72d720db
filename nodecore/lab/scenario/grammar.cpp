// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/scenario/grammar.h"

#include "nodecore/engine/membership/table/member.h"

#include <QRegularExpression>

#include <algorithm>
#include <span>

namespace ringmaster::scenario {

using namespace Qt::StringLiterals;

namespace {

// Words in capitals stand for arguments; see Match::take().
struct Phrase {
    QStringView pattern;
    Verb verb;
    Subject subject;
};

constexpr Phrase actionPhrases[]{
    {u"put VALUE W-TERMS", Verb::Put, Subject::Request},
    {u"put newest W-TERMS", Verb::PutNewest, Subject::Request},
    {u"get R-TERMS", Verb::Get, Subject::Request},
    {u"delete W-TERMS", Verb::Delete, Subject::Request},
    {u"lock W-TERMS", Verb::Lock, Subject::Request},
    {u"unlock W-TERMS", Verb::Unlock, Subject::Request},
    {u"add AMOUNT W-TERMS", Verb::Add, Subject::Request},
    {u"add AMOUNT to VALUE W-TERMS", Verb::AddToField, Subject::Request},
    {u"add VALUES W-TERMS", Verb::AddMembers, Subject::Request},
    {u"remove VALUES W-TERMS", Verb::RemoveItems, Subject::Request},
    {u"set VALUE to VALUE W-TERMS", Verb::SetField, Subject::Request},
    {u"count R-TERMS", Verb::GetCounter, Subject::Request},
    {u"cut NODE NODE", Verb::Cut, Subject::Fault},
    {u"cut NODE -> NODE", Verb::CutOneWay, Subject::Fault},
    {u"delay NODE -> NODE DELAY", Verb::Delay, Subject::Fault},
    {u"lose NODE -> NODE PERCENT", Verb::Lose, Subject::Fault},
    {u"isolate any", Verb::IsolateAny, Subject::Fault},
    {u"isolate NODE", Verb::Isolate, Subject::Fault},
    {u"split NODES", Verb::Split, Subject::Fault},
    {u"heal", Verb::HealAll, Subject::None},
    {u"heal any", Verb::HealAny, Subject::Fault},
    {u"heal NODE", Verb::HealNode, Subject::Fault},
    {u"heal NODE NODE", Verb::HealLink, Subject::Fault},
    {u"heal NODE -> NODE", Verb::HealOneWay, Subject::Fault},
    {u"disk NODE full", Verb::DiskFull, Subject::Fault},
    {u"disk NODE slow DELAY", Verb::DiskSlow, Subject::Fault},
    {u"disk NODE ok", Verb::DiskOk, Subject::Fault},
    {u"clock NODE OFFSET", Verb::Clock, Subject::Fault},
    {u"kill NODE", Verb::Kill, Subject::Process},
    {u"restart NODE", Verb::Restart, Subject::Process},
    {u"pause NODE", Verb::Pause, Subject::Process},
    {u"resume NODE", Verb::Resume, Subject::Process},
    {u"join", Verb::Join, Subject::Process},
    {u"load start", Verb::LoadStart, Subject::Load},
    {u"load stop", Verb::LoadStop, Subject::Load},
    {u"sleep TIME", Verb::Sleep, Subject::None},
    {u"show versions ON", Verb::ShowVersions, Subject::Picture},
    {u"show hash ON", Verb::ShowHash, Subject::Picture},
    {u"show tokens ON", Verb::ShowTokens, Subject::Picture},
    {u"show nodes ON", Verb::ShowNodes, Subject::Picture},
    {u"show trees NODE NODE ON", Verb::ShowTrees, Subject::Picture},
    {u"show moves", Verb::ShowMoves, Subject::Picture},
    {u"show nothing", Verb::ShowNothing, Subject::Picture},
};

constexpr Phrase conditionPhrases[]{
    {u"NODE holds VALUES ON", Verb::Holds, Subject::Copy},
    {u"NODE holds no value ON", Verb::HoldsNoValue, Subject::Copy},
    {u"NODE holds a tombstone ON", Verb::HoldsTombstone, Subject::Copy},
    {u"NODE holds keys", Verb::HoldsKeys, Subject::None},
    {u"NODE counts AMOUNT ON", Verb::Counts, Subject::Copy},
    {u"NODE sees NODE down", Verb::SeesDown, Subject::None},
    {u"NODE sees NODE up", Verb::SeesUp, Subject::None},
    {u"all nodes are up", Verb::AllUp, Subject::None},
    {u"NODE keeps a hint for NODE", Verb::KeepsHint, Subject::None},
    {u"no hints are left", Verb::NoHints, Subject::None},
    {u"answer is VALUES", Verb::AnswerIs, Subject::Answer},
    {u"answer is absent", Verb::AnswerAbsent, Subject::Answer},
    {u"answer is refused", Verb::AnswerRefused, Subject::Answer},
    {u"answer is taken", Verb::AnswerTaken, Subject::Answer},
    {u"answer is outdated", Verb::AnswerTaken, Subject::Answer},
    {u"newest is VALUE", Verb::NewestIs, Subject::Answer},
    {u"NODE stood in for NODE", Verb::StoodIn, Subject::Answer},
    {u"no node stood in", Verb::NoStandIn, Subject::Answer},
    {u"NODE was repaired", Verb::Repaired, Subject::Answer},
    {u"COUNT more writes succeed", Verb::MoreWrites, Subject::Load},
    {u"no write failed", Verb::NoWriteFailed, Subject::Load},
    {u"no write is lost", Verb::NoWriteLost, Subject::Load},
};

constexpr double minuteMs = 60'000;
constexpr double hourMs = 60 * minuteMs;

constexpr qsizetype mostKeyBytes = 64;

constexpr std::pair<QStringView, KeyKind> kindWords[]{
    {u"plain", KeyKind::Plain},     {u"strict", KeyKind::Strict}, {u"lock", KeyKind::Lock},
    {u"counter", KeyKind::Counter}, {u"set", KeyKind::Set},       {u"map", KeyKind::Map}};

struct Token {
    QString text; // without quotes
    qsizetype column = 1;
    bool isQuoted = false;
    QString source = {};

    QString written() const { return source; }
};

// Between single quotes, two of them stand for one.
std::expected<QList<Token>, SyntaxError> tokensOf(const QString& line)
{
    static const QRegularExpression pattern(uR"re("([^"]*)"|'((?:[^']|'')*+)'|["']|#.*|[^\s"#]+)re"_s);
    QList<Token> tokens;
    for (const QRegularExpressionMatch& match : pattern.globalMatch(line)) {
        const qsizetype column = match.capturedStart() + 1;
        const QString source = match.captured();
        if (source == u'"' || source == u'\'')
            return std::unexpected(SyntaxError{column, u"this quote is not closed"_s});
        if (source.startsWith(u'#'))
            break;
        Token token{.text = source, .column = column, .isQuoted = true, .source = source};
        if (source.startsWith(u'"'))
            token.text = match.captured(1);
        else if (source.startsWith(u'\''))
            token.text = match.captured(2).replace(u"''"_s, u"'"_s);
        else
            token.isQuoted = false;
        tokens.append(token);
    }
    return tokens;
}

bool isKeyName(const Token& token)
{
    return !token.text.isEmpty() && token.text.toUtf8().size() <= mostKeyBytes;
}

QString keyNameWanted()
{
    return u"a key's name of at most %1 bytes"_s.arg(mostKeyBytes);
}

bool isRoleWord(const QString& word)
{
    const QString role = u"{%1}"_s.arg(word);
    return walkRoles().contains(role) || role == newRole();
}

// One attempt to read the tokens as a phrase. After a failure, position() and wanted() say where and why.
class Match {
public:
    Match(QList<Token> tokens, Statement::Mode mode)
        : m_tokens(std::move(tokens))
        , m_statement{.mode = mode}
    {}

    std::optional<Statement> as(const Phrase& phrase)
    {
        m_statement.verb = phrase.verb;
        m_statement.subject = phrase.subject;
        for (const QStringView part : phrase.pattern.split(u' ')) {
            if (!take(part))
                return std::nullopt;
        }
        if (m_statement.mode == Statement::Mode::Wait && takeWord(u"within") && !takeWithin())
            return std::nullopt;
        if (m_at < m_tokens.size()) {
            want(u"the end of the line"_s);
            return std::nullopt;
        }
        m_statement.text = m_words.join(u' ');
        return m_statement;
    }

    qsizetype position() const { return m_at; }
    const QStringList& wanted() const { return m_wanted; }

private:
    bool take(QStringView part)
    {
        if (part == u"NODE" || part == u"NODES")
            return takeSome(part.endsWith(u'S'), [this] { return takeNode(m_statement.nodes); });
        if (part == u"VALUE" || part == u"VALUES")
            return takeSome(part.endsWith(u'S'), [this] { return takeValue(); });
        if (part == u"DELAY")
            return takeTime(m_statement.number, 0, minuteMs, u"a time of at most 60s, such as 80ms"_s);
        if (part == u"TIME")
            return takeTime(m_statement.number, 0, hourMs, u"a time of at most 1h, such as 500ms"_s);
        if (part == u"OFFSET")
            return takeTime(m_statement.number, -24 * hourMs, 24 * hourMs, u"an offset from -24h to +24h"_s);
        if (part == u"PERCENT")
            return takeNumber(uR"((100|\d\d?(?:\.\d+)?)%)"_s, 0.01, u"a share from 0% to 100%"_s);
        if (part == u"COUNT")
            return takeNumber(uR"(([1-9]\d{0,5}))"_s, 1, u"a count"_s);
        if (part == u"AMOUNT")
            return takeNumber(uR"(([+-]?\d{1,15}))"_s, 1, u"a whole number"_s);
        if (part == u"ON")
            return !takeWord(u"on") || takeKey();
        if (part.endsWith(u"-TERMS"))
            return takeTerms(part.front().toLower());
        return takeWord(part);
    }

    template <class TakeOne>
    bool takeSome(bool mayRepeat, TakeOne takeOne)
    {
        const bool hasOne = takeOne();
        while (hasOne && mayRepeat && takeOne()) {
        }
        return hasOne;
    }

    // Empty at the end of the line, and for a token in quotes.
    QString bareWord() const { return m_tokens.value(m_at).isQuoted ? QString() : m_tokens.value(m_at).text; }
    QRegularExpressionMatch bareMatch(const QString& pattern) const
    {
        return QRegularExpression(QRegularExpression::anchoredPattern(pattern)).match(bareWord());
    }

    bool accept(const QString& word)
    {
        m_words.append(word);
        m_wanted.clear();
        ++m_at;
        return true;
    }
    bool want(const QString& what)
    {
        m_wanted.append(what);
        return false;
    }

    bool takeWord(QStringView word)
    {
        return bareWord() == word ? accept(bareWord()) : want(u"'%1'"_s.arg(word));
    }

    bool takeNode(QStringList& into)
    {
        const Token token = m_tokens.value(m_at);
        const bool isRole = isRoleWord(bareWord());
        const QString node = isRole ? u"{%1}"_s.arg(token.text) : token.text;
        if (!isValidNodeName(token.text) || bareWord() == u"any")
            return want(u"a node"_s);
        if (into.contains(node))
            return want(u"another node"_s);
        into.append(node);
        return accept(isRole ? node : token.written());
    }

    bool takeValue()
    {
        const Token token = m_tokens.value(m_at);
        const QRegularExpressionMatch hex = bareMatch(u"0x((?:[0-9a-fA-F]{2})+)"_s);
        if (!token.isQuoted && !hex.hasMatch())
            return want(u"a value in quotes"_s);
        m_statement.values.append(token.isQuoted ? token.text.toUtf8()
                                                 : QByteArray::fromHex(hex.captured(1).toLatin1()));
        return accept(token.written());
    }

    bool takeKey()
    {
        const Token token = m_tokens.value(m_at);
        m_statement.key = token.text.toUtf8();
        return isKeyName(token) ? accept(token.written()) : want(keyNameWanted());
    }

    bool takeNumber(const QString& pattern, double unit, const QString& what)
    {
        const QRegularExpressionMatch match = bareMatch(pattern);
        m_statement.number = match.captured(1).toDouble() * unit;
        return match.hasMatch() ? accept(bareWord()) : want(what);
    }

    bool takeTime(double& ms, double least, double most, const QString& what)
    {
        static const QMap<QString, double> units{
            {u"ms"_s, 1}, {u"s"_s, 1000}, {u"min"_s, minuteMs}, {u"h"_s, hourMs}};
        const QRegularExpressionMatch match = bareMatch(uR"(([+-]?\d{1,9}(?:\.\d{1,3})?)(ms|s|min|h))"_s);
        ms = match.captured(1).toDouble() * units.value(match.captured(2));
        return match.hasMatch() && ms >= least && ms <= most ? accept(bareWord()) : want(what);
    }

    bool takeWithin()
    {
        double ms = 0;
        const bool isTime = takeTime(ms, 0, hourMs, u"a time of at most 1h, such as 10s"_s);
        m_statement.within = std::chrono::milliseconds(qint64(ms));
        return isTime;
    }

    // Each term at most once, in any order.
    bool takeTerms(QChar quorumLetter)
    {
        RequestTerms& terms = m_statement.request;
        while (true) {
            if (terms.via.isEmpty() && takeWord(u"via")) {
                QStringList via;
                if (!takeNode(via))
                    return false;
                terms.via = via.first();
            } else if (terms.client.isEmpty() && takeWord(u"as")) {
                terms.client = bareWord();
                if (!(isValidNodeName(terms.client) ? accept(terms.client) : want(u"a client's name"_s)))
                    return false;
            } else if (m_statement.key.isEmpty() && takeWord(u"on")) {
                if (!takeKey())
                    return false;
            } else if (!terms.isStrict && takeWord(u"strict")) {
                terms.isStrict = true;
            } else if (!terms.isUnchecked && takeWord(u"unchecked")) {
                terms.isUnchecked = true;
            } else if (m_statement.verb == Verb::Put && !terms.ifAbsent && takeWord(u"if")) {
                terms.ifAbsent = true;
                if (!takeWord(u"absent"))
                    return false;
            } else if (m_statement.verb == Verb::Put && !terms.over && takeWord(u"over")) {
                if (!takeValue())
                    return false;
                terms.over = m_statement.values.takeLast();
            } else if (terms.quorum || !takeQuorum(quorumLetter)) {
                return true;
            }
        }
    }

    bool takeQuorum(QChar letter)
    {
        const QRegularExpressionMatch match = bareMatch(letter + uR"(=([1-9]\d?))"_s);
        if (!match.hasMatch())
            return want(u"a quorum such as %1=2"_s.arg(letter));
        m_statement.request.quorum = match.captured(1).toInt();
        return accept(bareWord());
    }

    const QList<Token> m_tokens;
    Statement m_statement;
    qsizetype m_at = 0;
    QStringList m_words;
    QStringList m_wanted; // what would have fitted at m_at
};

QString alternatives(QStringList wanted)
{
    wanted.removeDuplicates();
    const QString last = wanted.takeLast();
    return wanted.isEmpty() ? last : u"%1 or %2"_s.arg(wanted.join(u", "_s), last);
}

} // namespace

// The error is that of the phrases which matched furthest.
std::expected<Statement, SyntaxError> statementFrom(const QString& line)
{
    using Mode = Statement::Mode;
    auto tokens = tokensOf(line);
    if (!tokens)
        return std::unexpected(tokens.error());
    const QString first = tokens->value(0).written();
    const Mode mode = first == u"wait" ? Mode::Wait : first == u"expect" ? Mode::Expect : Mode::Act;
    if (mode != Mode::Act)
        tokens->removeFirst();
    qsizetype furthest = 0;
    QStringList wanted = mode == Mode::Act ? QStringList{u"'wait'"_s, u"'expect'"_s} : QStringList();
    using Phrases = std::span<const Phrase>;
    for (const Phrase& phrase : mode == Mode::Act ? Phrases(actionPhrases) : Phrases(conditionPhrases)) {
        Match match(*tokens, mode);
        if (const auto statement = match.as(phrase))
            return *statement;
        if (match.position() > furthest)
            wanted.clear();
        furthest = std::max(furthest, match.position());
        if (match.position() == furthest)
            wanted += match.wanted();
    }
    const bool isAtEnd = furthest == tokens->size();
    const QString found =
        isAtEnd ? u"the line ends"_s : u"found '%1'"_s.arg(tokens->at(furthest).written().left(40));
    return std::unexpected(SyntaxError{isAtEnd ? line.size() + 1 : tokens->at(furthest).column,
                                       u"expected %1, but %2"_s.arg(alternatives(wanted), found)});
}

std::expected<ScriptKey, SyntaxError> keyFrom(const QString& line)
{
    auto tokens = tokensOf(line);
    if (!tokens)
        return std::unexpected(tokens.error());
    const auto expected = [&](const QString& what) {
        return std::unexpected(
            SyntaxError{tokens->isEmpty() ? line.size() + 1 : tokens->first().column, u"expected "_s + what});
    };
    const auto takeWord = [&](QStringView word) {
        const bool isNext = tokens->value(0).written() == word;
        tokens->remove(0, isNext ? 1 : 0);
        return isNext;
    };
    if (!takeWord(u"key") || !isKeyName(tokens->value(0)))
        return expected(keyNameWanted());
    ScriptKey key{.name = tokens->takeFirst().text.toUtf8()};
    QStringList wanted;
    for (const auto& [word, kind] : kindWords) {
        wanted.append(u"'%1'"_s.arg(word));
        if (takeWord(word)) {
            key.kind = kind;
            wanted.clear();
            break;
        }
    }
    key.isAnywhere = takeWord(u"anywhere");
    if (tokens->isEmpty())
        return key;
    wanted = key.isAnywhere ? QStringList() : wanted + QStringList{u"'anywhere'"_s};
    return expected(alternatives(wanted + QStringList{u"the end of the line"_s}));
}

QString kindWord(KeyKind kind)
{
    return std::ranges::find(kindWords, kind, &std::pair<QStringView, KeyKind>::second)->first.toString();
}

QString nodeWord(const QString& name)
{
    return isRoleWord(name) || name == u"any" ? u"\"%1\""_s.arg(name) : name;
}

} // namespace ringmaster::scenario
