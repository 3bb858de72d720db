// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/forms/strict_acts.h"

#include "nodecore/admin/bulk/write_name.h"
#include "nodecore/base/decimal.h"
#include "ui/session/access/permissions.h"
#include "ui/session/writes/key_writer.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"

#include <QCheckBox>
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
    , m_increment(makeButton({}, this, "increment"))
    , m_step(new QLineEdit(u"1"_s, this))
    , m_startAnew(makeButton(tr("Start anew"), this, "incrementAnew"))
{
    constexpr int stepWidth = 56;
    m_ifAbsent->setObjectName(u"onlyIfAbsent"_s);
    m_ifAbsent->setToolTip(tr("The write fails if the key has a value, as when a lock is taken."));
    m_increment->setProperty("kind", u"bare"_s);
    m_increment->setToolTip(tr("Adds to the stored number. An absent key counts as 0."));
    m_step->setMaximumWidth(stepWidth);
    m_startAnew->setProperty("kind", u"bare"_s);
    m_startAnew->setToolTip(tr("Forgets the unconfirmed increment, which may have counted."));
    // The step is hidden while an increment waits for its repetition. The command would then count again.
    new PartCommand(tr("Increment"), std::move(command), m_step);
    QHBoxLayout* layout = bareRow(this, 4);
    layout->addWidget(m_ifAbsent);
    layout->addStretch(1);
    layout->addWidget(m_increment);
    layout->addWidget(m_step);
    layout->addWidget(m_startAnew);
    connect(m_ifAbsent, &QCheckBox::toggled, this, &StrictActs::conditionChanged);
    connect(m_increment, &QPushButton::clicked, this, &StrictActs::incrementAsked);
    connect(m_step, &QLineEdit::returnPressed, m_increment, &QPushButton::click);
    connect(m_startAnew, &QPushButton::clicked, this, &StrictActs::startAnew);
    connect(m_ifAbsent, &QCheckBox::toggled, this, &StrictActs::showState);
}

bool StrictActs::isOnlyIfAbsent() const
{
    return m_ifAbsent->isChecked();
}

void StrictActs::dropCondition()
{
    m_ifAbsent->setChecked(false);
}

void StrictActs::setKey(const std::optional<Key>& key, const QString& refusal)
{
    m_key = key;
    m_refusal = refusal;
    showState();
    setVisible(key.has_value());
}

const StrictActs::OpenOrder* StrictActs::openOrder() const
{
    const auto found = m_key ? m_open.find(m_key->bytes()) : m_open.end();
    return found == m_open.end() ? nullptr : &*found;
}

std::optional<IncrementOrder> StrictActs::order(std::chrono::seconds ttl) const
{
    if (const OpenOrder* open = openOrder())
        return open->order;
    const std::optional<qint64> step = exactDecimal(m_step->text().trimmed().toUtf8());
    if (!m_key || !step)
        return std::nullopt;
    return IncrementOrder{.key = *m_key, .by = *step, .ttl = ttl};
}

void StrictActs::startAnew()
{
    if (m_key)
        m_open.remove(m_key->bytes());
    showState();
    m_step->setFocus();
}

void StrictActs::showState()
{
    const bool repeats = openOrder() != nullptr && m_firstAttempt.isNull();
    const QString condition =
        isOnlyIfAbsent() ? tr("An increment has no condition. Clear “Only if absent”.") : QString();
    setAllowed(m_ifAbsent, m_refusal);
    setAllowed(m_increment, m_refusal.isEmpty() ? condition : m_refusal);
    m_increment->setText(repeats ? tr("Repeat increment") : tr("Increment by"));
    if (repeats && m_step->hasFocus())
        m_increment->setFocus();
    m_step->setVisible(!repeats);
    m_startAnew->setVisible(repeats);
}

PendingCall StrictActs::increment(KeyWriter& writer, NodeClient& client, const IncrementOrder& order,
                                  ClientCallback<ClientValue> done)
{
    const QByteArray key = order.key.bytes();
    const bool isRetry = m_open.contains(key);
    auto call = std::make_unique<QObject>();
    if (!isRetry) {
        m_open.insert(key, {order, newWriteName()});
        m_firstAttempt = call.get();
        connect(call.get(), &QObject::destroyed, this, &StrictActs::showState,
                Qt::QueuedConnection); // cancelled
    }
    const auto take = [this, key, isRetry, done = std::move(done)](ClientResult<ClientValue> sum) {
        if (sum || !(isRetry || sum.error().mayExist))
            m_open.remove(key);
        else if (m_open.contains(key))
            sum.error().message += u' ' + tr("If you repeat the increment now, it counts only once.");
        m_firstAttempt.clear();
        showState();
        done(std::move(sum));
    };
    writer.increment(client, order.key, order.by, order.ttl,
                     {.idempotencyId = m_open.constFind(key)->idempotencyId, .trace = true}, call.get(),
                     take);
    return call;
}

} // namespace ringmaster
