// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bundle/program_mark.h"

#include "nodecore/io/os/child_process.h"

#include <QFile>
#include <QRegularExpression>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// Each program with this code also contains the bare prefix, which is no mark.
std::optional<ProgramMark> markInFile(const QString& name, const QString& path)
{
    static const QRegularExpression mark(uR"(^(\d[\w.+-]*) ([\w-]+)\x00)"_s);
    constexpr QByteArrayView prefix = "@(#)Ringmaster ";
    constexpr qsizetype longestMark = 100;
    QFile file(path);
    const uchar* mapped = file.open(QIODevice::ReadOnly) ? file.map(0, file.size()) : nullptr;
    QByteArrayView rest(mapped, mapped != nullptr ? file.size() : 0);
    if (!rest.contains(QByteArray("@(#)" + name.toLatin1() + '\0')))
        return std::nullopt;
    for (qsizetype at = rest.indexOf(prefix); at >= 0; at = rest.indexOf(prefix)) {
        rest = rest.sliced(at + prefix.size());
        const QString words = QString::fromLatin1(rest.first(std::min(rest.size(), longestMark)));
        if (const QRegularExpressionMatch match = mark.match(words); match.hasMatch())
            return ProgramMark{match.captured(1), match.captured(2)};
    }
    return std::nullopt;
}

} // namespace

Result<ProgramMark> markOfProgram(const QString& name, const QString& path, const std::stop_token& stop)
{
    if (std::optional<ProgramMark> mark = markInFile(name, path))
        return *mark;
    ChildCommand command{.program = path, .words = {path, u"--version"_s}};
    command.environment.remove(u"LD_PRELOAD"_s);
    const ChildOutcome outcome = runChild(command, std::chrono::seconds(30), stop);
    if (outcome.exitCode != 0)
        return failure(ErrorCode::Unavailable,
                       u"%1 names no version in its file, and does not run on this machine: %2"_s.arg(
                           path, outcome.errors.trimmed().left(400)));
    // "ringnode 0.2.0 (build 622b8899)"
    const QStringList words = outcome.output.simplified().remove(u')').split(u' ');
    if (words.size() < 2 || words.first() != name)
        return failure(ErrorCode::Malformed, u"%1 is not Ringmaster's %2."_s.arg(path, name));
    return ProgramMark{words.at(1), words.value(3, u"unknown"_s)};
}

} // namespace ringmaster
