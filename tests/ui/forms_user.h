// SPDX-License-Identifier: GPL-3.0-or-later
// A user who does random things in the Write and Read forms, and knows only what they show.
#pragma once

#include "nodecore/client/client_ttl.h"
#include "tests/ui/key_model.h"
#include "ui/theme/elided_label.h"
#include "ui/widgets/forms/forms_panel.h"
#include "ui/widgets/forms/request_button.h"

#include <QLineEdit>
#include <QRegularExpression>

namespace ringmaster {

class FormsUser {
public:
    FormsUser(FormsPanel& forms, KeyModel& model)
        : m_forms(forms)
        , m_model(model)
    {}

    Announced act()
    {
        const int dice = key().isEmpty() ? 0 : m_model.below(20);
        if (dice < 2)
            return typeKey();
        if (dice < 5)
            return read();
        if (dice < 8)
            return useClock();
        if (dice < 11)
            return typeValue();
        if (dice < 13)
            return typeTtl();
        if (dice < 14) {
            m_freshKey.clear();
            typeOver(part<QLineEdit>("vectorClock"), {});
            return {QStringLiteral("clears the clock")};
        }
        return dice < 15 && part<QPushButton>("writeAsSecondClient")->isVisibleTo(m_forms.writeForm())
                   ? writeAsSecondClient()
                   : write();
    }

    // The form's clock may be older than the key from now on.
    void noteChange(const QString& changed)
    {
        if (changed == m_freshKey)
            m_freshKey.clear();
    }

    QString problem()
    {
        if (key() != m_freshKey)
            m_freshKey.clear();
        const bool isLost = m_unsent.contains(key()) && value()->toPlainText() != m_unsent.value(key());
        return isLost ? QStringLiteral("The form has lost the unsent text ") + m_unsent.value(key())
                      : QString();
    }

private:
    template <class T>
    T* part(const char* name) const
    {
        return m_forms.findChild<T*>(QLatin1String(name));
    }
    QString key() const { return part<QLineEdit>("writeKey")->text(); }
    QPlainTextEdit* value() const { return part<QPlainTextEdit>("writeValue"); }
    void awaitAnswer(const char* button) const
    {
        KeyModel::waitFor([&] { return !part<RequestButton>(button)->isBusy(); });
    }

    // Without a clock on the screen, the input may follow a corrected name. This user does not want that.
    Announced typeKey()
    {
        if (part<QLineEdit>("vectorClock")->text().isEmpty()) {
            clearValue();
            typeOver(part<QLineEdit>("writeTtl"), {});
        }
        m_freshKey.clear();
        const QString typed = m_model.anyKey();
        typeOver(part<QLineEdit>("writeKey"), typed);
        return {QStringLiteral("types the key ") + typed};
    }

    void clearValue()
    {
        if (value()->isReadOnly())
            part<QPushButton>("valueFromFile")->click(); // "type a value"
        typeOver(value(), {});
        m_unsent.remove(key());
    }

    Announced typeValue()
    {
        clearValue();
        if (m_model.below(8) > 0)
            typeOver(value(), m_unsent[key()] = m_model.newValue(key()));
        return {QStringLiteral("types the value ") + value()->toPlainText()};
    }

    Announced typeTtl()
    {
        const QString ttl = m_model.below(4) == 0 ? QString() : ttlText(m_model.newTtl(key()));
        typeOver(part<QLineEdit>("writeTtl"), ttl);
        return {QStringLiteral("types the TTL ") + ttl};
    }

    Announced read()
    {
        const QString typed = m_model.anyKey();
        typeOver(part<QLineEdit>("readKey"), typed);
        QTest::keyClick(part<QLineEdit>("readKey"), Qt::Key_Return);
        awaitAnswer("getData");
        if (typed == key())
            m_freshKey = typed;
        return {QStringLiteral("reads ") + typed};
    }

    Announced useClock()
    {
        static const QRegularExpression names(QStringLiteral("^use(Clock|AllClocks|KeysClock)$"));
        QList<QPushButton*> links = m_forms.findChildren<QPushButton*>(names);
        links.removeIf(
            [](const QPushButton* link) { return link->isHidden() || link->parentWidget()->isHidden(); });
        if (links.isEmpty())
            return read();
        m_freshKey.clear();
        QPushButton* link = links.at(m_model.below(links.size()));
        const QString name = link->objectName();
        link->click();
        return {QStringLiteral("presses %1, and has the key %2").arg(name, key())};
    }

    Announced writeAsSecondClient()
    {
        const QString written = key();
        part<QPushButton>("writeAsSecondClient")->click();
        awaitAnswer("writeData");
        m_unsent.remove(written);
        return {QStringLiteral("writes as a second client"), written, {}, [](const ModelChange& change) {
                    return change.removed.isEmpty() && change.added.size() == 1
                               ? QString()
                               : QStringLiteral("A second client must add one value and replace none.");
                }};
    }

    Announced write()
    {
        const QString written = key();
        const QString sentence = part<ElidedLabel>("writeEffect")->whole();
        const bool isFresh = m_freshKey == written;
        QTest::keyClick(part<QLineEdit>("writeTtl"), Qt::Key_Return);
        awaitAnswer("writeData");
        if (sentence.startsWith(u"A conflict:"))
            return {QStringLiteral("is refused"), {}, sentence};
        const bool isWarned = part<QLabel>("outcome")->property("role").toString() == u"warning";
        const std::optional<QString> typed =
            m_unsent.contains(written) ? std::optional(m_unsent.take(written)) : std::nullopt;
        return {QStringLiteral("writes"), written, sentence, [=, this](const ModelChange& change) {
                    m_freshKey = written;
                    if (change.added.size() != 1 || (typed && change.added.first().value != typed->toUtf8()))
                        return QStringLiteral("The value in the form was not stored.");
                    if (change.versions > 1 && (isFresh || !isWarned))
                        return isFresh ? QStringLiteral("Writing again has made a conflict.")
                                       : QStringLiteral("A conflict was shown as a success.");
                    return problemOfValues(sentence, change) + problemOfTtl(sentence, change);
                }};
    }

    static QString problemOfValues(const QString& sentence, const ModelChange& change)
    {
        static const QRegularExpression replaces(
            QStringLiteral("^Replaces (?:“([a-z0-9]*).*”|([0-9]+) siblings)"));
        const QRegularExpressionMatch match = replaces.match(sentence);
        const bool keeps = sentence.startsWith(u"Keeps the value.");
        const qsizetype most = keeps || match.hasMatch() ? std::max(1, match.captured(2).toInt()) : 0;
        if (change.removed.size() > most)
            return QStringLiteral("More values were replaced than announced.");
        const QByteArray& value = change.added.first().value;
        for (const ClientSibling& old : change.removed) {
            if (keeps ? old.value != value : !old.value.startsWith(match.captured(1).toUtf8()))
                return QStringLiteral("The value %1 was lost.").arg(QString::fromLatin1(old.value));
            const bool isSaid = sentence.contains(u"empty value") || sentence.contains(u"and leaves");
            if (value.isEmpty() && !old.value.isEmpty() && !isSaid)
                return QStringLiteral("The value was emptied.");
        }
        return {};
    }

    static QString problemOfTtl(const QString& sentence, const ModelChange& change)
    {
        const std::chrono::seconds ttl = change.added.first().ttl;
        const QString given = sentence.section(QStringLiteral("Expires in "), 1).section(u'.', 0, 0);
        const auto isKept = [ttl](const ClientSibling& old) { return KeyModel::isAlike(old.ttl, ttl); };
        bool isAnnounced = std::ranges::all_of(change.removed, isKept) &&
                           (ttl.count() > 0) == sentence.endsWith(u"Keeps the expiry.");
        if (!given.isEmpty())
            isAnnounced = KeyModel::isAlike(ttl, parseTtl(given).value_or(std::chrono::seconds(0)));
        else if (sentence.endsWith(u"Removes the expiry."))
            isAnnounced = ttl.count() == 0;
        return isAnnounced ? QString() : QStringLiteral("The TTL has become %1 s.").arg(ttl.count());
    }

    FormsPanel& m_forms;
    KeyModel& m_model;
    QMap<QString, QString> m_unsent; // by key
    QString m_freshKey;              // was read or written in the form, and has not changed since
};

} // namespace ringmaster
