// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/settings/users/account_prompt.h"

#include "ui/session/words.h"
#include "ui/theme/dialog_buttons.h"
#include "ui/theme/focus.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"

#include <QButtonGroup>
#include <QGridLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

namespace ringmaster {

namespace {

QLabel* makeTwoLines(const QString& text, const QString& role, QWidget* parent)
{
    QLabel* label = makeParagraph(text, role, parent);
    label->setAlignment(Qt::AlignTop);
    label->setMinimumHeight(2 * label->fontMetrics().lineSpacing());
    return label;
}

} // namespace

AccountPrompt::AccountPrompt(const QString& title, QWidget* parent)
    : QDialog(parent)
    , m_fields(new QWidget(this))
    , m_grid(new QGridLayout(m_fields), m_fields)
    , m_notes(new QVBoxLayout)
    , m_problem(makeTwoLines({}, QStringLiteral("bad"), this))
    , m_buttons(new DialogButtons(this))
{
    setAttribute(Qt::WA_DeleteOnClose);
    setObjectName(QStringLiteral("accountPrompt"));
    setWindowTitle(title);
    setMinimumWidth(540);
    m_problem->setObjectName(QStringLiteral("accountProblem"));
    QVBoxLayout* layout = dialogColumn(this, 8);
    layout->addWidget(makeLabel(title, QStringLiteral("strong"), this));
    layout->addWidget(m_fields);
    layout->addLayout(m_notes);
    layout->addWidget(m_problem, 1);
    layout->addLayout(m_buttons);
}

QLineEdit* AccountPrompt::addLine(const QString& label, const char* name)
{
    return m_grid.addLine(label, QLatin1String(name), false);
}

QLineEdit* AccountPrompt::addPassword(const QString& label, const char* name)
{
    QLineEdit* field = addLine(label, name);
    field->setEchoMode(QLineEdit::Password);
    return field;
}

QButtonGroup* AccountPrompt::addChoice(const QString& label, const char* name, const QStringList& texts,
                                       int chosen)
{
    auto* holder = new QWidget(m_fields);
    auto* group = new QButtonGroup(holder);
    auto* row = new QHBoxLayout(holder);
    row->setContentsMargins(0, 4, 0, 4);
    row->setSpacing(4);
    for (const QString& text : texts) {
        auto* choice = new QPushButton(text, holder);
        choice->setProperty("kind", QStringLiteral("choice"));
        choice->setCheckable(true);
        choice->setAutoDefault(false);
        choice->setChecked(row->count() == chosen);
        choice->setFocusPolicy(choice->isChecked() ? Qt::StrongFocus : Qt::ClickFocus); // Tab enters there
        group->addButton(choice, row->count());
        row->addWidget(choice);
    }
    row->addStretch(1);
    m_grid.addField(label, QLatin1String(name), holder);
    return group;
}

QLabel* AccountPrompt::addNote(const QString& text, const QString& role)
{
    QLabel* note = makeTwoLines(text, role, this);
    m_notes->addWidget(note);
    return note;
}

QPushButton* AccountPrompt::addAct(const QString& text, const char* name, const std::function<void()>& act)
{
    auto* button = new QPushButton(text, this);
    button->setObjectName(QLatin1String(name));
    connect(button, &QPushButton::clicked, this, [this, act] {
        if (!m_isBusy)
            act();
    });
    return std::exchange(m_hasAct, true) ? m_buttons->addAct(button) : m_buttons->addMain(button);
}

void AccountPrompt::openWith(QPushButton* commandLink)
{
    commandLink->setParent(this);
    m_buttons->addAside(commandLink);
    orderTabsAsLaidOut(this);
    open();
}

void AccountPrompt::setBusy()
{
    m_isBusy = true;
    setLook(m_problem, "role", QStringLiteral("secondary"));
    m_problem->setText(tr("Waiting for the cluster…"));
}

void AccountPrompt::fail(const QString& problem, QLineEdit* field)
{
    m_isBusy = false;
    setLook(m_problem, "role", QStringLiteral("bad"));
    m_problem->setText(visibleText(problem));
    if (field != nullptr) {
        field->setFocus();
        field->selectAll();
    }
}

} // namespace ringmaster
