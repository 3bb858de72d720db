// SPDX-License-Identifier: GPL-3.0-or-later
// The left panel of the original web GUI: key, value, optional write quorum, vector clock and TTL, "Write
// data", and a row for each sibling that the key has after the write.
//
// A clock that was copied from a row belongs to that row's key, and is removed when the key field changes.
// Copying it also fills in the rest of the row's TTL, so that an edit keeps the TTL.
#pragma once

#include "ui/theme/theme.h"
#include "ui/widgets/forms/request_form.h"
#include "ui/widgets/forms/seen_contexts.h"

namespace ringmaster {

class ValueEdit;

class WriteForm : public RequestForm {
    Q_OBJECT
public:
    // port and theme: must outlive the form.
    WriteForm(KeyValuePort& port, const Theme& theme, QWidget* parent = nullptr);

    // Fills in a clock and the key that it belongs to.
    void useClock(const QString& key, const SiblingClock& clock);
    // An answer was displayed, so its clocks can be used for writes.
    void remember(const ringmaster::Key& key, const ringmaster::ClientValue& value)
    {
        m_seen.remember(key, value);
    }

private:
    QWidget* makeFileLink();
    void askForFile();
    void dropClockOfOtherKey();
    void dropWrittenValue();
    void clockChanged(const QString& clock);
    Send prepare(const Key& key, std::optional<int> quorum) override;
    bool holdsInput() const override;
    void take(const Key& key, const ClientValue& value) override;
    void setIdempotencyId(WriteOrder& order);

    KeyValuePort& m_port;
    SeenContexts m_seen;
    QString m_clockOf; // key of the row from which the clock was copied; empty: it was typed
    std::optional<WriteOrder> m_unanswered; // the last write, until it is known to be carried out
    std::optional<WriteOrder> m_written;    // the last one that was answered
    ValueEdit* m_value;
    QLineEdit* m_clock;
    QLineEdit* m_ttl;
};

} // namespace ringmaster
