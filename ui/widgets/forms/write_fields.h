// SPDX-License-Identifier: GPL-3.0-or-later
// The fields of the Write form that belong to one key: value, TTL and vector clock. Fills them from an
// answer, tells that from what the user has typed, and keeps unsent input for its key. GUI thread.
#pragma once

#include "ui/widgets/forms/key_answer.h"
#include "ui/widgets/forms/rails_text.h"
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

    // The widgets must outlive this object.
    WriteFields(ValueEdit* value, QLineEdit* ttl, QLineEdit* clock);

    // Takes a clock of the answer, and the value and the TTL of the siblings that it covers. A value or a TTL
    // that the user has typed stays.
    void fill(const KeyAnswer& answer, const SiblingClock& clock, const ClusterFacts& facts);
    // The cluster has stored this value and TTL, so they are not unsent input of the key.
    void markSent(const QString& key, const QByteArray& value, const QString& ttl, bool isShown);
    // Empties the fields. Returns true if they held input, which is then kept for the key.
    bool setAside(const QString& key);
    // Brings back the input that was kept for the key. Returns false if there is none, or if the fields hold
    // input.
    bool restore(const QString& key);
    void dropClock();
    void countDown(); // updates the text of a TTL that came with the clock

    // Returns null unless the clock field shows the clock that fill() has taken.
    const Carried* carried() const;
    bool hasTypedValue() const { return m_value->bytes() != m_filled.value; }
    bool keepsExpiry() const { return !hasTypedTtl(); }
    // A value or a TTL was typed, and would be lost with the fields.
    bool holdsUnsent() const;
    // Returns the keys for which setAside() has kept input, the latest first.
    QStringList keysSetAside() const;
    // A field differs from what fill() has put there.
    bool holdsInput() const;
    // 0: the value does not expire. A TTL that came with the clock keeps the time of the expiry.
    [[nodiscard]] Result<std::chrono::seconds> ttl() const;

private:
    // What fill() has put into the fields.
    struct Filled {
        QByteArray value;
        QString ttlText;
        std::chrono::seconds ttl{0};
        std::chrono::steady_clock::time_point ttlSince;
        Carried carried;
    };
    struct Draft {
        QString key;
        ValueEdit::Content value;
        QString ttl;
        QString clock;
        Filled filled;
    };

    bool hasTypedTtl() const;
    std::chrono::seconds ttlLeft() const;
    void showTtlLeft();

    ValueEdit* m_value;
    QLineEdit* m_ttl;
    QLineEdit* m_clock;
    Filled m_filled;
    QList<Draft> m_drafts; // the latest is first
};

} // namespace ringmaster
