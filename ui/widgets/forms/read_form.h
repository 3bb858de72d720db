// SPDX-License-Identifier: GPL-3.0-or-later
// The right panel of the original web GUI: key, read quorum, "Get data", and a row per sibling.
#pragma once

#include "ui/theme/theme.h"
#include "ui/widgets/forms/request_form.h"

namespace ringmaster {

class ReadForm : public RequestForm {
    Q_OBJECT
public:
    // port and theme: must outlive the form.
    ReadForm(KeyValuePort& port, const Theme& theme, QWidget* parent = nullptr);

    using RequestForm::submit;

private:
    Send prepare(const Key& key, std::optional<int> quorum) override;
    QString command(const Key& key, const QStringList& options) const override;

    KeyValuePort& m_port;
};

} // namespace ringmaster
