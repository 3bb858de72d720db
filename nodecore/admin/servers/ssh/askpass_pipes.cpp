// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/ssh/askpass_pipes.h"

#include <QFile>

#include <array>
#include <fcntl.h>
#include <poll.h>
#include <sys/stat.h>
#include <unistd.h>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype longestAskpassAnswer = 1023;
constexpr qsizetype longestAskpassPrompt = 4096;

// Open in both directions, so that the script never waits in open(), and the pipe outlasts each script.
int makeAskpassPipe(const QString& path)
{
    const QByteArray name = QFile::encodeName(path);
    if (::mkfifo(name.constData(), S_IRUSR | S_IWUSR) != 0)
        return -1;
    return ::open(name.constData(), O_RDWR | O_NONBLOCK | O_CLOEXEC);
}

} // namespace

// A prompt is "WHO:HINT:PID:TEXT" and a zero byte. The script declines what ssh asks with the hint "confirm",
// such as whether to add a key to the agent; a login depends on none of that.
QString AskpassPipes::script()
{
    return uR"(#!/bin/sh
pipes=$RINGMASTER_ASKPASS_PIPES
[ -p "$pipes.questions" ] && [ "$SSH_ASKPASS_PROMPT" != confirm ] || exit 1
exec <"$pipes.answers"
printf '%s:%s:%s:%s\000' "$RINGMASTER_ASKING" "$SSH_ASKPASS_PROMPT" "$PPID" "$1" >"$pipes.questions"
[ "$SSH_ASKPASS_PROMPT" != none ] || exit 0
unset answer
IFS= read -r answer && printf '%s\n' "$answer"
)"_s;
}

AskpassPipes::AskpassPipes(QString path)
    : m_path(std::move(path))
    , m_questions(makeAskpassPipe(m_path + u".questions"_s))
    , m_answers(makeAskpassPipe(m_path + u".answers"_s))
{}

AskpassPipes::~AskpassPipes()
{
    QFile::remove(m_path + u".questions"_s);
    QFile::remove(m_path + u".answers"_s);
    for (const int pipe : {m_questions, m_answers}) {
        if (pipe >= 0)
            ::close(pipe);
    }
}

std::optional<SshPrompt> AskpassPipes::nextPrompt(std::chrono::milliseconds longest)
{
    pollfd polled{m_questions, POLLIN, 0};
    if (!m_unread.contains('\0') && ::poll(&polled, 1, static_cast<int>(longest.count())) > 0) {
        std::array<char, longestAskpassPrompt> bytes{};
        if (const ssize_t count = ::read(m_questions, bytes.data(), bytes.size()); count > 0)
            m_unread.append(bytes.data(), count);
    }
    const qsizetype end = m_unread.indexOf('\0');
    if (end < 0)
        return std::nullopt;
    const QString prompt = QString::fromUtf8(m_unread.left(qMin(end, longestAskpassPrompt)));
    m_unread.remove(0, end + 1);
    return SshPrompt{.text = prompt.section(u':', 3).trimmed(),
                     .process = prompt.section(u':', 2, 2).toLongLong(),
                     .isOfJumpHost = prompt.section(u':', 0, 0) == "jump"_L1,
                     .isNotice = prompt.section(u':', 1, 1) == "none"_L1};
}

void AskpassPipes::answer(const QString& text) const
{
    const QByteArray line = text.section(u'\n', 0, 0).toUtf8().left(longestAskpassAnswer) + '\n';
    // The pipe is empty, and takes this much at once. Otherwise the login would end at its deadline.
    [[maybe_unused]] const ssize_t written =
        ::write(m_answers, line.constData(), static_cast<size_t>(line.size()));
}

} // namespace ringmaster
