// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/present/present_window.h"

#include "ui/flows/present/picture_files.h"

#include <QAction>
#include <QGuiApplication>
#include <QMouseEvent>
#include <QScreen>

namespace ringmaster {

PresentWindow::PresentWindow(const Theme& theme, QWidget* parent)
    : SlideView(theme, parent)
{
    setObjectName(QStringLiteral("presentation"));
    setWindowFlag(Qt::Window);
    setWindowTitle(tr("Present"));
    setAttribute(Qt::WA_DeleteOnClose);
    setContextMenuPolicy(Qt::ActionsContextMenu);
    theme.applyTo(this);
    connect(&theme, &Theme::changed, this, [this, &theme] { theme.applyTo(this); });
    m_saying.setSingleShot(true);
    m_saying.setInterval(std::chrono::seconds(6));
    connect(&m_saying, &QTimer::timeout, this, &PresentWindow::showKeys);
    addAct(tr("Leave"), Qt::Key_Escape, [this] { close(); });
    addAct(tr("Full screen"), Qt::Key_F, [this] { setWindowState(windowState() ^ Qt::WindowFullScreen); });
    addAct(tr("Save picture"), Qt::Key_S, [this] { savePicture(); });
}

void PresentWindow::present()
{
    QList<QScreen*> others = QGuiApplication::screens();
    QScreen* own = parentWidget() != nullptr ? parentWidget()->screen() : screen();
    others.removeOne(own);
    QScreen* chosen = others.value(0, own);
    setScreen(chosen);
    setGeometry(chosen->geometry());
    showFullScreen();
    activateWindow();
    setFocus();
}

QAction* PresentWindow::addAct(const QString& text, const QKeySequence& key, const std::function<void()>& act)
{
    auto* action = new QAction(text, this);
    action->setShortcut(key);
    action->setAutoRepeat(false);
    insertAction(actions().value(0), action);
    connect(action, &QAction::triggered, this, act);
    connect(action, &QAction::changed, this, &PresentWindow::showKeys);
    showKeys();
    return action;
}

void PresentWindow::setNextWords(const QString& words)
{
    m_nextWords = words;
    showKeys();
}

void PresentWindow::say(const QString& sentence)
{
    m_saying.start();
    setFooter(sentence);
}

void PresentWindow::mousePressEvent(QMouseEvent* event)
{
    if (event->button() == Qt::LeftButton)
        deck().next();
}

void PresentWindow::savePicture()
{
    const PicturePages picture = pagesOf({deck().current()}, theme());
    choosePictureFile(this, PictureFormats::SvgOrPng, picture.title,
                      [this, picture](const QString& path) { say(saveAndTell(picture, path)); });
}

void PresentWindow::showKeys()
{
    QStringList keys{tr("←: Back"), m_nextWords};
    for (const QAction* action : actions()) {
        if (action->isEnabled())
            keys.append(
                tr("%1: %2").arg(action->shortcut().toString(QKeySequence::NativeText), action->text()));
    }
    if (!m_saying.isActive())
        setFooter(keys.join(QStringLiteral("   ·   ")));
}

} // namespace ringmaster
