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
        const int dice = key().isEmpty() ? 0 : m_model.below(22);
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
        if (dice >= 20)
            return typeType();
        if (dice < 14) {
            m_freshKey.clear();
            typeOver(part<QLineEdit>("vectorClock"), {});
            return {QStringLiteral("clears the clock")};
        }
        return dice < 15 && part<QPushButton>("writeWithoutClock")->isVisibleTo(m_forms.writeForm())
                   ? writeWithoutClock()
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
            typeOver(part<QLineEdit>("writeType"), {});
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

    Announced typeType()
    {
        const QString type = m_model.below(4) == 0 ? QString() : m_model.newType(key());
        typeOver(part<QLineEdit>("writeType"), type);
        return {QStringLiteral("types the type ") + type};
    }

    static QString roleOfOutcome(const QWidget* form)
    {
        return form->findChild<QLabel*>(QStringLiteral("outcome"))->property("role").toString();
    }

    Announced read()
    {
        const QString typed = m_model.anyKey();
        typeOver(part<QLineEdit>("readKey"), typed);
        QTest::keyClick(part<QLineEdit>("readKey"), Qt::Key_Return);
        awaitAnswer("getData");
        if (typed == key() && roleOfOutcome(m_forms.readForm()) != u"bad")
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

    Announced writeWithoutClock()
    {
        const QString written = key();
        part<QPushButton>("writeWithoutClock")->click();
        awaitAnswer("writeData");
        const bool hasFailed = roleOfOutcome(m_forms.writeForm()) == u"bad";
        const bool mayAddNothing = std::exchange(m_mayExist, hasFailed) || hasFailed;
        if (!hasFailed)
            m_unsent.remove(written);
        return {QStringLiteral("writes as a second client"),
                written,
                {},
                [=](const ModelChange& change) {
                    return change.removed.isEmpty() && (change.added.size() == 1 || mayAddNothing)
                               ? QString()
                               : QStringLiteral("A second client must add one value and replace none.");
                },
                {},
                hasFailed};
    }

    // A write from the form, as its user has seen it.
    struct SeenWrite {
        QString sentence;
        std::optional<QString> typedValue;
        QString type;
        bool isFresh = false; // the form had the key's latest clock
        bool isRetry = false;
        QString outcome = {}; // its role
    };

    Announced write()
    {
        const QString written = key();
        SeenWrite seen{.sentence = part<ElidedLabel>("writeEffect")->whole(),
                       .typedValue =
                           m_unsent.contains(written) ? std::optional(m_unsent.value(written)) : std::nullopt,
                       .type = part<QLineEdit>("writeType")->text(),
                       .isFresh = m_freshKey == written,
                       .isRetry = m_mayExist};
        QTest::keyClick(part<QLineEdit>("writeTtl"), Qt::Key_Return);
        awaitAnswer("writeData");
        if (seen.sentence.startsWith(u"A conflict:"))
            return {QStringLiteral("is refused"), {}, seen.sentence};
        seen.outcome = roleOfOutcome(m_forms.writeForm());
        if (seen.outcome == u"secondary" && readsFirst(seen.sentence))
            return {QStringLiteral("gets what the key has"), {}, seen.sentence};
        const bool hasFailed = seen.outcome == u"bad";
        const bool isRefused = !part<QLabel>("vectorClockError")->text().isEmpty();
        if (isRefused && KeyModel::isStrict(written) && !seen.isFresh)
            return {QStringLiteral("is refused by the strict key"), {}, seen.sentence};
        m_mayExist = hasFailed;
        if (!hasFailed)
            m_unsent.remove(written);
        const auto check = [=, this](const ModelChange& change) {
            m_freshKey = hasFailed || seen.isRetry ? QString() : written;
            return (hasFailed || seen.isRetry) && change.isEmpty() ? QString() : problemOfWrite(seen, change);
        };
        return {.act = QStringLiteral("writes"),
                .key = written,
                .sentence = seen.sentence,
                .check = check,
                .hasFailed = hasFailed};
    }

    static bool readsFirst(const QString& sentence)
    {
        return sentence.startsWith(u"Keeps any value.") || sentence.startsWith(u"Fetches the value");
    }

    static QString problemOfWrite(const SeenWrite& seen, const ModelChange& change)
    {
        if (change.added.size() != 1 ||
            (seen.typedValue && change.added.first().value != seen.typedValue->toUtf8()))
            return QStringLiteral("The value in the form was not stored.");
        if (change.versions > 1 && seen.isFresh)
            return QStringLiteral("Writing again has made a conflict.");
        if (change.versions > 1 && seen.outcome == u"good")
            return QStringLiteral("A conflict was shown as a success.");
        const QByteArray& type = change.added.first().contentType;
        const auto isKept = [&](const ClientSibling& old) { return old.contentType == type; };
        const bool saysType = seen.sentence.contains(u"the type.");
        if ((type != seen.type.toUtf8() && (saysType || !readsFirst(seen.sentence))) ||
            !(saysType || std::ranges::all_of(change.removed, isKept)))
            return QStringLiteral("The type has become “%1”.").arg(QString::fromLatin1(type));
        // Such a write creates a strict key that was deleted meanwhile.
        const bool saysTtl = !seen.sentence.startsWith(u"Replaces nothing");
        return problemOfValues(seen.sentence, change) +
               (saysTtl ? problemOfTtl(seen.sentence, change) : QString());
    }

    static QString problemOfValues(const QString& sentence, const ModelChange& change)
    {
        static const QRegularExpression replaces(
            QStringLiteral("^Replaces (?:“([a-z0-9]*).*”|([0-9]+) siblings)"));
        const QRegularExpressionMatch match = replaces.match(sentence);
        const bool keeps =
            sentence.startsWith(u"Keeps the value.") || sentence.startsWith(u"Keeps any value.");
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
        bool isAnnounced =
            std::ranges::all_of(change.removed, isKept) &&
            (readsFirst(sentence) || (ttl.count() > 0) == sentence.endsWith(u"Keeps the expiry."));
        if (!given.isEmpty())
            isAnnounced = KeyModel::isAlike(ttl, parseTtl(given).value_or(std::chrono::seconds(0)));
        else if (sentence.endsWith(u"Removes the expiry."))
            isAnnounced = ttl.count() == 0;
        return isAnnounced ? QString() : QStringLiteral("The TTL has become %1 s.").arg(ttl.count());
    }

    FormsPanel& m_forms;
    KeyModel& m_model;
    QMap<QString, QString> m_unsent; // by key
    bool m_mayExist = false;         // the last write has failed, so its retry may find it done
    QString m_freshKey;              // was read or written in the form, and has not changed since
};

} // namespace ringmaster
