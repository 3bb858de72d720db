// SPDX-License-Identifier: GPL-3.0-or-later
// Opens a SettingsForm in a dialog, for forms that have no room for one.
#pragma once

#include "ui/widgets/settings/settings_form.h"

#include <QPushButton>

namespace ringmaster {

class SettingsButton : public QPushButton {
    Q_OBJECT
public:
    SettingsButton(NodeSettings settings, OptionFilter isOffered, QWidget* parent);

    const NodeSettings& settings() const { return m_settings; }

Q_SIGNALS:
    void edited();

private:
    void openForm();
    void showCount();

    NodeSettings m_settings;
    OptionFilter m_isOffered;
};

} // namespace ringmaster
