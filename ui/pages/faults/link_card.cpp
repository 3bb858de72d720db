// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/faults/link_card.h"

#include "ui/theme/focus.h"
#include "ui/theme/style_sheet.h"

#include <QButtonGroup>
#include <QHBoxLayout>
#include <QIntValidator>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

namespace ringmaster {

namespace {

constexpr int mostDelayMs = 60'000;

} // namespace

QString linkStory(const ChosenLink& link)
{
    if (link.there.isCut && link.back.isCut)
        return LinkCard::tr("Cut both ways. Neither node hears the other.");
    if (link.there.isCut)
        return LinkCard::tr("Cut one way. %2 hears nothing from %1; %1 still hears %2.")
            .arg(link.from, link.to);
    if (link.there.isNone())
        return link.back.isNone()
                   ? LinkCard::tr("This link is healthy.")
                   : LinkCard::tr("Only the way back, from %1 to %2, has a fault.").arg(link.to, link.from);
    return LinkCard::tr("Messages from %1 to %2 are late or lost.").arg(link.from, link.to);
}

LinkCard::LinkCard(QWidget* parent)
    : QFrame(parent)
    , m_ends(makeLabel({}, QStringLiteral("strong"), this, "linkEnds"))
    , m_story(makeParagraph({}, QStringLiteral("secondary"), this, "linkStory"))
    , m_error(makeParagraph({}, QStringLiteral("secondary"), this))
    , m_cut(new QButtonGroup(this))
    , m_delay(makeNumber(QStringLiteral("linkDelay"), tr("Delay in milliseconds"), mostDelayMs))
    , m_loss(makeNumber(QStringLiteral("linkLoss"), tr("Lost messages in percent"), 100))
    , m_heal(makeButton(tr("Heal link"), this, "healLink"))
{
    setProperty("card", QStringLiteral("panel"));
    m_heal->setProperty("kind", QStringLiteral("small"));
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(12, 8, 12, 8);
    layout->setSpacing(6);
    layout->addWidget(m_ends);
    layout->addWidget(m_story);
    layout->addWidget(m_error);
    layout->addLayout(buildCuts());
    layout->addLayout(buildNumbers());
    connect(m_heal, &QPushButton::clicked, this, [this] { askFor({}, {}); });
    forwardFocus(this, m_cut->button(OneWay));
    show(true);
}

QLayout* LinkCard::buildCuts()
{
    auto* cuts = new QHBoxLayout;
    cuts->setSpacing(6);
    cuts->addWidget(makeLabel(tr("Cut"), QStringLiteral("secondary"), this));
    const QStringList names{tr("Off"), tr("One way"), tr("Both ways")};
    for (int cut = 0; cut < names.size(); ++cut) {
        auto* button = new QPushButton(names.at(cut), this);
        button->setObjectName(QStringLiteral("cut%1").arg(cut));
        button->setCheckable(true);
        button->setProperty("kind", QStringLiteral("choice"));
        m_cut->addButton(button, cut);
        cuts->addWidget(button);
    }
    cuts->addStretch(1);
    cuts->addWidget(m_heal);
    connect(m_cut, &QButtonGroup::idClicked, this, [this](int cut) {
        LinkTrouble there = m_link.there;
        LinkTrouble back = m_link.back;
        there.isCut = cut != NotCut;
        back.isCut = cut == BothWays;
        askFor(there, back);
    });
    return cuts;
}

QLayout* LinkCard::buildNumbers()
{
    auto* numbers = new QHBoxLayout;
    numbers->setSpacing(6);
    numbers->addWidget(makeLabel(tr("Delay, ms"), QStringLiteral("secondary"), this));
    numbers->addWidget(m_delay);
    numbers->addSpacing(8);
    numbers->addWidget(makeLabel(tr("Lose, %"), QStringLiteral("secondary"), this));
    numbers->addWidget(m_loss);
    numbers->addStretch(1);
    return numbers;
}

QLineEdit* LinkCard::makeNumber(const QString& name, const QString& label, int most)
{
    auto* field = new QLineEdit(this);
    field->setObjectName(name);
    field->setAccessibleName(label);
    field->setToolTip(plainToolTip(tr("%1, 0 to %2. Return applies it.").arg(label).arg(most)));
    field->setValidator(new QIntValidator(0, most, field));
    field->setFixedWidth(64);
    connect(field, &QLineEdit::returnPressed, this, &LinkCard::askForNumbers);
    return field;
}

void LinkCard::setLink(const ChosenLink& link)
{
    if (link == m_link)
        return;
    const bool isOther = link.from != m_link.from || link.to != m_link.to;
    m_link = link;
    show(isOther);
}

void LinkCard::show(bool isOtherLink)
{
    const bool isChosen = !m_link.from.isEmpty();
    m_ends->setText(isChosen ? tr("%1 → %2").arg(m_link.from, m_link.to) : tr("No link is selected"));
    m_story->setText(isChosen ? linkStory(m_link)
                              : tr("Select a cell above to cut, delay or lose messages."));
    m_error->setText(m_link.error);
    m_error->setVisible(!m_link.error.isEmpty());
    m_cut->button(!m_link.there.isCut ? NotCut : m_link.back.isCut ? BothWays : OneWay)->setChecked(true);
    for (QAbstractButton* button : m_cut->buttons())
        button->setEnabled(isChosen);
    for (QLineEdit* field : {m_delay, m_loss}) {
        field->setEnabled(isChosen);
        if (field->isModified() && !isOtherLink)
            continue;
        field->setText(
            QString::number(field == m_delay ? m_link.there.delayMs : qRound(100 * m_link.there.loss)));
    }
    m_heal->setEnabled(isChosen && !(m_link.there.isNone() && m_link.back.isNone()));
}

void LinkCard::askFor(LinkTrouble there, LinkTrouble back)
{
    ChosenLink wanted = m_link;
    wanted.there = there;
    wanted.back = back;
    show(false); // the buttons follow the cluster, not the click
    Q_EMIT changeAsked(wanted);
}

void LinkCard::askForNumbers()
{
    LinkTrouble there = m_link.there;
    // An unchanged loss may be a fraction of a percent, which the field does not show.
    if (m_delay->isModified())
        there.delayMs = m_delay->text().toInt();
    if (m_loss->isModified())
        there.loss = m_loss->text().toInt() / 100.0;
    m_delay->setModified(false);
    m_loss->setModified(false);
    askFor(there, m_link.back);
}

} // namespace ringmaster
