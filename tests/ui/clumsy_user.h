// SPDX-License-Identifier: GPL-3.0-or-later
// A user who presses random keys and buttons in one editor, declines every question, and remembers what has
// been typed. The user knows only the widgets, and nothing of how they ask.
#pragma once

#include "tests/support/patience.h"
#include "ui/widgets/forms/forms_panel.h"

#include <QAbstractItemView>
#include <QApplication>
#include <QDialog>
#include <QLineEdit>
#include <QListView>
#include <QPlainTextEdit>
#include <QPointer>
#include <QPushButton>
#include <QRandomGenerator>
#include <QTest>

#include <algorithm>

namespace ringmaster {

class ClumsyUser {
public:
    ClumsyUser(QWidget& window, quint32 seed)
        : m_window(window)
        , m_random(seed)
    {}

    int below(qsizetype limit) { return m_random.bounded(static_cast<int>(limit)); }
    int questions() const { return m_questions; }
    // The words that were typed as data, and that the user has neither edited nor discarded since.
    QStringList drafts() const { return m_drafts.keys(); }
    void forget(const QString& draft) { m_drafts.remove(draft); }

    // Returns the dialog in which the user works; null if there is none.
    QDialog* dialog() const
    {
        for (QDialog* each : m_window.findChildren<QDialog*>()) {
            if (each->isVisible() && isEditor(*each))
                return each;
        }
        return nullptr;
    }

    void declineQuestions()
    {
        while (QWidget* popup = QApplication::activePopupWidget())
            popup->close();
        for (QDialog* each : m_window.findChildren<QDialog*>()) {
            if (each->isVisible() && !isEditor(*each)) {
                ++m_questions;
                each->reject();
            }
        }
    }

    // Acts in the open dialog, or else in `editor`. Returns the act in words.
    QString act(QWidget& editor)
    {
        QWidget& place = dialog() != nullptr ? *dialog() : editor;
        place.activateWindow();
        if (!QTest::qWaitFor([&place] { return QApplication::activeWindow() == place.window(); }, patienceMs))
            return QStringLiteral("cannot reach the editor");
        const int dice = below(10);
        if (dice < 2)
            return typeDraft(place);
        if (dice < 3)
            return typeOne(place);
        if (dice < 5)
            return pressOnRow(place);
        return dice < 8 ? click(place) : press(anyOf(controlsIn<QWidget>(place)), anyKey());
    }

    // True if the draft stands in a field, or if the window offers to bring it back.
    bool finds(const QString& draft) const
    {
        const auto holds = [&draft](const QWidget* widget) {
            return widget->objectName() == u"mergeUndo" ? widget->isEnabled()
                                                        : textOf(widget).contains(draft);
        };
        const WriteForm* form = m_window.findChild<FormsPanel*>()->writeForm();
        const QString shownKey = form->findChild<QLineEdit*>(QStringLiteral("writeKey"))->text();
        return form->unsentKeys().size() > form->unsentKeys().count(shownKey) ||
               std::ranges::any_of(m_window.findChildren<QWidget*>(), holds);
    }

private:
    static bool isEditor(const QDialog& dialog)
    {
        return dialog.inherits("ringmaster::ItemPrompt") || dialog.inherits("ringmaster::ChangedPrompt") ||
               dialog.inherits("ringmaster::UndoPrompt");
    }

    static QString textOf(const QWidget* widget)
    {
        if (const auto* text = qobject_cast<const QPlainTextEdit*>(widget))
            return text->toPlainText();
        const auto* line = qobject_cast<const QLineEdit*>(widget);
        return line != nullptr ? line->text() : QString();
    }

    static QString nameOf(const QWidget& widget)
    {
        const auto* button = qobject_cast<const QPushButton*>(&widget);
        return button != nullptr ? button->text() : widget.objectName() + u'/' + widget.accessibleName();
    }

    // Names, times and amounts are no drafts.
    static bool takesData(const QWidget* field)
    {
        const QString name = field->accessibleName();
        return qobject_cast<const QPlainTextEdit*>(field) != nullptr || name == u"Value" ||
               name.endsWith(u"member", Qt::CaseInsensitive) || name.startsWith(u"The merge of");
    }

    template <class T>
    static QList<T*> controlsIn(QWidget& place)
    {
        QList<T*> all = place.findChildren<T*>();
        all.removeIf([](const QWidget* each) {
            return !each->isVisible() || !each->isEnabled() || (each->focusPolicy() & Qt::TabFocus) == 0;
        });
        return all;
    }

    static QList<QWidget*> fieldsIn(QWidget& place)
    {
        QList<QWidget*> all = controlsIn<QWidget>(place);
        all.removeIf([](const QWidget* each) { return each->property("readOnly") != QVariant(false); });
        return all;
    }

    template <class T>
    T* anyOf(const QList<T*>& all)
    {
        return all.isEmpty() ? nullptr : all.at(below(all.size()));
    }

    QString anyKey()
    {
        static const QStringList keys =
            QStringLiteral(
                "Del Return Return Esc Esc Space Down Up Tab F5 Ctrl+S Ctrl+Z Ctrl+Return Ctrl+Alt+Z")
                .split(u' ');
        return keys.at(below(keys.size()));
    }

    void noteUse(const QWidget* control)
    {
        using namespace Qt::StringLiterals;
        // These buttons are themselves the answer to a question.
        if (QStringList{u"editorDiscard"_s, u"takeTheirs"_s, u"mergeUndo"_s}.contains(control->objectName()))
            m_drafts.clear();
        m_drafts.removeIf([control](const auto& draft) { return draft.value() == control; });
    }

    QString typeDraft(QWidget& place)
    {
        QList<QWidget*> fields = fieldsIn(place);
        fields.removeIf([](const QWidget* each) { return !takesData(each); });
        QWidget* field = anyOf(fields);
        if (field == nullptr)
            return pressOnRow(place);
        const QString draft = QStringLiteral("zq%1x").arg(m_random.generate());
        noteUse(field);
        field->setFocus();
        QTest::keyClicks(field, draft);
        m_drafts.insert(draft, field);
        return QStringLiteral("types %1 into %2").arg(draft, nameOf(*field));
    }

    QString typeOne(QWidget& place)
    {
        QWidget* field = anyOf(fieldsIn(place));
        if (field == nullptr)
            return click(place);
        noteUse(field);
        field->setFocus();
        QTest::keySequence(field, QKeySequence::SelectAll);
        QTest::keyClick(field, Qt::Key_1);
        return QStringLiteral("types 1, and ") + press(field, QStringLiteral("Return"));
    }

    QString pressOnRow(QWidget& place)
    {
        QAbstractItemView* view = anyOf(controlsIn<QAbstractItemView>(place));
        if (view == nullptr || view->model()->rowCount() == 0)
            return click(place);
        const QAbstractItemModel& model = *view->model();
        view->setFocus();
        const int row = below(model.rowCount());
        const int column = qobject_cast<QListView*>(view) != nullptr ? 0 : below(model.columnCount());
        view->setCurrentIndex(model.index(row, column));
        if (QApplication::activeModalWidget() != dialog())
            return QStringLiteral("chooses a row");
        return press(view, below(2) == 0 ? QStringLiteral("Del") : QStringLiteral("Return"));
    }

    QString press(QWidget* control, const QString& key)
    {
        if (control == nullptr)
            return QStringLiteral("finds no control");
        QString words = QStringLiteral("presses %1 on %2").arg(key, nameOf(*control));
        if (key != u"Esc" && key != u"Ctrl+S" && key != u"F5")
            noteUse(control);
        if (key == u"Ctrl+Z")
            m_drafts.clear();
        control->setFocus();
        const QKeyCombination keys = QKeySequence(key)[0];
        QTest::keyClick(control, keys.key(), keys.keyboardModifiers());
        return words;
    }

    QString click(QWidget& place)
    {
        QPushButton* button = anyOf(controlsIn<QPushButton>(place));
        if (button == nullptr)
            return QStringLiteral("finds no button");
        QString words = QStringLiteral("clicks ") + nameOf(*button);
        noteUse(button);
        button->setFocus();
        button->click();
        return words;
    }

    QWidget& m_window;
    QRandomGenerator m_random;
    QMap<QString, QPointer<QWidget>> m_drafts; // with their fields
    int m_questions = 0;
};

} // namespace ringmaster
