// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/manual/manual_window.h"

#include "ui/flows/manual/manual_text.h"
#include "ui/theme/style_sheet.h"

#include <QGridLayout>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QPushButton>
#include <QScreen>
#include <QScrollBar>
#include <QShortcut>
#include <QTextBrowser>

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr QSize manualWindowSize{1120, 800};
constexpr int chapterListWidth = 320;
constexpr std::chrono::milliseconds searchAfter{200};
constexpr qsizetype mostPlacesBack = 100;
constexpr qsizetype shortestMarkedWord = 3;

} // namespace

ManualWindow::ManualWindow(const Theme& theme, QWidget* parent)
    : QWidget(parent, Qt::Window)
    , m_theme(theme)
    , m_find(new QLineEdit(this))
    , m_list(new QListWidget(this))
    , m_text(new QTextBrowser(this))
    , m_back(makeButton(tr("Back"), this, "manualBack"))
    , m_note(makeParagraph({}, u"secondary"_s, this, "manualNote"))
{
    setWindowTitle(tr("Ringmaster manual"));
    setObjectName(u"manualWindow"_s);
    setAttribute(Qt::WA_StyledBackground);
    resize(manualWindowSize.boundedTo(screen()->availableSize() * 0.9));
    build();
    theme.applyTo(this);
    m_pause.setSingleShot(true);
    m_pause.setInterval(searchAfter);
    connect(m_find, &QLineEdit::textChanged, &m_pause, qOverload<>(&QTimer::start));
    connect(&m_pause, &QTimer::timeout, this, &ManualWindow::fillList);
    connect(m_find, &QLineEdit::returnPressed, m_list, qOverload<>(&QWidget::setFocus));
    connect(m_text, &QTextBrowser::anchorClicked, this,
            [this](const QUrl& link) { goTo(link.toString(), m_chapter); });
    connect(m_list, &QListWidget::currentItemChanged, this, [this](const QListWidgetItem* item) {
        if (item == nullptr || item->data(Qt::UserRole) == m_chapter)
            return;
        goTo(item->data(Qt::UserRole).toString(), u"README.md"_s);
        revealMatch();
    });
    connect(m_back, &QPushButton::clicked, this, [this] { showChapter(m_before.takeLast()); });
    connect(&theme, &Theme::changed, this, [this] {
        m_theme.applyTo(this);
        showChapter({m_chapter, m_text->verticalScrollBar()->value()});
    });
    new QShortcut(QKeySequence::Cancel, this, this, &QWidget::close);
    new QShortcut(QKeySequence::Find, this, m_find, [this] {
        m_find->setFocus();
        m_find->selectAll();
    });
    fillList();
    showChapter({u"README.md"_s});
}

void ManualWindow::build()
{
    m_find->setObjectName(u"manualFind"_s);
    m_find->setPlaceholderText(tr("Search the manual…"));
    m_find->setAccessibleName(tr("Search the manual"));
    m_find->setClearButtonEnabled(true);
    m_list->setObjectName(u"manualChapters"_s);
    m_list->setAccessibleName(tr("Chapters"));
    m_list->setProperty("list", u"plain"_s);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_text->setObjectName(u"manualText"_s);
    m_text->setAccessibleName(tr("Manual"));
    m_text->setOpenLinks(false);
    // Otherwise Tab would visit every link before it leaves the text.
    m_text->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::LinksAccessibleByMouse);
    m_text->setFocusPolicy(Qt::StrongFocus);
    m_text->document()->setDocumentMargin(24);
    m_back->setShortcut(QKeySequence::Back);
    for (QWidget* part : std::initializer_list<QWidget*>{m_find, m_list})
        part->setFixedWidth(chapterListWidth);
    auto* grid = new QGridLayout(this);
    grid->setContentsMargins(16, 12, 16, 12);
    grid->setSpacing(12);
    grid->addWidget(m_find, 0, 0);
    grid->addWidget(m_note, 0, 1);
    grid->addWidget(m_back, 0, 2);
    grid->addWidget(m_list, 1, 0);
    grid->addWidget(m_text, 1, 1, 1, 2);
    grid->setColumnStretch(1, 1);
}

void ManualWindow::open(const QString& place)
{
    show();
    raise();
    activateWindow();
    const bool searches = place.startsWith(u'?');
    if (searches)
        m_find->setText(place.mid(1));
    if (searches || place.isEmpty())
        m_find->setFocus();
    else
        goTo(place, u"README.md"_s);
}

void ManualWindow::fillList()
{
    const auto add = [this](const QString& text, const QString& target) {
        auto* item = new QListWidgetItem(text, m_list);
        item->setData(Qt::UserRole, target);
        item->setToolTip(plainToolTip(text));
    };
    m_list->clear();
    m_note->clear();
    const QString searched = m_find->text().trimmed();
    if (searched.isEmpty()) {
        for (const QString& chapter : manualChapters())
            add(manualTitle(chapter), chapter);
        return markWords();
    }
    for (const ManualHit& hit : searchManual(searched))
        add(hit.heading == hit.title ? hit.title : tr("%1 – %2").arg(hit.heading, hit.title), hit.target);
    if (m_list->count() == 0)
        m_note->setText(tr("No section of the manual contains all these words."));
    m_list->setCurrentRow(0);
    markWords();
}

void ManualWindow::goTo(const QString& link, const QString& from)
{
    const QString target = manualTarget(from, link);
    if (target.isEmpty())
        return m_note->setText(tr("This link leads out of the manual, to %1").arg(link));
    m_note->clear();
    const QString chapter = target.section(u'#', 0, 0);
    if (chapter != m_chapter || !m_find->hasFocus()) { // typing within one chapter makes no way back
        m_before.append({m_chapter, m_text->verticalScrollBar()->value()});
        if (m_before.size() > mostPlacesBack)
            m_before.removeFirst();
        showChapter({chapter});
    }
    m_text->scrollToAnchor(target.section(u'#', 1));
}

// In a long section, the searched word may be far below the heading.
void ManualWindow::revealMatch()
{
    const QStringList words = m_find->text().split(u' ', Qt::SkipEmptyParts);
    if (words.isEmpty())
        return;
    const QString& longest = *std::ranges::max_element(words, {}, &QString::size);
    const QTextCursor found = m_text->document()->find(longest, m_text->cursorForPosition({0, 0}));
    const int height = m_text->viewport()->height();
    QScrollBar& bar = *m_text->verticalScrollBar();
    if (!found.isNull() && m_text->cursorRect(found).bottom() > height)
        bar.setValue(bar.value() + m_text->cursorRect(found).top() - height / 3);
}

void ManualWindow::showChapter(const Place& place)
{
    m_chapter = place.chapter;
    for (int row = 0; row < m_list->count(); ++row) {
        if (m_list->item(row)->data(Qt::UserRole) == m_chapter)
            m_list->setCurrentRow(row);
    }
    m_text->setExtraSelections({}); // each edit of the document would move all their cursors
    setManualChapter(*m_text->document(), m_chapter, m_theme);
    m_text->moveCursor(QTextCursor::End); // lays out all of it, so that the scroll bar has its range
    m_text->moveCursor(QTextCursor::Start);
    m_text->verticalScrollBar()->setValue(place.scrolled);
    m_back->setEnabled(!m_before.isEmpty());
    markWords();
}

void ManualWindow::markWords()
{
    QTextCharFormat marked;
    marked.setBackground(mixed(m_theme.palette().accent, m_theme.palette().background, 0.35));
    QList<QTextEdit::ExtraSelection> marks;
    const QTextDocument& document = *m_text->document();
    for (const QString& word : m_find->text().split(u' ', Qt::SkipEmptyParts)) {
        if (word.size() < shortestMarkedWord)
            continue;
        for (QTextCursor found = document.find(word); !found.isNull(); found = document.find(word, found))
            marks.append({found, marked});
    }
    m_text->setExtraSelections(marks);
}

} // namespace ringmaster
