// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/forms/strict_acts.h"

#include "nodecore/admin/bulk/write_name.h"
#include "nodecore/base/decimal.h"
#include "ui/session/access/permissions.h"

#include <QCheckBox>
#include <QHBoxLayout>
#include <QLineEdit>

namespace ringmaster {

using namespace Qt::StringLiterals;

QString incrementCommand(const IncrementOrder& order, const QStringList& options, ClusterSource& source)
{
    QStringList incr = QStringList{u"incr"_s} + options;
    if (order.by != 1)
        incr << u"--by=%1"_s.arg(order.by);
    if (order.ttl.count() > 0)
        incr << u"--ttl"_s << u"%1s"_s.arg(order.ttl.count());
    return ringctlLine(source, incr + keyArguments(order.key.bytes()));
}

StrictActs::StrictActs(CommandLink::Script command, QWidget* parent)
    : QWidget(parent)
    , m_ifAbsent(new QCheckBox(tr("Only if absent"), this))
    , m_increment(new QPushButton(tr("Increment by"), this))
    , m_step(new QLineEdit(u"1"_s, this))
{
    constexpr int stepWidth = 56;
    m_ifAbsent->setObjectName(u"onlyIfAbsent"_s);
    m_ifAbsent->setToolTip(tr("The write fails if the key has a value, as when a lock is taken."));
    m_increment->setObjectName(u"increment"_s);
    m_increment->setProperty("kind", u"bare"_s);
    m_increment->setToolTip(tr("Adds to the stored number. An absent key counts as 0."));
    m_step->setMaximumWidth(stepWidth);
    auto* link = new CommandLink(std::move(command), this);
    link->setObjectName(u"incrementCommand"_s);
    auto* layout = new QHBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(4);
    layout->addWidget(m_ifAbsent);
    layout->addStretch(1);
    layout->addWidget(m_increment);
    layout->addWidget(m_step);
    layout->addWidget(link);
    connect(m_ifAbsent, &QCheckBox::toggled, this, &StrictActs::conditionChanged);
    connect(m_increment, &QPushButton::clicked, this, &StrictActs::incrementAsked);
    connect(m_step, &QLineEdit::returnPressed, m_increment, &QPushButton::click);
}

bool StrictActs::isOnlyIfAbsent() const
{
    return m_ifAbsent->isChecked();
}

void StrictActs::dropCondition()
{
    m_ifAbsent->setChecked(false);
}

std::optional<qint64> StrictActs::step() const
{
    return exactDecimal(m_step->text().trimmed().toUtf8());
}

void StrictActs::setRefusal(const QString& reason)
{
    setAllowed(m_ifAbsent, reason);
    setAllowed(m_increment, reason);
}

PendingCall StrictActs::increment(NodeClient& client, const IncrementOrder& order,
                                  ClientCallback<ClientValue> done)
{
    const bool isRetry = std::exchange(m_inDoubt, order) == order;
    if (!isRetry)
        m_idempotencyId = newWriteName();
    const auto take = [this, isRetry, done = std::move(done)](ClientResult<ClientValue> sum) {
        if (sum || !(isRetry || sum.error().mayExist))
            m_inDoubt.reset();
        else
            sum.error().message += u' ' + tr("If you repeat the increment now, it counts only once.");
        done(std::move(sum));
    };
    auto call = std::make_unique<QObject>();
    client.increment(order.key, order.by, order.ttl, {.idempotencyId = m_idempotencyId, .trace = true},
                     call.get(), take);
    return call;
}

} // namespace ringmaster
