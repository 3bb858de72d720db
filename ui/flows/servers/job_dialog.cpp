// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/servers/job_dialog.h"

#include "nodecore/admin/servers/cluster_record.h"
#include "nodecore/admin/servers/ssh/shell_words.h"
#include "ui/flows/servers/fitted_scroll.h"
#include "ui/flows/servers/job_form.h"
#include "ui/flows/servers/job_plan_view.h"
#include "ui/flows/servers/job_words.h"
#include "ui/flows/servers/long_text.h"
#include "ui/session/servers/job_keeper.h"
#include "ui/session/words.h"
#include "ui/theme/dialog_buttons.h"
#include "ui/theme/focus.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/command/command_link.h"

#include <QLabel>
#include <QLineEdit>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr int jobDialogWidth = 620; // of its content
constexpr int jobDialogTop = 48;
constexpr int mostWarningHeight = 140;

} // namespace

JobDialog::JobDialog(JobSetup setup, const Theme& theme, QWidget* parent)
    : QDialog(parent)
    , m_setup(std::move(setup))
    , m_plan(new JobPlanView(theme, this))
    , m_naming(new QWidget(this))
    , m_name(new QLineEdit(m_naming))
    , m_proceed(makeButton({}, this, "proceedJob"))
{
    setAttribute(Qt::WA_DeleteOnClose);
    setObjectName(u"jobDialog"_s);
    setWindowTitle(jobWordsOf(m_setup.request).heading);
    const JobFieldSet fields = m_setup.hasFields ? fieldsOf(m_setup.request) : JobFieldSet();
    if (!fields.main.isEmpty() || !fields.options.isEmpty()) {
        m_form = new JobForm(m_setup.request, m_setup.settings, this);
        connect(m_form, &JobForm::edited, this, &JobDialog::dropPlan);
    }
    buildLayout();
    orderTabsAsLaidOut(this);
    connect(m_name, &QLineEdit::textChanged, this, &JobDialog::showState);
    connect(m_proceed, &QPushButton::clicked, this, &JobDialog::proceed);
    connect(m_close, &QPushButton::clicked, this, [this] {
        if (m_hasStarted && m_run->isBusy())
            m_run->interrupt();
        else
            reject();
    });
    const bool asksNothing = m_setup.request.kind == JobKind::Configure &&
                             m_setup.request.settings.isEmpty() && m_setup.request.unset.isEmpty();
    if (m_form == nullptr || (m_form->request() && !asksNothing))
        makePlan();
    showState();
    // The dialog grows downwards with its plan, so it does not open in the middle.
    const QWidget* window = parent->window();
    move(window->mapToGlobal(QPoint((window->width() - sizeHint().width()) / 2, jobDialogTop)));
    if (!fields.main.isEmpty())
        m_form->focusFirstField();
    else
        m_close->setFocus();
}

JobDialog::~JobDialog() = default;

void JobDialog::buildLayout()
{
    QLabel* explanation = makeParagraph(jobWordsOf(m_setup.request).explanation, u"secondary"_s, this);
    explanation->setFixedWidth(jobDialogWidth);
    auto* warning = new LongText("jobWarning", mostWarningHeight, this);
    warning->setText(m_setup.warning, m_setup.losesData ? u"bad"_s : u"body"_s);
    m_name->setObjectName(u"clusterName"_s);
    m_name->setAccessibleName(tr("The cluster's name"));
    auto* naming = new QHBoxLayout(m_naming);
    naming->setContentsMargins(0, 4, 0, 0);
    naming->addWidget(
        makeLabel(tr("To continue, type %1:").arg(visibleText(m_setup.nameToType)), u"warning"_s, m_naming));
    naming->addWidget(m_name, 1);
    auto* content = new QWidget(this);
    QVBoxLayout* middle = bareColumn(content, 8);
    if (m_form != nullptr)
        middle->addWidget(m_form);
    middle->addWidget(m_plan);
    m_middle = new FittedScroll(content, jobDialogWidth, this);
    QVBoxLayout* layout = dialogColumn(this, 8);
    layout->setSizeConstraint(QLayout::SetFixedSize);
    layout->addWidget(makeLabel(windowTitle(), u"headline"_s, this));
    layout->addWidget(explanation);
    layout->addWidget(warning);
    layout->addWidget(m_middle);
    layout->addWidget(m_naming);
    layout->addSpacing(8);
    layout->addLayout(buildButtons());
}

QLayout* JobDialog::buildButtons()
{
    auto* buttons = new DialogButtons(this);
    m_close = buttons->cancelButton();
    m_close->setObjectName(u"closeJob"_s);
    m_close->disconnect(this); // it pauses a running job, and leaves the dialog open
    buttons->addAside(new CommandLink([this] { return command(); }, this));
    buttons->addMain(m_proceed);
    buttons->pressOnReturn(nullptr); // until showState() knows that the job is harmless
    return buttons;
}

QString JobDialog::command() const
{
    const auto request = m_form != nullptr ? m_form->request() : m_setup.request;
    return request ? shellCommand(QStringList{u"ringctl"_s} + jobArguments(*request, m_setup.folder))
                   : QString();
}

void JobDialog::proceed()
{
    if (!m_run || (!m_hasStarted && m_run->state() != JobRun::State::Planned))
        return makePlan();
    if (m_setup.keeper != nullptr) {
        m_run->disconnect(this);
        m_setup.keeper->start(std::move(m_run));
        return accept();
    }
    m_hasStarted = true;
    m_run->start();
    showState();
}

void JobDialog::makePlan()
{
    const std::optional<JobRequest> request = m_form != nullptr ? m_form->checkedRequest() : m_setup.request;
    if (!request)
        return;
    const QString folder = m_setup.folder.isEmpty() ? defaultRecordFolder(request->cluster) : m_setup.folder;
    m_run = std::make_unique<JobRun>(folder, *request, m_setup.shell ? m_setup.shell(*request) : nullptr);
    connect(m_run.get(), &JobRun::changed, this, &JobDialog::follow);
    m_run->makePlan();
    showState();
}

void JobDialog::dropPlan()
{
    m_run.reset();
    m_hasStarted = false;
    showState();
}

void JobDialog::follow()
{
    const bool wasWaiting = !m_proceed->isEnabled() && m_naming->isHidden();
    showState();
    if (!m_run->isBusy())
        m_middle->showEnd(); // the plan's warnings, or why it has failed
    if (m_run->state() == JobRun::State::Done) {
        m_run->disconnect(this);
        accept();
        Q_EMIT succeeded(defaultRecordFolder(m_run->request().cluster), m_run->request());
    } else if (wasWaiting && !m_naming->isHidden()) {
        m_name->setFocus();
    } else if (wasWaiting && m_proceed->isDefault() && m_proceed->isEnabled() && focusWidget() == m_close) {
        m_proceed->setFocus();
    }
}

void JobDialog::showState()
{
    const JobWords words = jobWordsOf(m_setup.request);
    const bool isBusy = m_run && m_run->isBusy();
    const bool isPlanned = m_run && m_run->state() == JobRun::State::Planned;
    // A cluster that is complete already is still opened.
    const bool isIdle = isPlanned && m_run->plan().steps.isEmpty() && m_setup.keeper != nullptr;
    const bool needsName = isPlanned && !isIdle && !m_setup.nameToType.isEmpty();
    const bool isHarmful = isPlanned && (words.isHarmful || m_setup.losesData);
    m_plan->showRun(m_run.get());
    m_naming->setVisible(needsName);
    if (m_form != nullptr)
        m_form->setEnabled(!m_hasStarted || !isBusy);
    m_close->setText(m_hasStarted && isBusy   ? tr("Pause")
                     : m_hasStarted || isIdle ? tr("Close")
                                              : tr("Cancel"));
    if (m_hasStarted && !isBusy)
        m_proceed->setText(tr("Continue"));
    else if (isPlanned || isBusy)
        m_proceed->setText(QString(words.act).replace(u'&', u"&&"_s));
    else
        m_proceed->setText(m_run ? tr("Check again") : tr("Check and plan"));
    m_proceed->setEnabled(!isBusy && !isIdle && (!needsName || m_name->text() == m_setup.nameToType));
    m_proceed->setDefault(!isHarmful);
    setLook(m_proceed, "tone", isHarmful ? u"bad"_s : QString());
}

} // namespace ringmaster
