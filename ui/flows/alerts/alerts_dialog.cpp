// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/alerts/alerts_dialog.h"

#include "ui/flows/alerts/alert_texts.h"
#include "ui/session/access/permissions.h"
#include "ui/session/cluster_source.h"
#include "ui/session/words.h"
#include "ui/theme/dialog_buttons.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/command/command_link.h"
#include "ui/widgets/forms/form_grid.h"

#include <QComboBox>
#include <QGridLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr int alertsDialogWidth = 520;

QString urlTextOf(const std::optional<AlertChannel>& channel)
{
    return channel ? channel->url.toString(QUrl::FullyEncoded) : QString();
}

QLabel* makeAlertsParagraph(const QString& text, QWidget* parent)
{
    QLabel* label = makeParagraph(text, u"secondary"_s, parent);
    label->setFixedWidth(alertsDialogWidth);
    return label;
}

QPushButton* makeAlertsButton(const QString& text, const QString& name, QWidget* parent)
{
    auto* button = new QPushButton(text, parent);
    button->setObjectName(name);
    button->setAutoDefault(false);
    return button;
}

} // namespace

AlertsDialog::AlertsDialog(ClusterSource& source, const AlertStatus& status, QWidget* parent)
    : QDialog(parent)
    , m_source(source)
    , m_status(status)
    , m_alerts(source.client())
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Alerts"));
    QVBoxLayout* layout = dialogColumn(this, 12);
    layout->setSizeConstraint(QLayout::SetFixedSize);
    layout->addWidget(makeLabel(windowTitle(), u"headline"_s, this));
    layout->addWidget(makeAlertsParagraph(
        tr("The nodes send a message when a finding begins and when it ends, also while this machine is off. "
           "They call the heartbeat's URL every minute, so its service can tell you if all of them are "
           "lost."),
        this));
    layout->addLayout(makeFields());
    layout->addLayout(makeSilence());
    m_outcome = makeAlertsParagraph({}, this);
    m_outcome->setObjectName(u"alertsOutcome"_s);
    m_outcome->setAlignment(Qt::AlignTop);
    m_outcome->setMinimumHeight(2 * m_outcome->fontMetrics().lineSpacing());
    layout->addWidget(m_outcome);
    layout->addLayout(makeButtons());
    showTargets();
    say(AlertTexts::failureOf(status), u"warning"_s);
    for (QLineEdit* line : {m_webhook, m_name, m_heartbeat})
        connect(line, &QLineEdit::textChanged, this, &AlertsDialog::showActs);
    connect(m_format, &QComboBox::currentIndexChanged, this, &AlertsDialog::showActs);
    followRights(source, this, [this] { showActs(); });
    showActs();
}

QLayout* AlertsDialog::makeFields()
{
    auto* layout = new QGridLayout;
    FormGrid grid(layout, this);
    m_webhook = grid.addLine(tr("Webhook"), u"alertsWebhook"_s, false);
    m_format = new QComboBox(this);
    for (const auto& format : wordsOf<AlertFormat>)
        m_format->addItem(titleOf(format.value));
    grid.addField(tr("Format"), u"alertsFormat"_s, m_format);
    m_name = grid.addLine(tr("Name"), u"alertsName"_s, false);
    m_name->setMaxLength(maxAlertNameLength);
    m_name->setPlaceholderText(tr("What others see in place of the URL"));
    m_heartbeat = grid.addLine(tr("Heartbeat"), u"alertsHeartbeat"_s, false);
    for (QLineEdit* url : {m_webhook, m_heartbeat})
        url->setEchoMode(QLineEdit::PasswordEchoOnEdit);
    connect(m_webhook, &QLineEdit::textEdited, this, [this](const QString& text) {
        m_format->setCurrentIndex(static_cast<int>(alertFormatOf(QUrl(text.trimmed()))));
    });
    return layout;
}

QLayout* AlertsDialog::makeSilence()
{
    m_silenceWords = makeLabel({}, u"secondary"_s, this);
    m_silenceTime = new QComboBox(this);
    m_silenceTime->setAccessibleName(tr("How long to silence the alerts"));
    m_silenceTime->addItem(tr("1 hour"), 1);
    m_silenceTime->addItem(tr("4 hours"), 4);
    m_silenceTime->addItem(tr("1 day"), 24);
    m_silence = makeAlertsButton({}, u"silenceAlerts"_s, this);
    connect(m_silence, &QPushButton::clicked, this, &AlertsDialog::toggleSilence);
    auto* layout = new QHBoxLayout;
    layout->setSpacing(8);
    layout->addWidget(m_silenceWords, 1);
    layout->addWidget(m_silenceTime);
    layout->addWidget(m_silence);
    return layout;
}

QLayout* AlertsDialog::makeButtons()
{
    m_test = makeAlertsButton({}, u"testAlerts"_s, this);
    m_save = makeAlertsButton(tr("Save"), u"saveAlerts"_s, this);
    connect(m_test, &QPushButton::clicked, this, [this] { saveThen([this] { sendTest(); }); });
    connect(m_save, &QPushButton::clicked, this, [this] { saveThen([this] { accept(); }); });
    auto* buttons = new DialogButtons(this, tr("Close"));
    buttons->addAside(new CommandLink(
        m_source, [this] { return command(); }, this));
    buttons->addAct(m_test);
    buttons->addMain(m_save);
    return buttons;
}

void AlertsDialog::showTargets()
{
    const auto showUrl = [](QLineEdit* line, const std::optional<AlertChannel>& channel,
                            const QString& hint) {
        line->setText(urlTextOf(channel));
        line->setPlaceholderText(channel && channel->url.isEmpty() ? tr("Only an administrator sees the URL")
                                                                   : hint);
    };
    showUrl(m_webhook, m_status.webhook, tr("A URL of Slack, Mattermost or Alertmanager; empty: no alerts"));
    showUrl(m_heartbeat, m_status.heartbeat, tr("A URL of a service that expects calls; empty: none"));
    m_format->setCurrentIndex(static_cast<int>(m_status.format));
    m_name->setText(m_status.name);
}

void AlertsDialog::showActs()
{
    const QString notAdmin = whyNot(m_source, UserRole::Admin);
    const QString notOperator = whyNot(m_source, UserRole::Operator);
    const bool hasWebhook = !m_webhook->text().trimmed().isEmpty();
    const bool isChanged = typedChange().has_value();
    const bool hasUrl = isChanged ? hasWebhook || !m_heartbeat->text().trimmed().isEmpty()
                                  : m_status.webhook || m_status.heartbeat;
    setAllowed(m_webhook, notAdmin);
    setAllowed(m_heartbeat, notAdmin);
    setAllowed(m_format, notAdmin, hasWebhook);
    setAllowed(m_name, notAdmin, hasWebhook);
    setAllowed(m_save, notAdmin, isChanged && !m_isCalling);
    setAllowed(m_test, notOperator, hasUrl && !m_isCalling);
    m_test->setText(isChanged ? tr("Save and test") : tr("Send a test"));

    const bool isQuiet = m_status.quietUntil.isValid();
    const QString until = AlertTexts::timeOf(m_status.quietUntil, QDateTime::currentDateTime());
    m_silenceWords->setText(isQuiet ? tr("No alert begins until %1.").arg(until)
                                    : tr("For work by hand, let no alert begin for"));
    m_silence->setText(isQuiet ? tr("End the silence") : tr("Silence"));
    m_silenceTime->setVisible(!isQuiet);
    setAllowed(m_silenceTime, notOperator, m_status.webhook.has_value());
    setAllowed(m_silence, notOperator, (isQuiet || m_status.webhook) && !m_isCalling);
}

void AlertsDialog::say(const QString& text, const QString& role)
{
    setLook(m_outcome, "role", role);
    m_outcome->setText(visibleLines(text));
}

std::optional<AlertChange> AlertsDialog::typedChange() const
{
    AlertChange change;
    const QString webhook = m_webhook->text().trimmed();
    const auto format = static_cast<AlertFormat>(m_format->currentIndex());
    if (webhook != urlTextOf(m_status.webhook))
        change.webhook = webhook;
    if (!webhook.isEmpty() &&
        (change.webhook || format != m_status.format || m_name->text() != m_status.name)) {
        change.format = format;
        change.name = m_name->text();
    }
    if (m_heartbeat->text().trimmed() != urlTextOf(m_status.heartbeat))
        change.heartbeat = m_heartbeat->text().trimmed();
    return change.webhook || change.format || change.heartbeat ? std::optional(change) : std::nullopt;
}

// The URLs stay out of it: ringctl asks for them.
QStringList AlertsDialog::command() const
{
    const std::optional<AlertChange> change = typedChange();
    if (!change)
        return {u"alerts"_s, u"test"_s};
    if (m_webhook->text().trimmed().isEmpty() && m_heartbeat->text().trimmed().isEmpty())
        return {u"alerts"_s, u"off"_s};
    if (change->webhook || change->heartbeat)
        return {u"alerts"_s, u"set"_s};
    return {u"alerts"_s, u"set"_s,      u"--format"_s, textOf(change->format.value_or(m_status.format)),
            u"--name"_s, m_name->text()};
}

void AlertsDialog::saveThen(const std::function<void()>& next)
{
    const std::optional<AlertChange> change = typedChange();
    if (!change) {
        next();
        return;
    }
    beginCall(tr("Saving…"));
    m_alerts.change(*change, &m_calls, [this, next](const ClientResult<AlertStatus>& status) {
        if (!takeStatus(status))
            return;
        showTargets();
        next();
    });
}

void AlertsDialog::sendTest()
{
    beginCall(tr("Sending a test…"));
    m_alerts.test(&m_calls, [this](const ClientResult<AlertTestResult>& result) {
        m_isCalling = false;
        showActs();
        if (result)
            say(sentencesOf(*result).join(u'\n'), result->hasPassed() ? u"good"_s : u"bad"_s);
        else
            say(result.error().message, u"bad"_s);
    });
}

// Only the silence is taken from the answer, so what the user has typed is still compared with what was
// shown.
void AlertsDialog::toggleSilence()
{
    const std::chrono::hours time(m_status.quietUntil.isValid() ? 0 : m_silenceTime->currentData().toInt());
    beginCall({});
    m_alerts.silence(time, &m_calls, [this](const ClientResult<AlertStatus>& status) {
        takeStatus(status.transform([this](const AlertStatus& stored) {
            AlertStatus shown = m_status;
            shown.quietUntil = stored.quietUntil;
            return shown;
        }));
    });
}

void AlertsDialog::beginCall(const QString& doing)
{
    m_isCalling = true;
    say(doing, u"secondary"_s);
    showActs();
}

bool AlertsDialog::takeStatus(const ClientResult<AlertStatus>& status)
{
    m_isCalling = false;
    say(status ? QString() : status.error().message, u"bad"_s);
    if (status) {
        m_status = *status;
        Q_EMIT changed();
    }
    showActs();
    return status.has_value();
}

} // namespace ringmaster
