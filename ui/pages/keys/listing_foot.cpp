// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/keys/listing_foot.h"

#include "ui/session/access/permissions.h"
#include "ui/session/words.h"
#include "ui/theme/elided_label.h"
#include "ui/theme/style_sheet.h"

#include <QHBoxLayout>
#include <QProgressBar>
#include <QPushButton>

namespace ringmaster {

ListingFoot::ListingFoot(QWidget* command, QWidget* parent)
    : QWidget(parent)
    , m_note(new ElidedLabel(QStringLiteral("secondary"), this))
    , m_progress(new QProgressBar(this))
    , m_chosen(makeLabel({}, QStringLiteral("strong"), this, "keysChosen"))
    , m_offerButton(newButton({}, "keysOffer", "link"))
    , m_all(newButton(tr("Select all"), "selectAllKeys", "link"))
    , m_delete(newButton(tr("Delete…"), "deleteKeys", "danger"))
{
    m_note->setObjectName(QStringLiteral("keysFoot"));
    m_progress->setAccessibleName(tr("Progress of the search"));
    m_progress->setTextVisible(false);
    m_progress->setFixedWidth(64);
    setFixedHeight(28);
    auto* layout = new QHBoxLayout(this);
    layout->setContentsMargins(4, 0, 0, 0);
    layout->setSpacing(8);
    layout->addWidget(m_progress);
    layout->addWidget(m_note, 1);
    for (QWidget* part : std::initializer_list<QWidget*>{m_chosen, m_delete, m_all, m_offerButton, command})
        layout->addWidget(part);
    connect(m_offerButton, &QPushButton::clicked, this, [this] { Q_EMIT offerTaken(m_offer); });
    connect(m_all, &QPushButton::clicked, this, &ListingFoot::selectAllAsked);
    connect(m_delete, &QPushButton::clicked, this, &ListingFoot::deleteAsked);
}

QPushButton* ListingFoot::newButton(const QString& text, const char* name, const char* kind)
{
    auto* button = new QPushButton(text, this);
    button->setObjectName(QString::fromLatin1(name));
    button->setProperty("kind", QString::fromLatin1(kind));
    return button;
}

void ListingFoot::setStatus(const ListingStatus& status)
{
    const QString role = status.isProblem ? QStringLiteral("warning") : QStringLiteral("secondary");
    if (m_note->property("role") != role)
        setLook(m_note, "role", role);
    if (m_note->whole() != status.note)
        m_note->setWhole(status.note, Qt::ElideRight);
    m_progress->setVisible(status.share.has_value());
    m_progress->setValue(static_cast<int>(status.share.value_or(0) * 100));
    m_offer = status.offer;
    m_offerButton->setText(QStringList{tr("Refresh"), tr("Stop"), tr("Go on")}.at(static_cast<int>(m_offer)));
    m_offerButton->setMinimumWidth(
        std::max(m_offerButton->minimumWidth(), m_offerButton->sizeHint().width()));
}

void ListingFoot::setChosen(int count, const QString& whyNotDelete)
{
    m_chosen->setText(tr("%1 selected").arg(grouped(count)));
    m_chosen->setVisible(count > 1);
    m_delete->setVisible(count > 1);
    m_all->setVisible(count <= 1);
    setAllowed(m_delete, whyNotDelete);
}

} // namespace ringmaster
