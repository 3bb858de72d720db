// SPDX-License-Identifier: GPL-3.0-or-later
// ConflictsPage: writes the merge, and opens the dialog for many keys.
#include "nodecore/admin/bulk/write_name.h"
#include "nodecore/client/client_ttl.h"
#include "ui/pages/conflicts/conflict_list.h"
#include "ui/pages/conflicts/conflict_view.h"
#include "ui/pages/conflicts/conflicts_page.h"
#include "ui/pages/conflicts/rule_dialog.h"
#include "ui/session/access/permissions.h"
#include "ui/session/words.h"
#include "ui/session/writes/key_writer.h"
#include "ui/widgets/command/command_link.h"
#include "ui/widgets/merge/merge_draft.h"

#include <QListView>

namespace ringmaster {

// A selection of several rows stays.
void ConflictsPage::showCurrentRow()
{
    QItemSelectionModel* selection = m_list->selectionModel();
    const QModelIndex row = m_key ? m_model->index(m_model->rowOf(m_key->bytes())) : QModelIndex();
    if (row != selection->currentIndex())
        selection->setCurrentIndex(row, selection->selectedRows().size() > 1
                                            ? QItemSelectionModel::NoUpdate
                                            : QItemSelectionModel::ClearAndSelect);
}

void ConflictsPage::showActs()
{
    ClusterSource& source = m_context.session.source();
    const qsizetype selected = m_list->selectionModel()->selectedRows().size();
    m_byRule->setText(selected > 1     ? tr("Resolve %1 keys…").arg(grouped(selected))
                      : m_scan.isCut() ? tr("Resolve these…")
                                       : tr("Resolve all…"));
    setAllowed(m_byRule, whyNotWriteAny(source), m_model->rowCount() > 0);
    if (m_key)
        m_view->setRefusal(whyNotWrite(source, m_key->bytes()));
}

QList<Key> ConflictsPage::keysForRule() const
{
    const QItemSelectionModel* selection = m_list->selectionModel();
    const bool takesAll = selection->selectedRows().size() < 2;
    QList<Key> keys;
    for (int row = 0; row < m_model->rowCount(); ++row) {
        const Result<Key> key = Key::fromBytes(m_model->rows().at(row).key);
        if (key && (takesAll || selection->isSelected(m_model->index(row))))
            keys.append(*key);
    }
    return keys;
}

void ConflictsPage::askForRule()
{
    auto* dialog = new RuleDialog(m_context.session, keysForRule(), this);
    connect(dialog, &QDialog::finished, &m_scan, &ConflictScan::scanNow);
    dialog->open();
}

QStringList ConflictsPage::mergeArguments() const
{
    return m_key ? QStringList{QStringLiteral("resolve")} + keyArguments(m_key->bytes()) : QStringList();
}

void ConflictsPage::write(const MergeDraft& draft)
{
    if (m_writing || !m_value)
        return;
    WriteOrder order{.key = *m_key,
                     .value = draft.deletesKey() ? WholeValue() : draft.value(),
                     .context = m_value->context,
                     .idempotencyId = m_order ? m_order->idempotencyId : QByteArray()};
    m_isInDoubt = m_isInDoubt && m_order == order;
    if (!m_isInDoubt) {
        order.idempotencyId = newWriteName();
        m_sentTtl = ttlAfter(order.value.ttl, std::chrono::milliseconds(m_sinceValue.elapsed()));
    }
    m_order = order;
    order.value.ttl = m_sentTtl;
    m_view->setBusy(true);
    order.replaced = wholeValuesOf(m_value->siblings, std::chrono::milliseconds(m_sinceValue.elapsed()));
    const auto take = [this](const ClientResult<ClientValue>& answer) { wrote(answer); };
    Session& session = m_context.session;
    if (draft.deletesKey()) {
        order.idempotencyId +=
            "-delete"; // so that it does not pass as a retry of the write of an empty value
        m_writing = session.writer().remove(order, take);
    } else {
        m_writing = session.writer().write(session.source().port(), order, take);
    }
}

void ConflictsPage::wrote(const ClientResult<ClientValue>& answer)
{
    finish(m_writing);
    m_view->setBusy(false);
    m_isInDoubt = !answer && (m_isInDoubt || answer.error().mayExist);
    if (!answer)
        return m_view->setFailure(
            (answer.error().mayExist
                 ? tr("It may have been written: %1 Your merge is still here; you can try again.")
                 : tr("It was not written: %1 Your merge is still here; try again."))
                .arg(answer.error().message));
    m_order.reset();
    take(*answer);

    m_context.session.selectRead(*m_key, *m_value);
    showConflict();
    askHistories();
    m_scan.scanNow();
}

} // namespace ringmaster
