// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/changes/change_pane.h"

#include "nodecore/client/client_ttl.h"
#include "nodecore/client/undo.h"
#include "ui/session/words.h"
#include "ui/theme/elided_label.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/updates/update_words.h"
#include "ui/widgets/values/diff_view.h"

#include <QPushButton>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

template <class Version>
std::optional<QByteArray> valueUnlessDeleted(const Version& version)
{
    return version.deleted ? std::nullopt : std::optional(version.value);
}

QString writtenFacts(const ClientSibling& version)
{
    QStringList facts;
    if (!version.contentType.isEmpty())
        facts.append(UpdateWords::contentType(version.contentType));
    if (version.ttl.count() > 0)
        facts.append(ChangePane::tr("had %1 left").arg(ttlText(version.ttl)));
    return facts.join(u" · "_s);
}

} // namespace

ChangePane::ChangePane(const PageContext& context, QWidget* parent)
    : QWidget(parent)
    , m_context(context)
    , m_title(new ElidedLabel(u"headline"_s, this))
    , m_open(makeLink(tr("Open the key"), this))
    , m_facts(makeLabel({}, u"secondary"_s, this, "changeFacts"))
    , m_caption(makeParagraph({}, u"secondary"_s, this, "changeCaption"))
    , m_difference(new DiffView(context.theme, this))
{
    m_facts->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    auto* head = new QHBoxLayout;
    head->addWidget(m_title, 1);
    head->addWidget(m_open);
    QVBoxLayout* layout = bareColumn(this);
    layout->addLayout(head);
    layout->addWidget(m_facts);
    layout->addWidget(m_difference, 1);
    layout->addWidget(m_caption);
    connect(m_open, &QPushButton::clicked, this, [this] {
        if (const Result<Key> key = Key::fromBytes(m_write.key)) {
            m_context.openPage(u"keys"_s, {});
            m_context.session.select(*key);
        }
    });
}

void ChangePane::showWrite(const WatchedWrite& write, const WatchedWrite* earlier)
{
    m_write = write;
    m_title->setWhole(visibleBytes(write.key));
    m_facts->setText(writtenFacts(write.version));
    if (earlier != nullptr)
        compareWith(valueUnlessDeleted(earlier->version),
                    tr("Compared with the key's change before it here."));
    else
        compareWith(std::nullopt, tr("What this change has replaced is not known."));
    m_asking = std::make_unique<QObject>();
    const Result<Key> key = Key::fromBytes(write.key);
    if (!key)
        return;
    const ClusterFacts& facts = m_context.session.facts();
    const auto histories = std::make_shared<QList<ClientKeyHistory>>();
    for (const int member : primariesOf(facts, *key)) {
        NodeClient& client = m_context.session.source().clientOf(facts.snapshot.members.at(member).name);
        client.history(*key, m_asking.get(), [this, histories](const ClientResult<ClientKeyHistory>& answer) {
            if (answer)
                takeHistories(*histories << *answer);
        });
    }
}

void ChangePane::takeHistories(const QList<ClientKeyHistory>& histories)
{
    const QList<ClientVersion> versions = mergedHistory(histories);
    const auto own = std::ranges::find(versions, m_write.version.dot, &ClientVersion::dot);
    if (own == versions.end() || !own->seen)
        return;
    const QList<ClientVersion> parents = parentsOf(*own, versions);
    if (own->seen->isEmpty()) {
        compareWith(std::nullopt, tr("This write has replaced nothing."));
    } else if (!parents.isEmpty()) {
        const QString dot = dotWords(m_context.session.facts(), parents.first().dot);
        compareWith(valueUnlessDeleted(parents.first()),
                    parents.size() == 1
                        ? tr("Compared with %1, which its writer had read.").arg(dot)
                        : tr("Compared with %1, one of the siblings that it replaced.").arg(dot));
    }
}

void ChangePane::compareWith(const std::optional<QByteArray>& before, const QString& caption)
{
    m_difference->setValues({tr("Before"), m_write.version.deleted ? tr("Deleted") : tr("Written")},
                            {before, valueUnlessDeleted(m_write.version)});
    m_caption->setText(caption);
}

} // namespace ringmaster
