// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/forms/outcome_view.h"

#include "ui/session/words.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/forms/quorum_text.h"

#include <QLabel>
#include <QVBoxLayout>

namespace ringmaster {

OutcomeView::OutcomeView(QWidget* parent)
    : QWidget(parent)
    , m_headline(makeLabel({}, QStringLiteral("good"), this))
    , m_time(makeLabel({}, QStringLiteral("secondary"), this))
    , m_details(makeLabel({}, QStringLiteral("secondary"), this))
{
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(2);
    layout->setAlignment(Qt::AlignTop);
    for (QLabel* label : {m_headline, m_details}) {
        label->setWordWrap(true);
        label->setTextInteractionFlags(Qt::TextSelectableByMouse);
        label->setMinimumWidth(1); // a long word must not widen the form
    }
    auto* first = new QHBoxLayout;
    first->setSpacing(8);
    first->addWidget(m_headline, 1);
    first->addWidget(m_time, 0, Qt::AlignTop);
    layout->addLayout(first);
    layout->addWidget(m_details);
    m_time->setObjectName(QStringLiteral("outcomeTime"));
    clear();
    m_headline->setObjectName(QStringLiteral("outcome"));
}

namespace {

constexpr qsizetype mostKeyShown = 24; // the column is narrow, and a long word cannot be wrapped

QString ofKey(const QString& key, const QString& words)
{
    const bool isLong = key.size() > mostKeyShown;
    const QString shown =
        isLong ? key.left(mostKeyShown / 2) + QChar(0x2026) + key.right(mostKeyShown / 2) : key;
    return OutcomeView::tr("%1 · %2").arg(visibleText(shown), words);
}

} // namespace

void OutcomeView::showDone(QChar letter, const ClientValue& value, const QString& key)
{
    const QuorumText text = quorumText(letter, value.quorum, value.tookMs);
    const qsizetype siblings = std::max<qsizetype>(value.siblingCount, value.siblings.size());
    if (siblings > 1) {
        QStringList details = text.details; // with no further line, which would push the rows out of sight
        details.prepend(details.isEmpty() ? text.headline
                                          : tr("%1: %2").arg(text.headline, details.takeFirst()));
        return say(QStringLiteral("warning"), ofKey(key, tr("Conflict: %1 siblings").arg(siblings)), details);
    }
    say(QStringLiteral("good"), ofKey(key, text.headline), text.details);
}

void OutcomeView::showFailed(const ClientError& error, const QString& key)
{
    say(QStringLiteral("bad"), ofKey(key, visibleText(error.message)),
        error.quorum ? quorumDetails(*error.quorum) : QStringList());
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
    m_time->setText(tr("earlier, %1").arg(m_at.toString()));
    m_time->setToolTip(tr("Since then, a node or a link has failed or come back."));
}

QString OutcomeView::headline() const
{
    return m_headline->text();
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
    m_details->setVisible(!details.isEmpty());
    setVisible(!headline.isEmpty());
    // Keep a number and its unit on the same line.
    m_details->setText(details.join(QLatin1Char('\n'))
                           .replace(QStringLiteral(" ms"), QChar(QChar::Nbsp) + QStringLiteral("ms")));
}

} // namespace ringmaster
