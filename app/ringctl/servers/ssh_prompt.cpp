// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/servers/ssh_prompt.h"

#include "app/ringctl/access/password_prompt.h"
#include "app/ringctl/parts/output.h"
#include "nodecore/admin/servers/ssh/ssh_shell.h"

#include <QFile>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

// A server chooses the words of its questions and of its banner.
QString withoutControls(QString text)
{
    const auto isControl = [](QChar c) {
        return c != u'\n' && (c.category() == QChar::Other_Control || c.category() == QChar::Other_Format);
    };
    std::ranges::replace_if(text, isControl, u' ');
    return text;
}

void tellOnTerminal(const SshNotice& notice)
{
    if (notice.kind == SshNotice::Kind::Waiting)
        return note(u"ringctl: "_s + notice.text);
    // The margin keeps a host's words apart from those of ringctl.
    note((notice.isOfJumpHost ? u"The jump host of %1 says:\n| %2"_s : u"%1 says:\n| %2"_s)
             .arg(notice.server, withoutControls(notice.text).replace(u'\n', u"\n| "_s)));
}

std::optional<QString> askOnTerminal(const SshQuestion& question, const std::stop_token&)
{
    QString prompt = withoutControls(question.text.trimmed()) + u' ';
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
    return makeSshShell({.configFile = sshConfig,
                         .ask = hasTerminal ? askOnTerminal : SshAsker(),
                         .tell = tellOnTerminal,
                         .jumpHostPause = std::chrono::hours(1)});
}

} // namespace ringmaster::ctl
