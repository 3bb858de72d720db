// SPDX-License-Identifier: GPL-3.0-or-later
// The left panel of the original web GUI: key, value, optional write quorum, vector clock, TTL and type,
// "Write data", and a row for each sibling that the key has after the write.
//
// After a read or a write, the fields hold the key's whole value and clock, so the next write replaces that
// version and changes only what the user has changed. A sentence above the button says what the write will
// do. From then on the fields belong to that key: another key gets empty fields, and unsent input returns
// with its own key.
//
// A write without a clock replaces nothing: an ordinary key gets a sibling, and a strict key is only created.
// Without a value too, the form reads the key first, and changes only the TTL or the type that was typed.
//
// During a split the form is a client of one side: with another side it takes the version of that side.
// A typed value gets that clock unasked only if the form has shown all that the clock replaces.
#pragma once

#include "ui/theme/theme.h"
#include "ui/widgets/forms/request_form.h"
#include "ui/widgets/forms/side_reads.h"
#include "ui/widgets/forms/strict_acts.h"
#include "ui/widgets/forms/unanswered_write.h"
#include "ui/widgets/forms/write_plan.h"

#include <QLineEdit>
#include <QTimer>

class QPushButton;

namespace ringmaster {

class ElidedLabel;

class WriteForm : public RequestForm {
    Q_OBJECT
public:
    // port and theme: must outlive the form.
    WriteForm(KeyValuePort& port, const Theme& theme, QWidget* parent = nullptr);

    // Takes the answer's key, and one of its clocks.
    void useClock(const KeyAnswer& answer, const SiblingClock& clock);
    // The Read form has displayed this answer. If it is about this form's key, the form takes its clock.
    void takeRead(const Key& key, const ClientValue& value);
    // The window has learned what the selected key holds. If that is this form's key, the form takes the
    // clock unless it holds input, or keeps to its own.
    void offerValue(const Key& key, const ClientValue& value);
    // One of two clients has only the clocks of its own reads and writes.
    void setKeepsToOwnClocks(bool keeps) { m_keepsToOwnClocks = keeps; }
    void acceptDrawnClocks(const Key& key, const KeyClocks& clocks) { m_seen.setDrawn(key, clocks); }
    void withdrawOffer() { m_selected.reset(); }
    // Nothing tells the form any more what a key holds that only the selection has brought. The form gives up
    // that key, unless it holds input.
    void dropOfferedKey();
    void focusValue();
    // Returns the keys for which the user has typed input and not sent it. A key without a name is empty.
    QStringList unsentKeys() const
    {
        return (holdsInput() ? QStringList{keyField()->text()} : QStringList()) + m_fields->keysSetAside();
    }

Q_SIGNALS:
    void heldChanged(const ringmaster::UserPort::Held& held); // also if it has not

private:
    enum class Act { Write, WriteWithoutClock, Increment };

    QString draftName() const;
    void addActs();
    void submitAs(Act act);
    QPushButton* makeLink(const QString& text, const char* name, const QString& toolTip);
    void connectFields();
    void changeKey();
    void carry(const KeyAnswer& answer, const SiblingClock& clock);
    void carryAll(const KeyAnswer& answer);
    void lookUp();
    PendingCall readInBackground(const Key& key, ClientCallback<ClientValue> done);
    bool followSide(); // returns true if the clock was from another side
    bool takeOwnRead(const Key& key, const ClientValue& value); // returns false if it leaves the clock out
    bool awaitsSide() const;
    bool isOnlyIfAbsent() const;
    void writeAfterRead(const Key& key, const ClientValue& value);
    void announce();
    WritePlan planFor(const Key& key) const;
    Send refuse(QWidget* field, const QString& message);
    std::optional<IncrementOrder> incrementOrder() const; // nothing if a field is invalid
    Send prepareIncrement();

    Send prepare(const Key& key, std::optional<int> quorum) override;
    QString command(const Key& key, const QStringList& options) const override;
    bool holdsInput() const override { return m_fields->holdsUnsent(); }
    void take(const KeyAnswer& answer) override;
    void takeFailure(const Key& key, const ClientError& error) override;
    void aboutToSetKey() override;
    void followFacts(bool isChoice) override;

    KeyValuePort& m_port;
    SeenContexts m_seen;
    SplitAncestors m_ancestors;
    std::optional<WriteFields> m_fields;
    QString m_owner;                     // the key that the fields belong to; empty: none yet
    std::optional<KeyAnswer> m_known;    // the latest answer about the key in the field
    std::optional<KeyAnswer> m_selected; // the latest offer
    bool m_isOffered = false;            // m_known has come from an offer
    bool m_keepsToOwnClocks = false;
    bool m_isUnchosen = false;  // the clock covers several values, and the user has not chosen it
    Act m_act = Act::Write;     // while a request is prepared
    bool m_isKeyChosen = false; // the window is setting the key
    bool m_wantsSide = false;   // the next answer of the chosen side fills the fields
    UnansweredWrite m_unanswered;
    WriteFields::Input m_sent; // the fields at the last write
    QString m_sentThrough;     // the chosen node at that write
    QTimer m_typingPause;
    PendingCall m_lookUp;
    ValueEdit* m_value;
    QLineEdit* m_clock;
    QLineEdit* m_ttl;
    QLineEdit* m_type;
    ElidedLabel* m_effect;
    RequestButton* m_write;
    QPushButton* m_withoutClock;
    QPushButton* m_useKeysClock;
    StrictActs* m_strict;
};

} // namespace ringmaster
