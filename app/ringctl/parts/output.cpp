// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/parts/output.h"

#include "app/common/terminal.h"
#include "app/ringctl/parts/standard_output.h"
#include "nodecore/base/utf8.h"
#include "nodecore/client/client_json.h"

#include <QJsonDocument>
#include <QLocale>

#include <cstdio>
#include <unistd.h>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

std::function<QString(const QString&)> rewriteNote;

// Without the number of answers that were needed: the error's message says which of these count.
QString answersOfFailure(const ClientQuorum& quorum)
{
    QStringList answered;
    for (const ClientQuorum::Answer& answer : quorum.answered)
        answered.append(
            u"%1 (%2) %3 ms"_s.arg(answer.node, answer.role.text(), QString::number(answer.ms, 'f', 1)));
    const QString nodes = answered.isEmpty() ? u"no node"_s : answered.join(u", "_s);
    const bool isCoordinated = quorum.coordinator != NodeId().toString();
    return isCoordinated ? u"%1; coordinated by %2"_s.arg(nodes, quorum.coordinator) : nodes;
}

QString escaped(QChar c)
{
    switch (c.unicode()) {
    case '\n':
        return u"\\n"_s;
    case '\r':
        return u"\\r"_s;
    case '\t':
        return u"\\t"_s;
    default:
        break;
    }
    const uint code = c.unicode();
    return code < 0x100 ? u"\\x%1"_s.arg(code, 2, 16, QLatin1Char('0'))
                        : u"\\u%1"_s.arg(code, 4, 16, QLatin1Char('0'));
}

// Control characters move the cursor, and format characters change the direction of text: both can hide
// content.
bool isHarmless(QChar c)
{
    return c.category() != QChar::Other_Control && c.category() != QChar::Other_Format &&
           c.category() != QChar::Separator_Line && c.category() != QChar::Separator_Paragraph;
}

// Escapes all control characters except line feeds: messages may contain text from users, files and nodes.
QString harmless(const QString& lines)
{
    QString text;
    text.reserve(lines.size());
    for (const QChar c : lines)
        text += isHarmless(c) || c == u'\n' ? QString(c) : escaped(c);
    return text;
}

} // namespace

void print(const QString& line)
{
    writeOutput(harmless(line).toUtf8() + '\n');
}

void printRaw(const QByteArray& bytes)
{
    writeOutput(bytes);
}

void note(const QString& line)
{
    flushOutput();
    const QByteArray bytes = harmless(rewriteNote ? rewriteNote(line) : line).toUtf8() + '\n';
    std::fwrite(bytes.constData(), 1, static_cast<size_t>(bytes.size()), stderr);
}

void rewriteNotes(std::function<QString(const QString&)> rewrite)
{
    rewriteNote = std::move(rewrite);
}

void redraw(const QString& text)
{
    const auto [rows, columns] = cli::terminalSize(STDOUT_FILENO).value_or(cli::TerminalSize{24, 80});
    QByteArray screen = "\x1b[H"; // overwriting line by line avoids flicker
    int left = rows - 1;
    for (const QString& line : harmless(text).split(u'\n')) {
        for (qsizetype at = 0; left > 0 && (at == 0 || at < line.size()); at += columns, --left)
            screen += line.mid(at, columns).toUtf8() + "\x1b[K\n";
    }
    writeOutput(screen + "\x1b[J");
}

void printJson(const QJsonObject& object)
{
    writeOutput(QJsonDocument(object).toJson(QJsonDocument::Indented));
}

void printJsonLine(const QJsonObject& object)
{
    writeOutput(QJsonDocument(object).toJson(QJsonDocument::Compact) + '\n');
}

void printKey(const QByteArray& key, bool json)
{
    if (!json)
        return print(shown(key));
    QJsonObject object;
    setBytesField(object, u"key"_s, key);
    printJsonLine(object);
}

QString shown(const QByteArray& bytes)
{
    if (!bytes.isValidUtf8())
        return u"%1 (base64 of %2, not UTF-8)"_s.arg(QString::fromLatin1(bytes.toBase64()),
                                                     counted(bytes.size(), u"byte"_s));
    QString text;
    for (const QChar c : textFromUtf8(bytes))
        text += isHarmless(c) ? QString(c) : escaped(c);
    return text;
}

QString bytesText(qint64 bytes)
{
    return QLocale::c().formattedDataSize(bytes, 1, QLocale::DataSizeSIFormat);
}

QString preview(const QByteArray& bytes, qsizetype maxBytes)
{
    constexpr qsizetype mostCharacters = 200;
    constexpr qsizetype mostOfBinary = 60;
    if (bytes.size() <= maxBytes)
        return shown(bytes);
    if (!bytes.isValidUtf8())
        return u"%1… (base64 of the first %2 bytes, not UTF-8)"_s.arg(
            QString::fromLatin1(bytes.left(mostOfBinary).toBase64()), QString::number(mostOfBinary));
    QString begins = textFromUtf8(bytes).section(u'\n', 0, 0).left(mostCharacters);
    if (begins.endsWith(u'\r') || (!begins.isEmpty() && begins.back().isHighSurrogate()))
        begins.chop(1);
    return shown(begins.toUtf8()) + u'…';
}

QString table(const QStringList& head, const QList<QStringList>& rows, const QList<int>& rightAligned)
{
    QList<QStringList> all = rows;
    all.prepend(head);
    QList<qsizetype> widths(head.size(), 0);
    for (const QStringList& row : all) {
        for (int i = 0; i < head.size(); ++i)
            widths[i] = qMax(widths.at(i), row.value(i).size());
    }
    QStringList lines;
    for (const QStringList& row : all) {
        QString line;
        for (int i = 0; i < head.size(); ++i) {
            const QString cell = row.value(i);
            line += rightAligned.contains(i) ? cell.rightJustified(widths.at(i))
                                             : cell.leftJustified(widths.at(i));
            line += u"  "_s;
        }
        while (line.endsWith(u' '))
            line.chop(1);
        lines.append(line);
    }
    return lines.join(u'\n');
}

QString counted(qint64 count, const QString& noun)
{
    return u"%1 %2%3"_s.arg(count).arg(noun, count == 1 ? QString() : u"s"_s);
}

ExitCode fail(ExitCode code, const QString& word, const QString& message, bool json)
{
    if (json)
        printJson({{u"error"_s, word}, {u"message"_s, message}});
    else
        note(u"ringctl: "_s + message);
    return code;
}

ExitCode fail(const Error& error, bool json)
{
    return fail(exitCodeFor(error), u"failed"_s, error.message, json);
}

ExitCode fail(const ClientError& fromNode, bool json)
{
    const ClientError error = inOptions(fromNode);
    const ExitCode code = exitCodeFor(error);
    if (json) {
        QJsonObject object = error.body;
        object.insert(u"error"_s, error.word.text());
        object.insert(u"message"_s, error.message);
        if (error.mayExist)
            object.insert(u"may_exist"_s, true);
        printJson(object);
        return code;
    }
    note(u"ringctl: "_s + error.message);
    if (error.quorum) {
        note(u"  answered: "_s + answersOfFailure(*error.quorum));
        for (const ClientQuorum::Missing& missing : error.quorum->missing)
            note(u"  missing:  %1 (%2): %3"_s.arg(missing.node, missing.role.text(), missing.reason));
    }
    if (error.mayExist)
        note(u"  The write may still exist on some replica."_s);
    if (const QString advice = adviceFor(error); !advice.isEmpty())
        note(u"  "_s + advice);
    return code;
}

QString quorumText(const ClientQuorum& quorum)
{
    QStringList answered;
    for (const ClientQuorum::Answer& answer : quorum.answered)
        answered.append(u"%1 %2 ms"_s.arg(answer.node, QString::number(answer.ms, 'f', 1)));
    const QString needed = quorum.needed > quorum.n ? QString::number(quorum.needed)
                                                    : u"%1 of N=%2"_s.arg(quorum.needed).arg(quorum.n);
    return u"%1; %2 needed, coordinated by %3"_s
        .arg(answered.isEmpty() ? u"no node"_s : answered.join(u", "_s), needed)
        .arg(quorum.coordinator);
}

QJsonObject quorumJson(const ClientQuorum& quorum)
{
    QJsonArray answered;
    for (const ClientQuorum::Answer& answer : quorum.answered)
        answered.append(
            QJsonObject{{u"node"_s, answer.node}, {u"role"_s, answer.role.text()}, {u"ms"_s, answer.ms}});
    QJsonArray missing;
    for (const ClientQuorum::Missing& one : quorum.missing)
        missing.append(
            QJsonObject{{u"node"_s, one.node}, {u"role"_s, one.role.text()}, {u"reason"_s, one.reason}});
    return {{u"n"_s, quorum.n},
            {u"needed"_s, quorum.needed},
            {u"coordinator"_s, quorum.coordinator},
            {u"answered"_s, answered},
            {u"missing"_s, missing}};
}

void setContentTypeField(QJsonObject& object, const QByteArray& type)
{
    if (!type.isEmpty())
        object.insert(u"content_type"_s, QString::fromLatin1(type));
}

QJsonObject siblingJson(const ClientSibling& sibling)
{
    QJsonObject object{{u"dot"_s, sibling.dot}, {u"written_ms"_s, sibling.writtenMs}};
    if (sibling.deleted)
        object.insert(u"deleted"_s, true);
    else
        setBytesField(object, u"value"_s, sibling.value);
    if (sibling.overwritten)
        object.insert(u"overwritten"_s, true);
    setContentTypeField(object, sibling.contentType);
    if (sibling.ttl.count() > 0)
        object.insert(u"ttl_s"_s, static_cast<qint64>(sibling.ttl.count()));
    QJsonObject clock;
    for (const auto& [actor, counter] : sibling.clock)
        clock.insert(actor, static_cast<qint64>(counter));
    object.insert(u"clock"_s, clock);
    return object;
}

QJsonObject keyJson(const Key& key, const ClientValue& value)
{
    QJsonObject object;
    setBytesField(object, u"key"_s, key.bytes());
    QJsonArray siblings;
    for (const ClientSibling& sibling : value.siblings)
        siblings.append(siblingJson(sibling));
    object.insert(u"siblings"_s, siblings);
    object.insert(u"sibling_count"_s, value.siblingCount);
    if (value.version)
        object.insert(u"version"_s, static_cast<qint64>(*value.version));
    if (value.siblingsLeft > 0)
        object.insert(u"siblings_left"_s, value.siblingsLeft);
    object.insert(u"context"_s, QString::fromLatin1(value.context));
    return object;
}

} // namespace ringmaster::ctl
