// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/scenario/parser.h"

#include "nodecore/base/typed_text.h"
#include "nodecore/lab/scenario/grammar.h"
#include "nodecore/lab/scenario/key_table.h"

#include <QFile>
#include <QFileInfo>
#include <QRegularExpression>

namespace ringmaster::scenario {

using namespace Qt::StringLiterals;

namespace {

// Nothing if the line is valid.
using Objection = std::optional<SyntaxError>;

// Scripts are shown on terminals, so they may not contain control or bidirectional characters.
Objection checkCharacters(const QString& line)
{
    static const QRegularExpression forbidden(
        uR"((?!\t)[\p{Cc}\x{FFFD}\x{202A}-\x{202E}\x{2066}-\x{2069}])"_s);
    if (line.size() > maxLineLength)
        return SyntaxError{maxLineLength + 1, u"a line may have at most %1 characters"_s.arg(maxLineLength)};
    if (const qsizetype at = line.indexOf(forbidden); at >= 0)
        return SyntaxError{at + 1, u"this is a control character, or not UTF-8"_s};
    return std::nullopt;
}

Objection checkRoles(const QString& line)
{
    static const QRegularExpression unknown(uR"(\{([F-Za-z]\}|([A-E]|new)(?![\w}:,="])))"_s);
    if (const qsizetype at = line.indexOf(unknown); at >= 0)
        return SyntaxError{at + 1, u"expected {A} to {E}, or {new}"_s};
    return std::nullopt;
}

class ScriptBuilder {
public:
    Objection addLine(const QString& line, int number)
    {
        const QString content = line.trimmed();
        if (const Objection objection = checkCharacters(line))
            return objection;
        if (content.isEmpty())
            m_hasSentenceEnded = true;
        if (content.isEmpty() || content.startsWith(u'#'))
            return std::nullopt;
        m_column = line.indexOf(content.front()) + 1;
        if (content.startsWith(u'>')) {
            const Objection objection = checkRoles(line);
            return objection ? objection : addSentence(content.mid(1).trimmed());
        }
        const QString word = content.simplified().section(u' ', 0, 0);
        if (word == u"title" || word == u"about")
            return addHeading(word == u"title" ? m_script.title : m_script.about, word, content);
        if (word == u"nodes")
            return setNodes(content);
        if (word == u"key")
            return addKey(line);
        auto statement = statementFrom(line);
        if (!statement)
            return statement.error();
        statement->line = number;
        return addStatement(*statement);
    }

    Script script() const
    {
        Script whole = m_script;
        whole.keys = m_keys.keys();
        return whole;
    }

private:
    SyntaxError here(const QString& message) const { return {m_column, message}; }

    Objection addHeading(QString& into, const QString& word, const QString& content)
    {
        if (!into.isEmpty() || !m_script.steps.isEmpty())
            return here(u"'%1' may stand once, before the first step"_s.arg(word));
        into = content.mid(word.size()).trimmed();
        return into.isEmpty() ? Objection(here(u"'%1' needs a text"_s.arg(word))) : std::nullopt;
    }

    Objection setNodes(const QString& content)
    {
        if (const Objection objection = addHeading(m_nodes, u"nodes"_s, content))
            return objection;
        m_script.leastNodes = m_nodes.section(u'#', 0, 0).toInt();
        if (m_script.leastNodes >= Script::fewestNodes && m_script.leastNodes <= Script::mostNodes)
            return std::nullopt;
        return here(
            u"'nodes' needs a number from %1 to %2"_s.arg(Script::fewestNodes).arg(Script::mostNodes));
    }

    Objection addKey(const QString& line)
    {
        const auto key = keyFrom(line);
        if (!key)
            return key.error();
        if (!m_script.steps.isEmpty())
            return here(u"'key' must stand before the first step"_s);
        const QString problem = m_keys.declare(*key);
        return problem.isEmpty() ? std::nullopt : Objection(here(problem));
    }

    Objection addSentence(const QString& text)
    {
        const bool hasEnded = std::exchange(m_hasSentenceEnded, false);
        if (m_script.steps.isEmpty() || !m_script.steps.last().statements.isEmpty() || hasEnded)
            m_script.steps.append(Step());
        if (m_script.steps.size() > maxStatements)
            return here(u"a script may have at most %1 steps"_s.arg(maxStatements));
        QString& sentence = m_script.steps.last().sentence;
        sentence = (sentence + u' ' + text).trimmed();
        if (sentence.size() > maxLineLength)
            return here(u"a step's sentence may have at most %1 characters"_s.arg(maxLineLength));
        return std::nullopt;
    }

    // Returns the statement that would have to come first; empty if none is missing.
    QString missingBefore(const Statement& statement) const
    {
        if (statement.subject == Subject::Answer && !m_script.has(Subject::Request))
            return u"a request"_s;
        if (statement.verb == Verb::Unlock && !m_script.has(Verb::Lock))
            return u"a 'lock'"_s;
        if ((statement.verb == Verb::GetCounter || statement.verb == Verb::Counts) &&
            !m_script.has(Verb::Add))
            return u"an 'add'"_s;
        if (statement.verb == Verb::PutNewest && !m_script.has(Verb::Get))
            return u"a 'get'"_s;
        if (statement.subject == Subject::Load && statement.verb != Verb::LoadStart &&
            !m_script.has(Verb::LoadStart))
            return u"'load start'"_s;
        if (statement.verb == Verb::ShowMoves && !m_script.has(Verb::Join))
            return u"'join'"_s;
        const bool namesNew = statement.nodes.contains(newRole()) || statement.request.via == newRole();
        return namesNew && !m_script.has(Verb::Join) ? u"'join'"_s : QString();
    }

    Objection addStatement(Statement statement)
    {
        if (++m_statements > maxStatements)
            return here(u"a script may have at most %1 statements"_s.arg(maxStatements));
        if (const QString missing = missingBefore(statement); !missing.isEmpty())
            return here(u"this needs %1 before it"_s.arg(missing));
        if (const QString problem = m_keys.resolve(statement); !problem.isEmpty())
            return here(problem);
        if (m_script.steps.isEmpty())
            m_script.steps.append(Step());
        QList<Statement>& statements = m_script.steps.last().statements;
        if (statement.verb == Verb::AnswerRefused || statement.verb == Verb::AnswerTaken) {
            if (statements.isEmpty() || statements.last().subject != Subject::Request)
                return here(u"this must follow its request directly"_s);
            statements.last().request.mayFail = true;
        }
        statements.append(statement);
        return std::nullopt;
    }

    Script m_script;
    QString m_nodes; // as the heading has it
    KeyTable m_keys;
    bool m_hasSentenceEnded = false; // by an empty line
    qsizetype m_statements = 0;
    qsizetype m_column = 1; // where the current line's content begins
};

} // namespace

Result<Script> parseScript(const QByteArray& text, const QString& name)
{
    if (text.size() > maxScriptBytes)
        return failure(ErrorCode::TooLarge, u"%1: a script may have at most %2 KiB."_s.arg(
                                                name, QString::number(maxScriptBytes / 1024)));
    ScriptBuilder builder;
    int number = 0;
    const auto malformed = [&](const SyntaxError& error) {
        return failure(ErrorCode::Malformed,
                       u"%1:%2:%3: %4."_s.arg(name, QString::number(number), QString::number(error.column),
                                              error.message));
    };
    for (const QString& line : typedLines(QString::fromUtf8(text))) {
        if (const Objection objection = builder.addLine(line, ++number))
            return malformed(*objection);
    }
    Script script = builder.script();
    if (script.statements().isEmpty())
        return malformed({1, u"expected a statement, but the script ends"_s});
    if (script.title.isEmpty())
        script.title = name;
    return script;
}

Result<Script> readScript(const QString& path)
{
    const QFileInfo info(path);
    QFile file(path);
    if (info.exists() && !info.isFile()) // reading a pipe could block for ever
        return failure(ErrorCode::Absent, u"%1 is not a regular file."_s.arg(path));
    const QByteArray text = file.open(QIODevice::ReadOnly) ? file.read(maxScriptBytes + 1) : QByteArray();
    if (file.error() != QFile::NoError)
        return failure(ErrorCode::Absent, u"%1 cannot be read: %2."_s.arg(path, file.errorString()));
    return parseScript(text, info.fileName());
}

} // namespace ringmaster::scenario
