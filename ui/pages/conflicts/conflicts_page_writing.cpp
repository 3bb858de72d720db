// SPDX-License-Identifier: GPL-3.0-or-later
// ConflictsPage: writes the merge.
#include "nodecore/admin/bulk/write_name.h"
#include "ui/pages/conflicts/conflicts_page.h"
#include "ui/pages/conflicts/merge_card.h"

namespace ringmaster {

void ConflictsPage::write()
{
    if (m_writing || !m_value)
        return;
    WriteOrder order{
        *m_key, m_merge->value(), m_value->context, {}, m_order ? m_order->idempotencyId : QByteArray()};
    order.ttl = m_merge->ttl();
    if (m_order != order)
        order.idempotencyId = newWriteName();
    m_order = order;
    m_merge->setBusy(true);
    if (m_merge->deletesKey())
        return deleteKey(order);
    m_writing = m_context.session.source().port().write(
        order, [this](const ClientResult<ClientValue>& answer) { wrote(answer); });
}

void ConflictsPage::deleteKey(const WriteOrder& order)
{
    // The suffix keeps the delete from passing as a retry of the write of an empty value.
    ClientOptions options;
    options.idempotencyId = order.idempotencyId + "-delete";
    m_writing = std::make_unique<QObject>();
    m_context.session.source().client().remove(
        order.key, order.context, options, m_writing.get(),
        [this](const ClientResult<ClientValue>& answer) { wrote(answer); });
}

void ConflictsPage::wrote(const ClientResult<ClientValue>& answer)
{
    finish(m_writing);
    m_merge->setBusy(false);
    if (!answer)
        return m_merge->setFoot(
            (answer.error().mayExist
                 ? tr("It may have been written: %1 Your text is still here; you can try again.")
                 : tr("It was not written: %1 Your text is still here; try again."))
                .arg(answer.error().message));
    m_order.reset();
    take(*answer);
    m_context.say(
        m_value->siblings.size() > 1
            ? tr("The merge is written. Somebody wrote the key meanwhile, so there is another sibling.")
        : m_value->siblings.isEmpty() ? tr("The key is deleted.")
                                      : tr("The merge is written; the key has one value again."));
    m_context.session.selectRead(*m_key, *m_value);
    showConflict();
    askHistories();
    m_scan.scanNow();
}

} // namespace ringmaster
