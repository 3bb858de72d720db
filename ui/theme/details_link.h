// SPDX-License-Identifier: GPL-3.0-or-later
// The link "Details", which is checked while the details are shown.
#pragma once

#include <QPushButton>

namespace ringmaster {

class DetailsLink : public QPushButton {
    Q_OBJECT
public:
    // accessibleName: says whose details these are.
    DetailsLink(const QString& accessibleName, QWidget* parent, const QString& text = tr("Details"))
        : QPushButton(parent)
    {
        setAccessibleName(accessibleName);
        setProperty("kind", QStringLiteral("bare"));
        setCheckable(true);
        const auto showState = [this, text] { setText((isChecked() ? tr("%1 ▴") : tr("%1 ▾")).arg(text)); };
        connect(this, &QPushButton::toggled, this, showState);
        showState();
    }
};

} // namespace ringmaster
