// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/key_edit.h"

#include "nodecore/client/merging_value.h"
#include "nodecore/client/rewrite.h"

#include <QUuid>

#include <algorithm>
#include <memory>

namespace ringmaster {
namespace {

// Each step's callback keeps the object alive.
class EditSaver : public std::enable_shared_from_this<EditSaver> {
public:
    EditSaver(NodeClient& client, KeyEdit edit, QObject* context, ClientCallback<KeyEditOutcome> done)
        : m_client(client)
        , m_edit(std::move(edit))
        , m_context(context)
        , m_done(std::move(done))
    {}

    void begin() { readKey(&EditSaver::takePresent); }

private:
    using Kind = KeyEditOutcome::Kind;
    using Step = void (EditSaver::*)(const ClientValue&);

    // refused: called if the condition of a write does not hold.
    ClientCallback<ClientValue> then(Step step, void (EditSaver::*refused)() = nullptr)
    {
        return [self = shared_from_this(), step, refused](const ClientResult<ClientValue>& result) {
            if (result)
                std::invoke(step, *self, *result);
            else if (refused != nullptr && result.error().word == ErrorWord::PreconditionFailed)
                std::invoke(refused, *self);
            else
                self->m_done(std::unexpected(result.error()));
        };
    }

    static ClientOptions ifStill(const ClientValue& read)
    {
        ClientOptions options;
        options.ifAbsent = read.siblings.isEmpty();
        options.ifUnchanged = !options.ifAbsent;
        options.idempotencyId = QUuid::createUuid().toByteArray(QUuid::Id128);
        return options;
    }

    void readKey(Step step) { m_client.get(m_edit.key, {}, m_context, then(step)); }

    // Such a value may be on one replica only, so it is written again.
    bool isEarlierAttempt(const ClientValue& present) const
    {
        return m_edit.isRetry && present.siblings.size() == 1 &&
               present.siblings.first().value == m_edit.value;
    }

    bool changesOnlyExpiry(crdt::Type type) const
    {
        return m_edit.ttl && !m_edit.newName && !m_edit.contentType &&
               commonCrdtType(m_edit.opened.siblings) == type &&
               m_edit.value == m_edit.opened.siblings.first().value;
    }

    void takePresent(const ClientValue& present)
    {
        // An update replaces nothing, so the value may have changed meanwhile.
        if (const auto type = commonCrdtType(present.siblings); type && changesOnlyExpiry(*type))
            return m_client.update(m_edit.key, expiryUpdate(*type), *m_edit.ttl, {}, m_context,
                                   then(&EditSaver::reportSaved));
        if (!haveSameVersions(present, m_edit.opened) && (m_edit.newName || !isEarlierAttempt(present)))
            return reportChange(present);
        m_present = present;
        if (m_edit.newName)
            m_client.get(*m_edit.newName, {}, m_context, then(&EditSaver::takeNewName));
        else
            rewrite(m_client, m_edit.key, present, m_edit.change(), ifStill(present), m_context,
                    then(&EditSaver::reportSaved, &EditSaver::readChange));
    }

    void takeNewName(const ClientValue& present)
    {
        if (!present.siblings.isEmpty() && !isEarlierAttempt(present))
            return reportNameTaken();
        if (m_present.isStrict() && !present.isStrict())
            return refuseOrdinaryName();
        m_client.put(*m_edit.newName, m_edit.change().appliedTo(keptValueOf(m_present.siblings)),
                     present.context, ifStill(present), m_context,
                     then(&EditSaver::removeOldName, &EditSaver::reportNameTaken));
    }

    void removeOldName(const ClientValue& written)
    {
        m_client.remove(m_edit.key, m_present.context, ifStill(m_present), m_context,
                        [done = m_done, written](const ClientResult<ClientValue>& removed) {
                            done(KeyEditOutcome{removed ? Kind::Saved : Kind::OldKeyLeft, written});
                        });
    }

    void refuseOrdinaryName()
    {
        ClientError error;
        error.word = ErrorWord::Conflict;
        error.message =
            QStringLiteral("The key is strict, but the new name has no strict prefix, so the value would "
                           "no longer be strict. If you want that, duplicate the key and delete it.");
        m_done(std::unexpected(error));
    }

    void readChange() { readKey(&EditSaver::reportChange); }
    void reportChange(const ClientValue& present) { m_done(KeyEditOutcome{Kind::Changed, present}); }
    void reportSaved(const ClientValue& written) { m_done(KeyEditOutcome{Kind::Saved, written}); }
    void reportNameTaken() { m_done(KeyEditOutcome{Kind::NameTaken, {}}); }

    NodeClient& m_client;
    KeyEdit m_edit;
    QObject* m_context;
    ClientCallback<KeyEditOutcome> m_done;
    ClientValue m_present;
};

} // namespace

bool haveSameVersions(const ClientValue& a, const ClientValue& b)
{
    return std::ranges::is_permutation(a.siblings, b.siblings, {}, versionIdOf, versionIdOf);
}

void saveKeyEdit(NodeClient& client, KeyEdit edit, QObject* context, ClientCallback<KeyEditOutcome> done)
{
    std::make_shared<EditSaver>(client, std::move(edit), context, std::move(done))->begin();
}

} // namespace ringmaster
