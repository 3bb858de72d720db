// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/forms/read_form.h"

#include "ui/widgets/command/command_link.h"
#include "ui/widgets/forms/request_button.h"

namespace ringmaster {

ReadForm::ReadForm(KeyValuePort& port, const Theme& theme, QWidget* parent)
    : RequestForm({.name = QStringLiteral("read"),
                   .verb = tr("Read"),
                   .letter = QLatin1Char('R'),
                   .quorum = &ClusterSnapshot::readQuorum,
                   .cancelled = tr("Cancelled.")},
                  parent)
    , m_port(port)
{
    addQuorum(tr("Read quorum"));
    auto* button = new RequestButton(tr("Get data"), QStringLiteral("primary"), theme, this);
    button->setObjectName(QStringLiteral("getData"));
    addButton(button, tr("Siblings read"));
}

RequestForm::Send ReadForm::prepare(const Key& key, std::optional<int> quorum)
{
    return [this, key, quorum](ClientCallback<ClientValue> done) {
        return m_port.read({.key = key, .quorum = quorum}, std::move(done));
    };
}

QString ReadForm::command(const Key& key, const QStringList& options) const
{
    return ringctlLine(*source(), QStringList{QStringLiteral("get")} + options + keyArguments(key.bytes()));
}

} // namespace ringmaster
