// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/forms/outcome_view.h"

#include "ui/session/words.h"
#include "ui/theme/details_link.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/forms/quorum_text.h"

#include <QLabel>

namespace ringmaster {

OutcomeView::OutcomeView(QWidget* rows, QWidget* parent)
    : QWidget(parent)
    , m_headline(makeLabel({}, QStringLiteral("good"), this, "outcome"))
    , m_time(makeLabel({}, QStringLiteral("secondary"), this, "outcomeTime"))
    , m_link(new DetailsLink(tr("Details of the result"), this))
    , m_reason(makeLabel({}, QStringLiteral("bad"), this))
    , m_details(makeLabel({}, QStringLiteral("secondary"), this))
    , m_rows(rows)
{
    QVBoxLayout* layout = bareColumn(this, 4);
    layout->setAlignment(Qt::AlignTop);
    for (QLabel* label : {m_headline, m_reason, m_details}) {
        label->setWordWrap(true);
        label->setTextInteractionFlags(Qt::TextSelectableByMouse);
        label->setMinimumWidth(1); // a long word must not widen the form
    }
    auto* first = new QHBoxLayout;
    first->setSpacing(8);
    first->addWidget(m_headline, 1);
    first->addWidget(m_time);
    first->addWidget(m_link);
    layout->addLayout(first);
    layout->addWidget(m_reason);
    layout->addWidget(m_details);
    layout->addWidget(m_rows);
    connect(m_link, &DetailsLink::toggled, this, &OutcomeView::fold);
    m_link->setObjectName(QStringLiteral("outcomeDetails"));
    clear();
}

namespace {

constexpr qsizetype mostKeyShown = 24; // the column is narrow, and a long word cannot be wrapped

QString ofKey(const QString& key, const QString& words)
{
    if (key.isEmpty())
        return words;
    const bool isLong = key.size() > mostKeyShown;
    const QString shown =
        isLong ? key.left(mostKeyShown / 2) + QChar(0x2026) + key.right(mostKeyShown / 2) : key;
    return OutcomeView::tr("%1 · %2").arg(visibleText(shown), words);
}

} // namespace

void OutcomeView::showDone(const QString& verb, QChar letter, const ClientValue& value, const QString& key)
{
    // The picture and the page Requests show the time that the node has measured.
    const QuorumText text = quorumText(letter, value.quorum, value.trace ? value.trace->ms : value.tookMs);
    const qsizetype siblings = std::max<qsizetype>(value.siblingCount, value.siblings.size());
    if (siblings > 1)
        say(QStringLiteral("warning"), ofKey(key, tr("%1 · Conflict: %2 siblings").arg(verb).arg(siblings)),
            QStringList{text.headline} + text.details);
    else
        say(QStringLiteral("good"),
            ofKey(key, tr("%1 · %2").arg(siblings == 0 ? tr("No value") : verb, text.headline)),
            text.details);
}

void OutcomeView::showFailed(const ClientError& error, const QString& key)
{
    say(QStringLiteral("bad"), ofKey(key, error.mayExist ? tr("Not confirmed") : tr("Failed")),
        error.quorum ? quorumDetails(*error.quorum) : QStringList());
    m_reason->setText(visibleText(error.message));
    fold();
}

void OutcomeView::showNote(const QString& text)
{
    say(QStringLiteral("secondary"), text, {});
}

void OutcomeView::clear()
{
    say(QStringLiteral("secondary"), {}, {});
}

void OutcomeView::markEarlier()
{
    if (m_at.isNull())
        return;
    setLook(m_headline, "role", QStringLiteral("secondary"));
    setLook(m_reason, "role", QStringLiteral("secondary"));
    m_time->setText(tr("earlier"));
    m_time->setToolTip(
        tr("Since this result of %1, a node or a link has failed or come back.").arg(m_at.toString()));
}

void OutcomeView::setRowsPinned(bool arePinned)
{
    if (std::exchange(m_areRowsPinned, arePinned) != arePinned)
        fold();
}

QString OutcomeView::headline() const
{
    return m_headline->text();
}

QString OutcomeView::reason() const
{
    return m_reason->text();
}

QString OutcomeView::details() const
{
    return m_details->text();
}

void OutcomeView::say(const QString& role, const QString& headline, const QStringList& details)
{
    setLook(m_headline, "role", role);
    m_headline->setText(headline);
    m_at = role == u"secondary" ? QTime() : QTime::currentTime();
    m_time->setText(m_at.toString());
    m_time->setToolTip({});
    setLook(m_reason, "role", role);
    m_reason->clear();
    setVisible(!headline.isEmpty());
    // Keep a number and its unit on the same line.
    m_details->setText(details.join(QLatin1Char('\n'))
                           .replace(QStringLiteral(" ms"), QChar(QChar::Nbsp) + QStringLiteral("ms")));
    fold();
}

void OutcomeView::fold()
{
    const bool hasRows = !m_at.isNull() && reason().isEmpty();
    m_link->setVisible(hasRows || !details().isEmpty());
    m_reason->setVisible(!reason().isEmpty());
    m_details->setVisible(m_link->isChecked() && !details().isEmpty());
    m_rows->setVisible(hasRows && (m_link->isChecked() || m_areRowsPinned));
}

} // namespace ringmaster
