// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/live/client_buttons.h"

#include "ui/widgets/forms/through_button.h"

#include <QPushButton>

#include <utility>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

QPushButton* pictureButton(const QString& text, const QString& name, const QString& kind, QWidget* view)
{
    auto* button = new QPushButton(text, view);
    button->setObjectName(name);
    button->setProperty("kind", kind);
    button->setFocusPolicy(Qt::TabFocus);
    button->setCursor(Qt::ArrowCursor);
    button->hide();
    return button;
}

// box: null hides the button.
void showIn(QPushButton* button, const QRect& box)
{
    if (box.isNull() && button->hasFocus())
        button->parentWidget()->setFocus(Qt::OtherFocusReason);
    button->setVisible(!box.isNull());
    button->setGeometry(box);
}

} // namespace

ClientButtons::ClientButtons(SceneView& view, const PageContext& context)
    : QObject(&view)
    , m_view(view)
    , m_context(context)
    , m_add(pictureButton(tr("+ Second client"), u"addSecondClient"_s, u"link"_s, &view))
{
    m_add->setAccessibleName(tr("Add a second client"));
    m_add->setToolTip(tr("Let both read a key, and then let both write it"));
    connect(m_add, &QPushButton::clicked, this, [this] { m_context.session.clients().actAs(1); });
    connect(&view, &SceneView::arranged, this, &ClientButtons::arrange);
    connect(&view.player(), &ScenePlayer::moved, this, [this] {
        if (std::exchange(m_wasLive, m_view.player().isLive()) != m_wasLive)
            arrange();
    });
}

void ClientButtons::addButtonsOf(UserPort& client)
{
    const qsizetype index = m_buttons.size();
    const Buttons buttons{.through = new ThroughButton(m_context.theme, &m_view),
                          .read = pictureButton(tr("Read"), u"readAs"_s + client.name(), u"small"_s, &m_view),
                          .write =
                              pictureButton(tr("Write…"), u"writeAs"_s + client.name(), u"small"_s, &m_view)};
    buttons.through->setObjectName(u"nodeOf"_s + client.name());
    buttons.through->setAccessibleName(tr("The node of %1").arg(client.name()));
    buttons.through->setBrief(true);
    buttons.read->setAccessibleName(tr("Read as %1").arg(client.name()));
    buttons.write->setAccessibleName(tr("Write as %1").arg(client.name()));
    connect(buttons.through, &ThroughButton::nodeAsked, &client, &UserPort::setThrough);
    for (QPushButton* button : {buttons.read, buttons.write}) {
        connect(button, &QPushButton::clicked, this, [this, index, reads = button == buttons.read] {
            m_context.session.clients().actAs(index);
            m_context.useSelectedKey(reads);
        });
    }
    m_buttons.append(buttons);
}

void ClientButtons::arrange()
{
    constexpr int margin = 8;
    if (!m_view.isVisible())
        return;
    const QList<UserPort*> clients = m_context.session.clients().all();
    while (m_buttons.size() < clients.size())
        addButtonsOf(*clients.at(m_buttons.size()));
    const SceneLabels labels = m_view.player().isLive() ? m_view.labels() : SceneLabels();
    QRect add = labels.invitation.toRect();
    if (!add.isNull())
        add.setLeft(add.right() - m_add->sizeHint().width());
    showIn(m_add, add);
    for (qsizetype at = 0; at < m_buttons.size(); ++at) {
        const Buttons& buttons = m_buttons.at(at);
        const SceneLabels::Client card =
            at < clients.size() ? labels.clients.value(clients.at(at)->name()) : SceneLabels::Client();
        if (!card.isWhole) {
            for (QPushButton* button :
                 std::initializer_list<QPushButton*>{buttons.through, buttons.read, buttons.write})
                showIn(button, {});
            continue;
        }
        const QRect box = card.text.box().toRect();
        buttons.through->setChoice(clients.at(at)->through(), m_context.session.facts());
        const QSize link = buttons.through->sizeHint();
        showIn(buttons.through, {QPoint(box.right() - 1 - link.width(), box.top() + 1), link});
        const QSize half((box.width() - 2 * margin) / 2 - 2, 0);
        QRect read({}, buttons.read->sizeHint().expandedTo(half));
        QRect write({}, buttons.write->sizeHint().expandedTo(half));
        read.moveBottomLeft(box.bottomLeft() + QPoint(margin, -margin));
        write.moveBottomLeft(read.bottomRight() + QPoint(5, 0));
        showIn(buttons.read, read);
        showIn(buttons.write, write);
    }
}

} // namespace ringmaster
