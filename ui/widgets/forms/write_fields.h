// SPDX-License-Identifier: GPL-3.0-or-later
// The fields of the Write form that belong to one key: value, TTL, content type and clock. Fills them from an
// answer, tells that from what the user has typed, and keeps unsent input for its key. GUI thread.
#pragma once

#include "ui/widgets/forms/key_answer.h"
#include "ui/widgets/forms/sibling_row.h"
#include "ui/widgets/forms/value_edit.h"

#include <optional>

class QLineEdit;

namespace ringmaster {

class WriteFields {
public:
    // A clock that was taken from an answer.
    struct Carried {
        QString words; // as the field shows it
        SiblingClock clock;
        QByteArray context;
        std::optional<KeyAnswer> answer; // that the clock is from
        QString side; // the node that has answered during a split; empty if the network was whole
    };

    struct Widgets {
        ValueEdit* value;
        QLineEdit* ttl;
        QLineEdit* contentType;
        QLineEdit* clock;
    };
    // What stands in the fields of the value.
    struct Input {
        QByteArray value;
        QString ttl;
        QString contentType;
        friend bool operator==(const Input&, const Input&) = default;
    };

    // The widgets must outlive this object.
    explicit WriteFields(const Widgets& widgets);

    // Takes a clock of the answer, and the value, the TTL and the type of the siblings that it covers. What
    // the user has typed stays.
    void fill(const KeyAnswer& answer, const SiblingClock& clock, const ClusterFacts& facts);
    // The cluster has stored this input, so it is not unsent input of the key.
    void markSent(const QString& key, const Input& sent, bool isShown);
    // After an increment: marks a typed TTL as sent if the sum has it. Returns false if one stays unsent.
    bool confirmTtl(const ClientValue& sum);
    // Empties the fields. Returns true if they held input, which is then kept for the key.
    bool setAside(const QString& key);
    // Brings back the input that was kept for the key. Returns false if there is none, or if the fields hold
    // input.
    bool restore(const QString& key);
    // Call this when the value has changed. A type that the user has not typed follows a picture's format.
    void followValue();
    void dropClock();
    void countDown(); // updates the text of a TTL that came with the clock

    // Returns null unless the clock field shows the clock that fill() has taken.
    const Carried* carried() const;
    Input input() const;
    QString clockText() const; // trimmed
    bool hasValue() const { return m_value->holdsBytes() || !m_value->bytes().isEmpty(); }
    bool hasTypedValue() const { return m_value->bytes() != m_filled.value; }
    bool hasTypedType() const;
    bool keepsExpiry() const { return !hasTypedTtl(); }
    // A value, a TTL or a type was typed, and would be lost with the fields.
    bool holdsUnsent() const;
    // Returns the keys for which setAside() has kept input, the latest first.
    QStringList keysSetAside() const;
    // A field differs from what fill() has put there.
    bool holdsInput() const;
    // 0: the value does not expire. A TTL that came with the clock keeps the time of the expiry.
    [[nodiscard]] Result<std::chrono::seconds> ttl() const;
    qint64 keptExpiresMs() const; // see WholeValue::expiresMs
    // Empty: none. A type that came with the clock is returned as it is stored.
    [[nodiscard]] Result<QByteArray> contentType() const;

private:
    // What fill() has put into the fields.
    struct Filled {
        QByteArray value;
        QString contentType;
        QString ttlText;
        std::chrono::seconds ttl{0};
        qint64 expiresMs = 0;
        std::chrono::steady_clock::time_point ttlSince;
        Carried carried;
    };
    struct Draft {
        QString key;
        ValueEdit::Content value;
        QString ttl;
        QString contentType;
        QString clock;
        Filled filled;
    };

    void markTtlSent();
    bool hasTypedTtl() const;
    std::chrono::seconds ttlLeft() const;
    void showTtlLeft();

    ValueEdit* m_value;
    QLineEdit* m_ttl;
    QLineEdit* m_type;
    QLineEdit* m_clock;
    Filled m_filled;
    QString m_followedType; // what followValue() has last put into the field
    QList<Draft> m_drafts;  // the latest is first
};

} // namespace ringmaster
