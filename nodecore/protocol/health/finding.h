// SPDX-License-Identifier: GPL-3.0-or-later
// What is wrong with a cluster, and what helps. The window, the web page, the metrics, the alerts and
// "ringctl health" all show these values. diagnosis.h makes them.
#pragma once

#include "nodecore/protocol/words/api_word.h"
#include "nodecore/protocol/words/health_words.h"

#include <QDateTime>
#include <QJsonObject>
#include <QStringList>

#include <algorithm>

namespace ringmaster {

// A request for a job. admin/health/remedies.h makes the command and the job for one kind of cluster.
struct Remedy {
    ApiWord<RemedyAction> action = RemedyAction::None;
    QStringList targets = {}; // nodes or servers; see RemedyAction
    QString advice = {};      // a sentence: what a person does, or must know before the job
    bool losesData = false;   // the job gives up acknowledged writes, and the advice says which
    friend bool operator==(const Remedy&, const Remedy&) = default;
};

// A target of RemedyAction::Retire that means only what a former node has left on that server: "db2/n2".
inline QString placeOfLeftover(const QString& server, const QString& node)
{
    return server + u'/' + node;
}

struct Finding {
    ApiWord<FindingCode> code;
    FindingSeverity severity = FindingSeverity::Warning;
    QStringList subjects =
        {};               // sorted; servers where they are known, else nodes; or a user; empty: the cluster
    QDateTime since = {}; // UTC
    QString title = {};   // without a full stop: "db4 and db5 do not answer"
    QString effect = {};  // sentences
    Remedy remedy = {};
    bool isPlanned = false; // a job that runs now explains it, so it is no reason for an alert

    // Equal in two lists as long as the same thing is wrong.
    QString identity() const { return code.text() + u':' + subjects.join(u','); }
    bool isDismissible() const
    {
        return severity != FindingSeverity::Critical &&
               std::ranges::contains(dismissibleFindings, code.value());
    }
    friend bool operator==(const Finding&, const Finding&) = default;
};

struct ClusterHealth {
    QString cluster;
    QString observer;           // the node whose view this is; empty if no node has answered
    QDateTime time;             // UTC
    QString verdict;            // without a full stop: "Some requests fail"
    QList<Finding> findings;    // in the order in which to mend them: causes come before their effects
    QString inOrder;            // a sentence that names what was checked and is well; may be empty
    QStringList dismissed = {}; // the codes of the findings that hold, and that an operator has dismissed
    // Something besides the quorums, such as a closed port, keeps clients from being served, or may do so.
    bool doubtsService = false;

    // The gravest severity; nothing without findings.
    std::optional<FindingSeverity> severity() const;
    // True if the HTTP ports of all nodes are closed.
    bool keepsClientsOut() const;
    friend bool operator==(const ClusterHealth&, const ClusterHealth&) = default;
};

QJsonObject toJson(const Finding& finding);
QJsonObject toJson(const ClusterHealth& health);
// These take untrusted JSON, bound all texts and lists, and return nothing for an invalid object.
std::optional<Finding> findingFrom(const QJsonObject& object);
std::optional<ClusterHealth> healthFrom(const QJsonObject& object);

} // namespace ringmaster
