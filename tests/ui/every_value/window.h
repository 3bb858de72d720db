// SPDX-License-Identifier: GPL-3.0-or-later
// The tools of the window, as real widgets. Each cell gets new ones, so that it meets no unsent input.
#pragma once

#include "tests/ui/every_value/table.h"
#include "tests/ui/key_model.h"
#include "ui/pages/conflicts/conflicts_page.h"
#include "ui/session/remote_source.h"
#include "ui/session/session.h"
#include "ui/session/writes/key_writer.h"
#include "ui/theme/theme.h"
#include "ui/widgets/editor/key_editor.h"
#include "ui/widgets/forms/forms_panel.h"
#include "ui/widgets/forms/request_button.h"

#include <QAction>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QTest>

namespace ringmaster::every_value {

template <class T>
T* partOf(const QWidget& whole, const char* name)
{
    T* part = whole.findChild<T*>(QLatin1StringView(name));
    require(part != nullptr, u"The window has no %1."_s.arg(QLatin1StringView(name)));
    return part;
}

inline Outcome wordsOn(const QWidget& whole)
{
    QStringList words;
    for (const QLabel* label : whole.findChildren<QLabel*>()) {
        if (label->isVisible())
            words += label->text();
    }
    return {words.join(u' ')};
}

class Window {
public:
    explicit Window(const QString& url)
        : m_source(QUrl(url))
    {
        m_source.start();
        waitUntil("the window sees the cluster", [this] { return m_session.facts().availability.isWhole(); });
    }

    // The Write and Read forms

    Outcome readAndEdit(const Cell& cell)
    {
        const auto forms = openForms(cell);
        read(*forms, cell);
        auto* value = partOf<QPlainTextEdit>(*forms, "writeValue");
        if (value->isReadOnly())
            partOf<QPushButton>(*forms, "valueFromFile")->click(); // "type a value"
        typeOver(value, QString::fromLatin1(typedBytes));
        return press(*forms, "writeData");
    }
    Outcome readAndExpire(const Cell& cell)
    {
        const auto forms = openForms(cell);
        read(*forms, cell);
        typeOver(partOf<QLineEdit>(*forms, "writeTtl"), u"9h"_s);
        return press(*forms, "writeData");
    }
    Outcome nameAndExpiry(const Cell& cell)
    {
        const auto forms = openForms(cell);
        typeOver(partOf<QLineEdit>(*forms, "writeTtl"), u"9h"_s);
        return press(*forms, "writeData");
    }
    Outcome nameOnly(const Cell& cell) { return press(*openForms(cell), "writeData"); }
    Outcome secondClient(const Cell& cell)
    {
        const auto forms = openForms(cell);
        read(*forms, cell);
        typeOver(partOf<QPlainTextEdit>(*forms, "writeValue"), QString::fromLatin1(typedBytes));
        return press(*forms, "writeWithoutClock");
    }

    // The editor

    Outcome edit(const Cell& cell)
    {
        const auto editor = openEditor(cell);
        const bool isHex = partOf<QPushButton>(*editor, "editorForm")->text().contains(u"hex");
        typeOver(partOf<QPlainTextEdit>(*editor, "editorValue"),
                 QString::fromLatin1(isHex ? typedBytes.toHex(' ') : typedBytes));
        return save(*editor);
    }
    Outcome update(const Cell& cell)
    {
        const auto editor = openEditor(cell);
        const QSignalSpy written(editor.get(), &KeyEditor::keyWritten);
        for (const char* field : {"editorItemName", "editorItemValue"}) {
            if (auto* line = partOf<QLineEdit>(*editor, field); line->isVisible()) {
                line->setText(QString::fromLatin1(typedBytes));
                QTest::keyClick(line, Qt::Key_Return);
            }
        }
        waitUntil("the update is written", [&written] { return !written.isEmpty(); });
        return wordsOn(*editor);
    }
    Outcome undo(const Cell& cell)
    {
        const auto editor = openEditor(cell);
        const QSignalSpy written(editor.get(), &KeyEditor::keyWritten);
        partOf<QPushButton>(*editor, "editorHistory")->click();
        auto* write = partOf<QPushButton>(*editor, "writeUndo");
        waitUntil("the history offers a value", [write] { return write->isEnabled(); });
        write->click();
        waitUntil("the earlier value is written", [&written] { return !written.isEmpty(); });
        return {};
    }
    Outcome expire(const Cell& cell)
    {
        const auto editor = openEditor(cell);
        typeOver(partOf<QLineEdit>(*editor, "editorExpiry"), u"9h"_s);
        return save(*editor);
    }
    Outcome rename(const Cell& cell) { return saveAs(cell, "editorRename", underPrefix({}, cell.key)); }
    Outcome renameToStrict(const Cell& cell)
    {
        return saveAs(cell, "editorRename", underPrefix(ObservedCluster::strictPrefix, cell.key));
    }
    Outcome renameToOrdinary(const Cell& cell)
    {
        return saveAs(cell, "editorRename", underPrefix(u"ordinary/"_s, cell.key));
    }
    Outcome duplicate(const Cell& cell) { return saveAs(cell, "editorDuplicate", underPrefix({}, cell.key)); }

    // The page Conflicts

    Outcome merge(const Cell& cell)
    {
        QString said;
        ConflictsPage page({.theme = m_theme,
                            .session = m_session,
                            .openPage = {},
                            .writeKey = {},
                            .say = [&said](const QString& message) { said = message; },
                            .commandNode = {},
                            .showNodeMenu = {}},
                           nullptr);
        QObject::connect(&m_session.writer(), &KeyWriter::wrote, &page,
                         [&said](const QString& report) { said = report; });
        page.show();
        page.showSubject(cell.key);
        auto* write = partOf<QPushButton>(page, "writeMerge");
        waitUntil("the page offers a merge", [write] { return write->isVisible(); });
        partOf<QPushButton>(page, "mergeWhole")->click();
        for (QAction* action : page.findChildren<QAction*>()) {
            if (action->text() == u"Edit as text") // a proposed merge is edited as JSON
                action->trigger();
        }
        typeOver(partOf<QPlainTextEdit>(page, "mergeText"), QString::fromLatin1(typedBytes));
        write->click();
        waitUntil("the merge is written", [&said] { return !said.isEmpty(); });
        return {said};
    }

private:
    // With the key's name typed into the Write form.
    std::unique_ptr<FormsPanel> openForms(const Cell& cell)
    {
        m_session.clearSelection();
        auto forms = std::make_unique<FormsPanel>(m_session.port(), m_theme, new QWidget);
        forms->follow(m_session);
        forms->setFacts(m_session.facts());
        forms->show();
        typeOver(partOf<QLineEdit>(*forms, "writeKey"), cell.key);
        return forms;
    }
    static void read(const FormsPanel& forms, const Cell& cell)
    {
        typeOver(partOf<QLineEdit>(forms, "readKey"), cell.key);
        press(forms, "getData");
    }
    static Outcome press(const FormsPanel& forms, const char* button)
    {
        partOf<QPushButton>(forms, button)->click();
        waitUntil("the forms have their answer", [&forms] {
            return std::ranges::none_of(forms.findChildren<RequestButton*>(), &RequestButton::isBusy);
        });
        return wordsOn(forms);
    }

    std::unique_ptr<KeyEditor> openEditor(const Cell& cell)
    {
        auto editor = std::make_unique<KeyEditor>(m_session, m_theme);
        m_session.select(KeyModel::keyOf(cell.key));
        editor->show();
        awaitAnswer(*editor);
        return editor;
    }
    static void awaitAnswer(const KeyEditor& editor)
    {
        const QLabel* announcement = partOf<QLabel>(editor, "editorAnnouncement");
        waitUntil("the editor has its answer",
                  [announcement] { return !announcement->text().endsWith(u"…"); });
    }
    static Outcome save(const KeyEditor& editor)
    {
        partOf<QPushButton>(editor, "editorSave")->click();
        awaitAnswer(editor);
        return wordsOn(editor);
    }
    Outcome saveAs(const Cell& cell, const char* button, const QString& newKey)
    {
        const auto editor = openEditor(cell);
        partOf<QPushButton>(*editor, button)->click();
        typeOver(partOf<QLineEdit>(*editor, "editorName"), newKey);
        return {.said = save(*editor).said, .newKey = newKey};
    }

    RemoteSource m_source;
    Session m_session{m_source};
    Theme m_theme{ThemeMode::Light};
};

} // namespace ringmaster::every_value
