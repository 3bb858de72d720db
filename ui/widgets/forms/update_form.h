// SPDX-License-Identifier: GPL-3.0-or-later
// Sends one update to a counter, a set or a map, which creates the key if it has no value. An update needs
// no clock, so both sides of a split take it as it is.
#pragma once

#include "ui/theme/theme.h"
#include "ui/widgets/forms/request_form.h"

namespace ringmaster {

class ChoiceRow;
class DraftGuard;
class UpdateFields;

class UpdateForm : public RequestForm {
    Q_OBJECT
public:
    // theme: must outlive the form. It can send only after setSession().
    explicit UpdateForm(const Theme& theme, QWidget* parent = nullptr);

    // The window has learned what the selected key holds. If that is this form's key, it takes the kind once.
    void offerValue(const Key& key, const ClientValue& value);
    // True if the key in the field is known to hold a counter, a set or a map.
    bool knowsKind() const;
    void focusChange();

private:
    void chooseKind(int index);
    void setKind(crdt::Type kind);
    void followKey();
    void dropExpiryOfOtherKey();
    // The TTL in the field; 0 keeps the key's expiry.
    Result<std::chrono::seconds> ttl() const;

    Send prepare(const Key& key, std::optional<int> quorum) override;
    QString command(const Key& key, const QStringList& options) const override;
    bool holdsInput() const override;
    void take(const KeyAnswer& answer) override;
    void followFacts(bool isChoice) override;

    ChoiceRow* m_kinds;
    ChoiceRow* m_acts;
    UpdateFields* m_fields;
    DraftGuard* m_guard;
    crdt::Update m_sent; // the last one
    QLineEdit* m_ttl = nullptr;
    RequestButton* m_send = nullptr;
    std::optional<std::pair<Key, crdt::Type>> m_offered;
};

} // namespace ringmaster
