// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/manual/manual_page.h"

#include "ui/pages/manual/manual_text.h"
#include "ui/theme/focus.h"

#include <QHBoxLayout>
#include <QListWidget>
#include <QPushButton>
#include <QScrollBar>
#include <QTextBrowser>

namespace ringmaster {
namespace {

constexpr int chapterListWidth = 220;
constexpr int widestManualText = 900; // longer lines are hard to read
constexpr qsizetype mostPlacesBack = 100;

} // namespace

PageSpec manualPage()
{
    return {
        .id = QStringLiteral("manual"),
        .name = ManualPage::tr("Manual"),
        .shortcut = QKeySequence(ManualPage::tr("F2")),
        .width = PageWidth::Whole,
        .make = [](const PageContext& context, QWidget* parent) { return new ManualPage(context, parent); },
    };
}

ManualPage::ManualPage(const PageContext& context, QWidget* parent)
    : Page(parent)
    , m_context(context)
    , m_chapters(new QListWidget(this))
    , m_text(new QTextBrowser(this))
    , m_back(new QPushButton(tr("Back"), this))
{
    m_chapters->setObjectName(QStringLiteral("manualChapters"));
    m_chapters->setAccessibleName(tr("Chapters"));
    m_chapters->setProperty("list", QStringLiteral("plain"));
    m_chapters->setFixedWidth(chapterListWidth);
    m_chapters->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_text->setObjectName(QStringLiteral("manualText"));
    m_text->setAccessibleName(tr("Manual"));
    m_text->setOpenLinks(false);
    // Otherwise Tab would visit every link before it leaves the text.
    m_text->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::LinksAccessibleByMouse);
    m_text->setFocusPolicy(Qt::StrongFocus);
    m_text->document()->setDocumentMargin(24);
    m_back->setObjectName(QStringLiteral("manualBack"));
    m_back->setShortcut(QKeySequence::Back);
    m_back->setEnabled(false);
    auto* layout = new QHBoxLayout(this);
    layout->setSpacing(12);
    layout->addWidget(m_chapters);
    layout->addWidget(m_text, 1);
    forwardFocus(this, m_chapters);
    connect(m_text, &QTextBrowser::anchorClicked, this, &ManualPage::follow);
    connect(m_chapters, &QListWidget::currentItemChanged, this, [this](const QListWidgetItem* item) {
        if (item != nullptr && item->data(Qt::UserRole) != m_chapter)
            showSubject(item->data(Qt::UserRole).toString());
    });
    connect(m_back, &QPushButton::clicked, this, [this] { showChapter(m_before.takeLast()); });
    connect(&context.theme, &Theme::changed, this, [this] {
        if (!m_chapter.isEmpty())
            showChapter({m_chapter, m_text->verticalScrollBar()->value()});
    });
}

QWidget* ManualPage::tools()
{
    return m_back;
}

void ManualPage::showSubject(const QString& subject)
{
    const QString target = manualTarget(QStringLiteral("README.md"), subject);
    if (target.isEmpty())
        return m_context.say(tr("The manual has no chapter %1.").arg(subject));
    if (!m_chapter.isEmpty())
        m_before.append({m_chapter, m_text->verticalScrollBar()->value()});
    if (m_before.size() > mostPlacesBack)
        m_before.removeFirst();
    showChapter({target.section(QLatin1Char('#'), 0, 0)});
    m_text->scrollToAnchor(target.section(QLatin1Char('#'), 1));
}

void ManualPage::showEvent(QShowEvent* event)
{
    Page::showEvent(event);
    if (m_chapter.isEmpty())
        showChapter({QStringLiteral("README.md")});
}

void ManualPage::resizeEvent(QResizeEvent* event)
{
    Page::resizeEvent(event);
    layout()->setContentsMargins(16, 8, std::max(16, width() - chapterListWidth - widestManualText - 28), 12);
}

void ManualPage::listChapters()
{
    for (const QString& chapter : manualChapters()) {
        auto* item = new QListWidgetItem(manualTitle(chapter), m_chapters);
        item->setData(Qt::UserRole, chapter);
    }
}

void ManualPage::showChapter(const Place& place)
{
    m_chapter = place.chapter;
    if (m_chapters->count() == 0)
        listChapters();
    for (int row = 0; row < m_chapters->count(); ++row) {
        if (m_chapters->item(row)->data(Qt::UserRole) == m_chapter)
            m_chapters->setCurrentRow(row);
    }
    setManualChapter(*m_text->document(), m_chapter, m_context.theme);
    m_text->moveCursor(QTextCursor::End); // lays out all of it, so that the scroll bar has its range
    m_text->moveCursor(QTextCursor::Start);
    m_text->verticalScrollBar()->setValue(place.scrolled);
    m_back->setEnabled(!m_before.isEmpty());
}

void ManualPage::follow(const QUrl& link)
{
    const QString target = manualTarget(m_chapter, link.toString());
    if (target.isEmpty())
        return m_context.say(tr("This link leads out of the manual, to %1").arg(link.toString()));
    showSubject(target);
}

} // namespace ringmaster
