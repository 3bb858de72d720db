// SPDX-License-Identifier: GPL-3.0-or-later
// The Write and Read forms on a fake port, and the answers that tests give them.
#pragma once

#include "tests/ui/fake_port.h"
#include "tests/ui/sample_cluster.h"
#include "ui/theme/elided_label.h"
#include "ui/widgets/forms/forms_panel.h"
#include "ui/widgets/forms/outcome_view.h"
#include "ui/widgets/forms/request_button.h"
#include "ui/widgets/forms/sibling_list.h"
#include "ui/widgets/forms/value_edit.h"

#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QSignalSpy>
#include <QTest>

namespace ringmaster {

inline ClientValue valueWith(const QList<ClientSibling>& siblings)
{
    ClientValue value;
    value.siblings = siblings;
    value.context = "context of the answer";
    value.tookMs = 2.8;
    value.quorum.needed = 2;
    value.quorum.answered = {{QStringLiteral("n1"), ReplicaRole::Primary, 1.1},
                             {QStringLiteral("n2"), ReplicaRole::Primary, 2.8}};
    return value;
}

inline ClientSibling sibling(const QByteArray& value, int actor, quint64 counter)
{
    ClientSibling s;
    s.value = value;
    s.clock = {{sample::actor(actor), counter}};
    s.dot = sample::actor(actor) + QLatin1Char(':') + QString::number(counter);
    return s;
}

// n1 is cut off from n2 and n3.
inline ClusterFacts splitFacts()
{
    ClusterSnapshot snapshot = sample::snapshot();
    snapshot.members[0].cannotReach = {QStringLiteral("n2"), QStringLiteral("n3")};
    snapshot.members[1].cannotReach = snapshot.members[2].cannotReach = {QStringLiteral("n1")};
    return sample::facts(snapshot);
}

inline ClusterFacts factsWithoutN3()
{
    ClusterSnapshot snapshot = sample::snapshot();
    snapshot.members[2].reachable = false;
    return sample::facts(snapshot);
}

class FormsFixture {
protected:
    template <class T>
    T* find(const char* name) const
    {
        return m_forms->findChild<T*>(QString::fromLatin1(name));
    }
    void type(const char* field, const QString& text) { find<QLineEdit>(field)->setText(text); }
    void click(const char* button) { QTest::mouseClick(find<RequestButton>(button), Qt::LeftButton); }
    QPushButton* link(const char* list, const char* name) const
    {
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete); // the rows of earlier answers
        return find<SiblingList>(list)->findChild<QPushButton*>(QString::fromLatin1(name));
    }
    // Reads key, whose answer has two siblings.
    void readTwoSiblings(const QString& key);
    void readOne(const QString& key, const ClientSibling& sibling);
    QString effect() const { return find<ElidedLabel>("writeEffect")->whole(); }
    QString errorAt(const char* field) const
    {
        return find<QLabel>((QByteArray(field) + "Error").constData())->text();
    }

    std::unique_ptr<FakePort> m_port;
    std::unique_ptr<Theme> m_theme;
    std::unique_ptr<FormsPanel> m_forms;
};

inline void FormsFixture::readOne(const QString& key, const ClientSibling& sibling)
{
    type("readKey", key);
    click("getData");
    m_port->reads.last().answer(valueWith({sibling}));
}

inline void FormsFixture::readTwoSiblings(const QString& key)
{
    type("readKey", key);
    click("getData");
    m_port->reads.last().answer(valueWith({sibling("milk", 1, 4), sibling("tea", 2, 1)}));
}

} // namespace ringmaster
