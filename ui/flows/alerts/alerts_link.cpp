// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/alerts/alerts_link.h"

#include "ui/flows/alerts/alert_texts.h"
#include "ui/flows/alerts/alerts_dialog.h"
#include "ui/session/session.h"
#include "ui/theme/elided_label.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"
#include "ui/theme/theme.h"

#include <QPushButton>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::seconds askForAlertsEvery{5};

} // namespace

AlertsLink::AlertsLink(Session& session, const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_session(session)
    , m_theme(theme)
    , m_words(new ElidedLabel(u"secondary"_s, this))
    , m_change(makeLink({}, this, "changeAlerts"))
    , m_alerts(session.source().client())
{
    m_words->setObjectName(u"alertsLine"_s);
    m_words->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    m_change->setAccessibleName(tr("Change the alerts"));
    QHBoxLayout* layout = bareRow(this, 4);
    layout->addWidget(m_words, 1);
    layout->addWidget(m_change);
    connect(m_change, &QPushButton::clicked, this, &AlertsLink::openDialog);
    connect(&m_poll, &QTimer::timeout, this, [this] {
        if (!m_isAsking)
            ask();
    });
    showStatus();
}

void AlertsLink::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    m_poll.start(askForAlertsEvery);
    ask();
}

void AlertsLink::hideEvent(QHideEvent* event)
{
    QWidget::hideEvent(event);
    m_poll.stop();
}

void AlertsLink::ask()
{
    m_isAsking = true;
    m_call = std::make_unique<QObject>();
    m_alerts.status(m_call.get(), [this](const ClientResult<AlertStatus>& status) {
        m_isAsking = false;
        m_status = status ? std::optional(*status) : std::nullopt;
        showStatus();
    });
}

void AlertsLink::showStatus()
{
    m_words->setVisible(m_status.has_value());
    m_change->setVisible(m_status.has_value());
    if (!m_status)
        return;
    setLook(m_words, "role", AlertTexts::failureOf(*m_status).isEmpty() ? u"secondary"_s : u"warning"_s);
    m_words->setWhole(AlertTexts::lineOf(*m_status, QDateTime::currentDateTime()), Qt::ElideRight);
    m_change->setText(m_status->webhook || m_status->heartbeat ? tr("Change…") : tr("Set up…"));
}

void AlertsLink::openDialog()
{
    if (!m_status)
        return;
    auto* dialog = new AlertsDialog(m_session.source(), *m_status, this);
    m_theme.applyTo(dialog);
    connect(dialog, &AlertsDialog::changed, this, &AlertsLink::ask);
    dialog->open();
}

} // namespace ringmaster
