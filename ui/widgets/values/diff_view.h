// SPDX-License-Identifier: GPL-3.0-or-later
// Shows how a value differs from the values that it replaces: JSON by its fields and items, as the merge
// compares it, and anything else line by line. Bytes that are no text are compared as hex.
#pragma once

#include "ui/widgets/values/side_by_side.h"

namespace ringmaster {

class DiffView : public SideBySide {
    Q_OBJECT
public:
    // theme: must outlive the view.
    explicit DiffView(const Theme& theme, QWidget* parent = nullptr);

    // values: one for each title, and the new one last. A missing value is an absent key.
    // The same values again keep their open folds and the place.
    void setValues(const QStringList& titles, const QList<PartContent>& values);

private:
    QStringList m_titles;
    QList<PartContent> m_values;
};

} // namespace ringmaster
