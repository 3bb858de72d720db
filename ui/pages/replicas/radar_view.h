// SPDX-License-Identifier: GPL-3.0-or-later
// The resurrection radar: the deleted keys that still have a tombstone, and the Radar of one key.
#pragma once

#include "ui/pages/page.h"
#include "ui/pages/replicas/radar.h"
#include "ui/session/member_poll.h"

class QCheckBox;
class QLabel;
class QLineEdit;

namespace ringmaster {

class ElidedLabel;
class TextTable;

class RadarView : public QWidget {
    Q_OBJECT
public:
    RadarView(const PageContext& context, QWidget* parent);

    void showKey(const Key& key);

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    QWidget* buildList();
    QWidget* buildRadar();
    QWidget* buildDetails(QWidget* parent);
    void watchKey();
    void showTombstones();
    void showRadar();

    const PageContext m_context;
    MemberPoll<ClientCopiesPage> m_tombstones;
    MemberPoll<ClientReapState> m_states;
    std::optional<Key> m_key;

    QLineEdit* m_field = nullptr;
    TextTable* m_list = nullptr;
    QCheckBox* m_showsTestKeys = nullptr;
    QLabel* m_listNote = nullptr;
    ElidedLabel* m_keyName = nullptr;
    QLabel* m_headline = nullptr;
    QLabel* m_explanation = nullptr;
    QWidget* m_details = nullptr;
    TextTable* m_steps = nullptr;
    TextTable* m_voters = nullptr;
    QLabel* m_threats = nullptr;
};

} // namespace ringmaster
