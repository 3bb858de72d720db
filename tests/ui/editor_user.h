// SPDX-License-Identifier: GPL-3.0-or-later
// A user who does random things in the key editor and its questions, and knows only what they show.
#pragma once

#include "nodecore/client/client_ttl.h"
#include "tests/ui/key_model.h"
#include "ui/session/session.h"
#include "ui/theme/elided_label.h"
#include "ui/widgets/editor/key_editor.h"
#include "ui/widgets/merge/merge_view.h"

#include <QDialog>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QRegularExpression>

namespace ringmaster {

class EditorUser {
public:
    EditorUser(KeyEditor& editor, const Session& session, KeyModel& model)
        : m_editor(editor)
        , m_session(session)
        , m_model(model)
    {}

    // Returns the open question, which must be answered before any other act; null if there is none.
    QDialog* question() const
    {
        for (QDialog* dialog : m_editor.window()->findChildren<QDialog*>()) {
            if (dialog->isVisible())
                return dialog;
        }
        return nullptr;
    }

    Announced act()
    {
        if (QDialog* asked = question())
            return answer(*asked);
        if (!value()->isVisible() || value()->isReadOnly())
            return {QStringLiteral("looks at the editor")};
        const int dice = m_model.below(20);
        if (dice < 6)
            return typeValue(key());
        if (dice < 8)
            return typeType(key());
        if (dice < 10)
            return typeExpiry(key());
        if (dice < 11)
            return discard();
        if (dice < 13 && part<QPushButton>("editorRename")->isEnabled())
            return rename();
        return save(key(), [this] { QTest::keyClick(value(), Qt::Key_S, Qt::ControlModifier); });
    }

    QString problem() const
    {
        const bool isKept = key() == m_unsaved.key && (!m_unsaved.value || m_unsaved.value == shownValue()) &&
                            expiry()->text() == m_unsaved.expiry &&
                            (m_unsaved.type.isEmpty() || m_unsaved.type == type()->text());
        return isKept || (!m_unsaved.value && m_unsaved.expiry.isEmpty() && m_unsaved.type.isEmpty())
                   ? QString()
                   : QStringLiteral("The editor has dropped the changes to %1 without a question.")
                         .arg(m_unsaved.key);
    }

private:
    struct Unsaved {
        QString key;
        std::optional<QByteArray> value;
        QString expiry;
        QString type;
    };

    template <class T>
    T* part(const char* name) const
    {
        return m_editor.findChild<T*>(QLatin1String(name));
    }
    QString key() const { return part<ElidedLabel>("editorKey")->whole(); }
    QString sentence() const { return part<QLabel>("editorAnnouncement")->text(); }
    QPlainTextEdit* value() const { return part<QPlainTextEdit>("editorValue"); }
    QLineEdit* expiry() const { return part<QLineEdit>("editorExpiry"); }
    QLineEdit* type() const { return part<QLineEdit>("editorType"); }
    bool showsFailure() const
    {
        return sentence().contains(u"not saved: ", Qt::CaseInsensitive) && !sentence().contains(u"name");
    }
    bool isHex() const { return part<QPushButton>("editorForm")->text().contains(u"hex"); }
    QByteArray shownValue() const
    {
        const QByteArray text = value()->toPlainText().toUtf8();
        return isHex() ? QByteArray::fromHex(text) : text;
    }

    Announced typeValue(const QString& owner)
    {
        const QByteArray typed = m_model.newValue(owner).toUtf8();
        typeOver(value(), QString::fromLatin1(isHex() ? typed.toHex(' ') : typed));
        m_unsaved.key = key();
        m_unsaved.value = typed;
        return {QStringLiteral("edits the value: ") + QString::fromLatin1(typed)};
    }

    Announced typeExpiry(const QString& owner)
    {
        m_unsaved.key = key();
        m_unsaved.expiry = m_model.below(4) == 0 ? QStringLiteral("never") : ttlText(m_model.newTtl(owner));
        typeOver(expiry(), m_unsaved.expiry);
        return {QStringLiteral("edits the expiry: ") + m_unsaved.expiry};
    }

    Announced typeType(const QString& owner)
    {
        m_unsaved.key = key();
        m_unsaved.type = m_model.below(4) == 0 ? QString() : m_model.newType(owner);
        typeOver(type(), m_unsaved.type);
        return {QStringLiteral("edits the type: ") + m_unsaved.type};
    }

    Announced discard()
    {
        part<QPushButton>("editorDiscard")->click();
        m_unsaved = {};
        return {QStringLiteral("discards")};
    }

    // With a value, an expiry and a type that belong to the new name. They are discarded if that fails.
    Announced rename()
    {
        const QString from = key();
        const QString to = m_model.anyKey();
        typeValue(to);
        typeExpiry(to);
        typeType(to);
        part<QPushButton>("editorRename")->click();
        typeOver(part<QLineEdit>("editorName"), to);
        Announced announced = save(to, [this] { part<QPushButton>("editorSave")->click(); });
        announced.act = QStringLiteral("renames %1 to").arg(from);
        announced.oldName = from;
        if (QDialog* asked = question())
            asked->findChild<QPushButton*>(QStringLiteral("cancel"))->click();
        discard();
        return announced;
    }

    Announced answer(QDialog& asked)
    {
        QList<QPushButton*> buttons = asked.findChildren<QPushButton*>();
        const auto* merge = asked.findChild<MergeView*>();
        buttons.removeIf([merge](const QPushButton* button) {
            return merge != nullptr ? merge->isAncestorOf(button) : !button->isEnabled();
        });
        QPushButton* button = buttons.at(m_model.below(buttons.size()));
        const QString name = button->objectName();
        if (name == u"save")
            return save(key(), [button] { button->click(); });
        if (!button->isEnabled()) { // a clash: takes all of the last version, which is the user's own
            auto* parts = merge->findChild<PartsModel*>();
            parts->choose(parts->index(0, parts->columnOf(int(merge->draft().versions().names.size()) - 1)));
        }
        button->click();
        if (name == u"discard" || name == u"takeTheirs")
            m_unsaved = {};
        if (name == u"takeMerge")
            m_unsaved.value.reset();
        m_isMerged |= name == u"takeMerge";
        return {QStringLiteral("answers ") + name};
    }

    Announced save(const QString& written, const std::function<void()>& press)
    {
        // A failure stands in place of the sentence until the next change, and a retry does what that has
        // said.
        const bool isRetry = showsFailure();
        const QString said = isRetry ? m_lastSaid : sentence();
        m_lastSaid = said;
        const QString ttl = said.contains(u"It never expires") ? QString()
                            : said.contains(u"It expires in ")
                                ? said.section(QStringLiteral("It expires in "), 1).chopped(1)
                                : expiry()->placeholderText().section(u' ', 1, -2); // "in 2d (kept)"
        const QByteArray shown = shownValue();
        const QByteArray shownType = type()->text().toUtf8();
        const bool isUntouched = !m_unsaved.value && !m_isMerged;
        press();
        KeyModel::waitFor([this] { return sentence() != u"Saving…"; });
        const auto check = [=, this](const ModelChange& change) {
            if (change.isEmpty())
                return QString();
            m_unsaved = {};
            m_isMerged = false;
            if (!said.startsWith(u"Save ") || change.added.size() != 1 || change.versions != 1)
                return QStringLiteral("The editor must leave one version, and only if it says so.");
            const ClientSibling& added = change.added.first();
            if (QByteArray(added.value).replace('\r', "") != QByteArray(shown).replace('\r', ""))
                return QStringLiteral("The editor has stored another value than it showed.");
            if (!KeyModel::isAlike(added.ttl, parseTtl(ttl).value_or(std::chrono::seconds(0))))
                return QStringLiteral("The TTL has become %1 s.").arg(added.ttl.count());
            if (added.contentType != shownType)
                return QStringLiteral("The editor has stored another type than it showed.");
            const bool repeatsItself =
                isRetry && change.removed.size() == 1 && change.removed.first().value == added.value;
            return repeatsItself ? QString() : problemOfRemoved(said, change, isUntouched);
        };
        return {.act = QStringLiteral("saves"),
                .key = written,
                .sentence = said,
                .check = check,
                .hasFailed = showsFailure()};
    }

    QString problemOfRemoved(const QString& said, const ModelChange& change, bool isUntouched) const
    {
        static const QRegularExpression between(QStringLiteral("[ ,.]"));
        for (const ClientSibling& old : change.removed) {
            if (!said.split(between).contains(dotWords(m_session.facts(), old.dot)))
                return QStringLiteral("The version %1 was replaced, and was not named.").arg(old.dot);
            const bool stays =
                isUntouched || (said.contains(u"The value stays") && change.removed.size() == 1);
            if (stays && old.value != change.added.first().value)
                return QStringLiteral("Bytes have changed that nobody has edited.");
            if (change.removed.size() == 1 && old.contentType != change.added.first().contentType &&
                !said.contains(u" type"))
                return QStringLiteral("The type has changed, and nothing has announced that.");
        }
        return {};
    }

    KeyEditor& m_editor;
    const Session& m_session;
    KeyModel& m_model;
    Unsaved m_unsaved;
    QString m_lastSaid;      // before the last save
    bool m_isMerged = false; // the value may come from the answer to a question
};

} // namespace ringmaster
