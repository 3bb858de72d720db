// SPDX-License-Identifier: GPL-3.0-or-later
// Printing: text for people, JSON for programs, bytes for pipes.
#pragma once

#include "app/ringctl/parts/exit_code.h"

#include <QJsonObject>
#include <QStringList>

#include <functional>

namespace ringmaster::ctl {

void print(const QString& line);        // to stdout, with a line feed
void printRaw(const QByteArray& bytes); // to stdout, unchanged
void note(const QString& line);         // to stderr, with a line feed
// From now on, note() prints what this function makes of each line. Null ends that. Call it only while no
// other thread runs; the function is called on every thread that notes.
void rewriteNotes(std::function<QString(const QString&)> rewrite);
// Replaces the content of the terminal; text that does not fit is cut.
void redraw(const QString& text);
void printJson(const QJsonObject& object);
void printJsonLine(const QJsonObject& object);
void printKey(const QByteArray& key, bool json); // as one line of a listing

// A key or value as one line that is safe on a terminal: control characters are escaped (\n, \t, \x1b); bytes
// that are not UTF-8 become base64 with a remark.
QString shown(const QByteArray& bytes);

// shown() for at most maxBytes bytes; for longer ones only their beginning, followed by "…".
QString preview(const QByteArray& bytes, qsizetype maxBytes);

QString bytesText(qint64 bytes); // "1.2 MB"

// Formats columns two blanks apart. rightAligned: indexes of columns to align right. Lines have no trailing
// blanks.
QString table(const QStringList& head, const QList<QStringList>& rows, const QList<int>& rightAligned = {});

// "1 key", "2 keys".
QString counted(qint64 count, const QString& noun);

// Prints an error, to stderr as text or to stdout as JSON, and returns the exit code for it.
ExitCode fail(const ClientError& error, bool json);
ExitCode fail(const Error& error, bool json);
ExitCode fail(ExitCode code, const QString& word, const QString& message, bool json);

// "n1 0.2 ms, n2 0.4 ms of 3, 2 needed".
QString quorumText(const ClientQuorum& quorum);
QJsonObject quorumJson(const ClientQuorum& quorum);
// Sets "content_type", unless the type is empty.
void setContentTypeField(QJsonObject& object, const QByteArray& type);
QJsonObject siblingJson(const ClientSibling& sibling);
QJsonObject keyJson(const Key& key, const ClientValue& value); // with its siblings and context

} // namespace ringmaster::ctl
