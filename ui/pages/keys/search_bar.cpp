// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/keys/search_bar.h"

#include "ui/session/words.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"

#include <QAction>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>

namespace ringmaster {

namespace {

constexpr std::chrono::milliseconds typingPause{120};
constexpr std::chrono::milliseconds typingPauseForValues{500}; // that search reads every key
constexpr qsizetype mostPrefixLettersInHint = 24;

} // namespace

SearchBar::SearchBar(QWidget* parent)
    : QWidget(parent)
    , m_field(makeField(QStringLiteral("keyPrefix"), tr("Search for keys")))
    , m_before(makeLabel(tr("to before"), QStringLiteral("secondary"), this))
    , m_rangeEnd(makeField(QStringLiteral("keyRangeEnd"), tr("The key before which the range ends")))
    , m_modeButton(makeButton({}, this, "searchMode"))
    , m_count(makeLabel({}, QStringLiteral("secondary"), this, "keysCount"))
{
    m_rangeEnd->setPlaceholderText(tr("this key…"));
    m_modeButton->setToolTip(tr("Search by prefix, by range, by pattern, or in the values"));
    m_count->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    addMode(Mode::Prefix, tr("Search keys by prefix"));
    addMode(Mode::Range, tr("Search keys by range"));
    addMode(Mode::Pattern, tr("Search keys by pattern"));
    addMode(Mode::Values, tr("Search in values"));
    QHBoxLayout* layout = bareRow(this, 8);
    layout->addWidget(m_modeButton);
    layout->addWidget(m_field, 1);
    layout->addWidget(m_before);
    layout->addWidget(m_rangeEnd, 1);
    layout->addWidget(m_count);
    m_typing.setSingleShot(true);
    connect(&m_typing, &QTimer::timeout, this, &SearchBar::queryChanged);
    connect(m_field, &QLineEdit::textChanged, this, [this](const QString& text) {
        if (m_mode == Mode::Prefix && text != visibleBytes(m_prefix))
            m_prefix.clear();
        m_typing.start(m_mode == Mode::Values ? typingPauseForValues : typingPause);
    });
    connect(m_rangeEnd, &QLineEdit::textChanged, this, [this] { m_typing.start(typingPause); });
    connect(m_modeButton, &QPushButton::clicked, this, [this] {
        auto* menu = new QMenu(this);
        menu->setAttribute(Qt::WA_DeleteOnClose);
        menu->addActions(m_modeActions);
        menu->popup(m_modeButton->mapToGlobal(QPoint(0, m_modeButton->height())));
    });
    showMode();
}

QLineEdit* SearchBar::makeField(const QString& objectName, const QString& name)
{
    auto* field = new QLineEdit(this);
    field->setObjectName(objectName);
    field->setProperty("data", QStringLiteral("true"));
    field->setAccessibleName(name);
    field->setClearButtonEnabled(true);
    field->setMaxLength(Key::maxBytes);
    field->installEventFilter(this);
    return field;
}

void SearchBar::addMode(Mode mode, const QString& text)
{
    auto* action = new QAction(text, this);
    action->setCheckable(true);
    connect(action, &QAction::triggered, this, [this, mode] {
        setMode(mode);
        m_field->setFocus();
    });
    m_modeActions.append(action);
}

KeyQuery SearchBar::query() const
{
    const QByteArray typed = m_field->text().toUtf8();
    if (m_mode == Mode::Values)
        return {.prefix = m_prefix, .text = typed};
    if (m_mode == Mode::Pattern)
        return {.pattern = typed};
    if (m_mode == Mode::Range) {
        const QByteArray end = m_rangeEnd->text().toUtf8();
        return {.range = {typed, end.isEmpty() ? std::nullopt : std::optional(end)}};
    }
    return {.prefix = m_prefix.isEmpty() ? typed : m_prefix};
}

// Typed text stays, because the user may have typed it before choosing the mode.
void SearchBar::setMode(Mode mode)
{
    if (std::exchange(m_mode, mode) != mode && !m_prefix.isEmpty()) {
        const QString prefix = visibleBytes(m_prefix);
        if (mode == Mode::Pattern || mode == Mode::Range)
            m_prefix.clear();
        m_field->setText(mode == Mode::Values ? QString() : mode == Mode::Pattern ? prefix + u'*' : prefix);
    }
    announce();
}

void SearchBar::setPrefix(const QByteArray& prefix)
{
    m_prefix = prefix;
    if (m_mode != Mode::Values) {
        m_mode = Mode::Prefix;
        m_field->setText(visibleBytes(prefix));
    }
    announce();
}

void SearchBar::setCount(const QString& words)
{
    m_count->setText(words);
    m_count->setMinimumWidth(
        std::max(m_count->minimumWidth(), m_count->sizeHint().width())); // the field stays
}

void SearchBar::announce()
{
    showMode();
    m_typing.stop();
    Q_EMIT queryChanged();
}

void SearchBar::showMode()
{
    const auto chosen = static_cast<int>(m_mode);
    for (int i = 0; i < m_modeActions.size(); ++i)
        m_modeActions.at(i)->setChecked(i == chosen);
    const QString inValues =
        m_prefix.isEmpty()
            ? tr("Text in any value…")
            : tr("Text in the values of %1…").arg(visibleBytes(m_prefix).left(mostPrefixLettersInHint));
    m_before->setVisible(m_mode == Mode::Range);
    m_rangeEnd->setVisible(m_mode == Mode::Range);
    m_modeButton->setText(
        QStringList{tr("Prefix ▾"), tr("Range ▾"), tr("Pattern ▾"), tr("Values ▾")}.at(chosen));
    m_field->setPlaceholderText(
        QStringList{tr("Keys that begin with…"), tr("From this key…"), tr("Such as user:*:00?"), inValues}.at(
            chosen));
}

bool SearchBar::eventFilter(QObject* /*watched*/, QEvent* event)
{
    const int key = event->type() == QEvent::KeyPress ? static_cast<QKeyEvent*>(event)->key() : 0;
    if (key != Qt::Key_Down && key != Qt::Key_Return && key != Qt::Key_Enter)
        return false;
    announce();
    Q_EMIT rowsAsked();
    return true;
}

} // namespace ringmaster
