// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/live/failures_dialog.h"

#include "ui/session/words.h"
#include "ui/theme/dialog_buttons.h"
#include "ui/theme/style_sheet.h"
#include "ui/theme/text_table.h"

#include <QBoxLayout>
#include <QLabel>
#include <QPushButton>

#include <algorithm>

namespace ringmaster {
namespace {

QString failureFateWords(const FailedRequest& request)
{
    if (request.key.isEmpty())
        return FailuresDialog::tr("Not sent");
    if (request.value.isEmpty())
        return FailuresDialog::tr("No value returned");
    if (request.fate == WriteLedger::Fate::Unknown)
        return FailuresDialog::tr("May be stored");
    return request.fate == WriteLedger::Fate::Stored ? FailuresDialog::tr("Stored all the same")
                                                     : FailuresDialog::tr("Not stored");
}

} // namespace

FailuresDialog::FailuresDialog(const PageContext& context, const Traffic& traffic, QWidget* parent)
    : QDialog(parent)
    , m_traffic(traffic)
    , m_table(new TextTable(
          context.theme,
          {{tr("Time"), 80}, {tr("Request"), 120}, {tr("Through"), 80}, {tr("Why")}, {tr("Outcome"), 152}},
          this))
    , m_why(makeParagraph({}, QStringLiteral("body"), this))
    , m_steps(makeButton(tr("Show its steps"), this, "failureSteps"))
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Failed requests of the traffic, up to the latest %1").arg(Traffic::mostFailuresKept));
    resize(840, 440);
    m_table->setObjectName(QStringLiteral("failureTable"));
    m_table->setAccessibleName(windowTitle());
    m_table->setEmptyText(tr("No request of the traffic has failed."));
    m_why->setAlignment(Qt::AlignTop);
    m_why->setMinimumHeight(52);
    auto* buttons = new DialogButtons(this, tr("Close"));
    buttons->addMain(m_steps);
    auto* layout = new QVBoxLayout(this);
    layout->addWidget(m_table, 1);
    layout->addWidget(m_why);
    layout->addLayout(buttons);
    connect(m_steps, &QPushButton::clicked, this, [this, &context] {
        context.openPage(QStringLiteral("requests"), m_trace);
        accept();
    });
    connect(m_table, &TextTable::opened, m_steps, &QPushButton::click);
    connect(m_table, &TextTable::chosen, this, &FailuresDialog::showChosen);
    connect(&traffic, &Traffic::scored, this, &FailuresDialog::showRows);
    showRows();
}

void FailuresDialog::showRows()
{
    QList<TextRow> rows;
    for (const FailedRequest& request : m_traffic.failures()) {
        const QString name = visibleBytes(request.key.mid(m_traffic.prefix().size() - 1));
        const QString what = (request.value.isEmpty() ? tr("GET …%1") : tr("PUT …%1")).arg(name);
        rows.append({QByteArray::number(request.number),
                     {{request.at.toString(Qt::ISODate), FontRole::Secondary},
                      {request.key.isEmpty() ? QString() : what, FontRole::Mono},
                      {request.node},
                      {request.why},
                      {failureFateWords(request)}}});
    }
    m_table->setRows(rows);
    if (m_table->chosenId().isEmpty() && !rows.isEmpty())
        m_table->choose(rows.first().id);
    showChosen();
}

void FailuresDialog::showChosen()
{
    const QList<FailedRequest>& failures = m_traffic.failures();
    const auto chosen = std::ranges::find(failures, m_table->chosenId().toLongLong(), &FailedRequest::number);
    const bool isListed = chosen != failures.end();
    m_trace = isListed ? chosen->trace : QString();
    m_steps->setEnabled(!m_trace.isEmpty());
    m_why->setText(isListed ? (visibleBytes(chosen->key) + u'\n' + chosen->why).trimmed() : QString());
}

} // namespace ringmaster
