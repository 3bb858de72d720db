// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/forms/update_form.h"

#include "nodecore/client/client_ttl.h"
#include "nodecore/client/merging_value.h"
#include "ui/session/access/permissions.h"
#include "ui/widgets/confirm/draft_guard.h"
#include "ui/widgets/forms/request_button.h"
#include "ui/widgets/updates/choice_row.h"
#include "ui/widgets/updates/update_fields.h"
#include "ui/widgets/updates/update_order.h"
#include "ui/widgets/updates/update_words.h"

#include <QLineEdit>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

UpdateOrder expiringAfter(std::chrono::seconds ttl, UpdateOrder order)
{
    order.ttl = ttl;
    if (ttl.count() > 0)
        order.update.scope = crdt::Update::Scope::ItemsAndTtl;
    return order;
}

} // namespace

UpdateForm::UpdateForm(const Theme& theme, QWidget* parent)
    : RequestForm({.name = u"update"_s,
                   .verb = tr("Updated"),
                   .letter = u'W',
                   .quorum = &ClusterSnapshot::writeQuorum,
                   .cancelled = tr("No longer waiting. The update may still take effect, so sending an "
                                   "increment again may count twice.")},
                  parent)
    , m_kinds(new ChoiceRow(UpdateWords::kindTitles(), this))
    , m_acts(new ChoiceRow(UpdateFields::actsOn(crdt::Type::Map), this))
    , m_fields(new UpdateFields(u"update"_s, this))
    , m_guard(new DraftGuard(
          {.unsaved =
               [this] { return holdsInput() ? tr("what you typed into the Update form") : QString(); }},
          this))
{
    m_acts->setTexts(UpdateFields::actsOn(m_fields->type()));
    grid().addField(tr("Kind"), u"updateKind"_s, m_kinds);
    grid().addField(tr("Change"), u"updateAct"_s, m_acts);
    grid().addField({}, u"updateFields"_s, m_fields);
    m_ttl = addLineBeside(addQuorum(tr("Write quorum")), tr("Expires"), u"updateTtl"_s);
    m_ttl->setPlaceholderText(tr("unchanged"));
    m_ttl->setToolTip(tr("A time such as 90s, 10m, 2h or 7d. Without one, the key keeps its expiry"));
    m_send = new RequestButton(tr("Send update"), u"good"_s, theme, this);
    m_send->setObjectName(u"sendUpdate"_s);
    m_send->setEnabled(false);
    addButton(m_send, tr("The value after the update"));
    connect(m_kinds, &ChoiceRow::chosen, this, &UpdateForm::chooseKind);
    connect(m_fields, &UpdateFields::submitted, this, &UpdateForm::submit);
    connect(keyField(), &QLineEdit::textChanged, this, &UpdateForm::dropExpiryOfOtherKey);
    connect(keyField(), &QLineEdit::textChanged, this, &UpdateForm::followKey);
}

void UpdateForm::offerValue(const Key& key, const ClientValue& value)
{
    const std::optional<crdt::Type> kind = commonCrdtType(value.siblings);
    const auto offered = kind ? std::optional(std::pair(key, *kind)) : std::nullopt;
    if (std::exchange(m_offered, offered) != offered)
        followKey();
}

bool UpdateForm::knowsKind() const
{
    return m_offered && holdsKey(m_offered->first);
}

void UpdateForm::focusChange()
{
    m_fields->focusFirst();
}

bool UpdateForm::holdsInput() const
{
    return m_fields->holdsDraft();
}

void UpdateForm::take(const KeyAnswer& /*answer*/)
{
    m_fields->markSent(m_sent);
}

// Another kind empties the fields.
void UpdateForm::chooseKind(int index)
{
    const auto kind = static_cast<crdt::Type>(index);
    m_kinds->choose(static_cast<int>(m_fields->type()));
    if (kind != m_fields->type())
        m_guard->whenDropped([this, kind] { setKind(kind); });
}

void UpdateForm::setKind(crdt::Type kind)
{
    if (kind == m_fields->type())
        return;
    m_kinds->choose(static_cast<int>(kind));
    m_acts->setTexts(UpdateFields::actsOn(kind));
    m_fields->setType(kind);
    grid().setError(m_fields, {});
}

void UpdateForm::followKey()
{
    if (knowsKind() && !holdsInput())
        setKind(m_offered->second);
    followFacts(false);
}

// A TTL that was typed for one key must not reach another key. The field keeps only an unsent TTL, and only
// while a person types the key.
void UpdateForm::dropExpiryOfOtherKey()
{
    if (!m_ttl->isModified() || !keyField()->isModified())
        m_ttl->clear();
}

Result<std::chrono::seconds> UpdateForm::ttl() const
{
    const QString text = m_ttl->text().trimmed();
    return text.isEmpty() ? std::chrono::seconds(0) : parseTtl(text);
}

void UpdateForm::followFacts(bool /*isChoice*/)
{
    const QByteArray key = keyField()->text().toUtf8();
    if (source() != nullptr)
        setAllowed(m_send, key.isEmpty() ? whyNotWriteAny(*source()) : whyNotWrite(*source(), key));
}

RequestForm::Send UpdateForm::prepare(const Key& key, std::optional<int> quorum)
{
    const Result<crdt::Update> update = m_fields->update(m_acts->choice());
    if (!update) {
        grid().setError(m_fields, update.error().message);
        focusChange();
        return {};
    }
    const Result<std::chrono::seconds> typedTtl = ttl();
    if (!typedTtl) {
        grid().setError(m_ttl, tr("A time such as 90s, 10m, 2h or 7d, or empty."));
        m_ttl->setFocus();
        return {};
    }
    m_ttl->setModified(false);
    m_sent = *update;
    return sending(expiringAfter(*typedTtl, {.key = key, .update = *update, .quorum = quorum}));
}

QString UpdateForm::command(const Key& key, const QStringList& options) const
{
    const Result<crdt::Update> update = m_fields->update(m_acts->choice());
    const Result<std::chrono::seconds> typedTtl = ttl();
    return update && typedTtl ? updateCommand(expiringAfter(*typedTtl, {key, *update}), options, *source())
                              : QString();
}

} // namespace ringmaster
