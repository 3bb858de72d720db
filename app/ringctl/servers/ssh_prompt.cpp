// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/servers/ssh_prompt.h"

#include "app/ringctl/access/password_prompt.h"
#include "nodecore/admin/servers/ssh/ssh_shell.h"

#include <QFile>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

std::optional<QString> askOnTerminal(const SshQuestion& question, const std::stop_token&)
{
    QString prompt = question.text.trimmed() + u' ';
    // A server may choose the words of its questions.
    std::ranges::replace_if(
        prompt, [](QChar c) { return c != u'\n' && c.category() == QChar::Other_Control; }, u' ');
    if (question.isRetry)
        prompt.prepend(u"That was refused.\n"_s);
    const Result<QString> answer =
        askPassword(prompt, {}, question.kind == SshQuestion::Kind::HostKey ? Echo::On : Echo::Off);
    return answer ? std::optional(*answer) : std::nullopt;
}

} // namespace

std::shared_ptr<ServerShell> terminalShell(const QString& sshConfig)
{
    const bool hasTerminal = QFile(u"/dev/tty"_s).open(QIODevice::ReadWrite | QIODevice::ExistingOnly);
    return makeSshShell({.configFile = sshConfig, .ask = hasTerminal ? askOnTerminal : SshAsker()});
}

} // namespace ringmaster::ctl
