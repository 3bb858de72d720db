// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/servers/servers_form.h"

#include "ui/flows/servers/job_dialog.h"
#include "ui/flows/servers/job_form.h"
#include "ui/flows/servers/ssh_banner_dialog.h"
#include "ui/flows/servers/ssh_question_dialog.h"
#include "ui/theme/style_sheet.h"

#include <QBoxLayout>
#include <QLabel>
#include <QPushButton>

namespace ringmaster {

using namespace Qt::StringLiterals;

ServersForm::ServersForm(const Theme& theme, QWidget* parent)
    : QFrame(parent)
    , m_theme(theme)
    , m_fields(new JobForm({.kind = JobKind::Create, .settings = {{u"index"_s, u""_s}}}, {}, this))
{
    setProperty("card", u"panel"_s);
    QLabel* words =
        makeParagraph(tr("They need only sshd: no root, no packages, no internet."), u"secondary"_s, this);
    QPushButton* check = makeButton(tr("Check the servers"), this, "checkServers");
    check->setProperty("kind", u"primary"_s);
    QPushButton* adopt = makeLink(tr("Take over a cluster…"), this, "takeOver");
    QPushButton* rebuild = makeLink(tr("Rebuild from a backup…"), this, "rebuildCluster");
    auto* buttons = new QHBoxLayout;
    buttons->addWidget(check);
    buttons->addStretch(1);
    buttons->addWidget(rebuild);
    buttons->addWidget(adopt);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(20, 14, 20, 16);
    layout->setSpacing(4);
    layout->addWidget(makeLabel(tr("On servers"), u"headline"_s, this));
    layout->addWidget(words);
    layout->addSpacing(4);
    layout->addWidget(m_fields);
    layout->addLayout(buttons);
    connect(check, &QPushButton::clicked, this, &ServersForm::create);
    connect(m_fields, &JobForm::returnPressed, this, &ServersForm::create);
    connect(adopt, &QPushButton::clicked, this, [this] { takeOver(); });
    connect(rebuild, &QPushButton::clicked, this,
            [this] { openJob({.kind = JobKind::Create, .rebuilds = true}); });
}

void ServersForm::create()
{
    if (const std::optional<JobRequest> request = m_fields->checkedRequest())
        openJob(*request);
}

void ServersForm::takeOver(JobRequest known)
{
    known.kind = JobKind::Adopt;
    openJob(known);
}

void ServersForm::openJob(const JobRequest& request)
{
    auto* dialog = new JobDialog({.request = request,
                                  .shell = [this](const JobRequest& typed) { return shellFor(typed); },
                                  .hasFields = request.kind == JobKind::Adopt || request.rebuilds},
                                 m_theme, this);
    connect(dialog, &JobDialog::succeeded, this, [this](const QString& folder, const JobRequest& done) {
        Q_EMIT ready(folder, done, std::exchange(m_shell, nullptr));
    });
    dialog->open();
}

// A shell asks nothing for a minute after a declined question, but a user who checks again wants to be asked.
std::shared_ptr<ServerShell> ServersForm::shellFor(const JobRequest& request)
{
    if (m_shell && m_sshConfig == request.sshConfig && !*m_hasDeclined)
        return m_shell;
    m_sshConfig = request.sshConfig;
    m_hasDeclined = std::make_shared<std::atomic_bool>(false);
    const auto ask = [hasDeclined = m_hasDeclined, inPrompt = askInDialogs()](const SshQuestion& question,
                                                                              const std::stop_token& stop) {
        std::optional<QString> answer = inPrompt(question, stop);
        if (!answer)
            *hasDeclined = true;
        return answer;
    };
    m_shell = makeSshShell({.configFile = m_sshConfig, .ask = ask, .tell = tellInDialog()});
    return m_shell;
}

} // namespace ringmaster
