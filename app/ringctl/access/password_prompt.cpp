// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/access/password_prompt.h"

#include <QFile>

#include <array>
#include <csignal>
#include <termios.h>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 maxTypedBytes = 4096; // the longest line of a Linux terminal

// Turns the echo off while it exists. Create one object at a time.
class HiddenInput {
public:
    HiddenInput(int terminal, Echo echo)
    {
        s_terminal = terminal;
        ::tcgetattr(terminal, &s_before);
        for (size_t i = 0; i < endingSignals.size(); ++i)
            m_handlers[i] = std::signal(endingSignals[i], restoreAndEnd);
        termios hidden = s_before;
        if (echo == Echo::Off)
            hidden.c_lflag = (hidden.c_lflag & ~tcflag_t{ECHO}) | ECHONL;
        ::tcsetattr(terminal, TCSAFLUSH, &hidden);
    }
    ~HiddenInput()
    {
        ::tcsetattr(s_terminal, TCSANOW, &s_before);
        for (size_t i = 0; i < endingSignals.size(); ++i)
            std::signal(endingSignals[i], m_handlers[i]);
    }
    Q_DISABLE_COPY_MOVE(HiddenInput)

private:
    static void restoreAndEnd(int number)
    {
        ::tcsetattr(s_terminal, TCSANOW, &s_before);
        std::signal(number, SIG_DFL);
        std::raise(number);
    }

    static constexpr std::array endingSignals{SIGINT, SIGTERM, SIGQUIT};
    static inline int s_terminal = -1;
    static inline termios s_before = {};
    std::array<void (*)(int), endingSignals.size()> m_handlers = {};
};

} // namespace

Result<QString> askPassword(const QString& prompt, const QString& otherwise, Echo echo)
{
    QFile terminal(u"/dev/tty"_s);
    if (!terminal.open(QIODevice::ReadWrite | QIODevice::Unbuffered | QIODevice::ExistingOnly))
        return failure(ErrorCode::Malformed, u"There is no terminal to ask for the password. "_s + otherwise);
    const HiddenInput hidden(terminal.handle(), echo);
    terminal.write(prompt.toUtf8());
    const QByteArray line = terminal.readLine(maxTypedBytes);
    if (!line.endsWith('\n'))
        return failure(ErrorCode::Malformed, u"No password was typed. "_s + otherwise);
    return QString::fromUtf8(line.chopped(1));
}

} // namespace ringmaster::ctl
