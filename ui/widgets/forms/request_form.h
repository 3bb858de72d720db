// SPDX-License-Identifier: GPL-3.0-or-later
// The common parts of the Write, Read and Update forms: the fields for key and quorum, the button that sends
// or cancels the request, the result, and a row per sibling.
//
// All messages, the result and the rows stand below the button, so no control of the form moves. The result
// and the rows belong to one key, and disappear when the key field changes.
// A derived class adds its fields from top to bottom in its constructor, and calls addButton() after
// the last one.
#pragma once

#include "ui/session/cluster_facts.h"
#include "ui/session/user_port.h"
#include "ui/widgets/forms/form_grid.h"
#include "ui/widgets/forms/key_answer.h"
#include "ui/widgets/forms/sibling_row.h"

#include <QWidget>

class QLabel;
class QLineEdit;

namespace ringmaster {

class ClusterSource;
class KeyWriter;
class MessageArea;
class OutcomeView;
class RequestButton;
class Session;
class SiblingList;
struct UpdateOrder;

class RequestForm : public QWidget {
    Q_OBJECT
public:
    ~RequestForm() override;

    // through: the node that takes the requests; empty for any node. While its side of a split is too small
    // for the default quorum, an empty quorum field gets the size of the side, unless the key is strict.
    void setFacts(const ClusterFacts& facts, const QString& through);
    // The user wants to act on the side of the form's node, also if that is too small for the usual quorum.
    void chooseSide();
    // Lets the form send updates, and show its ringctl command and the user's rights. session: must outlive
    // the form.
    void setSession(Session& session);
    void setKey(const QString& key);
    // Takes over the key, unless the form holds something that the user has typed and not sent.
    void offerKey(const QString& key);
    void focusKey();
    bool hasKey() const;
    // Shows the rows also while the details are folded: for when nothing else shows the answer.
    void setRowsPinned(bool arePinned);

Q_SIGNALS:
    void asked(const QString& key); // A request was sent.
    void answered(const ringmaster::Key& key, const ringmaster::ClientValue& value);
    void ended(const ringmaster::UserPort::Told& outcome);
    void keyTyped(const QString& key);
    void missedQuorum(const ringmaster::Key& key);
    void updateTraced(const QString& id); // see UserPort::traced()
                                          // The user wants to write with the clock of this row.
    void clockTaken(const ringmaster::KeyAnswer& answer, const ringmaster::SiblingClock& clock);

protected:
    struct Kind {
        QString name;                 // "read"; prefix for the names of the fields
        QString verb;                 // "Read"; begins the result
        QChar letter;                 // of the quorum: R or W
        int ClusterSnapshot::*quorum; // the default for an empty quorum field
        QString cancelled;            // the message after the request was cancelled
    };
    // Sends the request. The callback receives the answer.
    using Send = std::function<PendingCall(ClientCallback<ClientValue>)>;

    RequestForm(Kind kind, QWidget* parent);

    FormGrid& grid() { return *m_grid; }
    OutcomeView& outcome() { return *m_outcome; }
    // The Return key in this field sends the request.
    QLineEdit* addLine(const QString& label, const QString& name, bool isData);
    QLineEdit* addLineBeside(QLineEdit* last, const QString& label, const QString& name);
    QLineEdit* addQuorum(const QString& label);
    // Adds the button, and the area for messages below it. siblings: description of the
    // rows for screen readers. links: share one place beside the button, so only one may be visible.
    // moreActs: a row below the button.
    void addButton(RequestButton* button, const QString& siblings, const QList<QWidget*>& links = {},
                   QWidget* moreActs = nullptr);

    QLineEdit* keyField() const { return m_key; }
    bool holdsKey(const Key& key) const;
    std::optional<Key> strictKey() const;              // the key in the field, if it is strict
    ClusterSource* source() const { return m_source; } // may be null
    KeyWriter& writer() const { return *m_writer; }    // REQUIRES: source()
    const QString& through() const { return m_through; }
    const ClusterFacts& facts() const { return m_facts; }
    // The key of the displayed or expected result; empty: none.
    const QString& shownKey() const { return m_shownKey; }
    bool isWaiting() const { return m_call != nullptr; }
    // The options of ringctl that choose the node. REQUIRES: source().
    QStringList nodeOptions() const;
    // Returns the function that sends the update through the chosen node. REQUIRES: source().
    Send sending(const UpdateOrder& order);
    void submit();
    // Ends the request from within its callback, without a result.
    void stopWaiting();

    // Returns the function that sends the request. Returns nothing, and displays the error, if one of the
    // form's own fields is invalid.
    virtual Send prepare(const Key& key, std::optional<int> quorum) = 0;
    // Returns the ringctl command of the request; nothing if a field is invalid. options: those of the common
    // fields. REQUIRES: source().
    virtual QString command(const Key& key, const QStringList& options) const = 0;
    // Returns whether the form's own fields hold something that was not sent.
    virtual bool holdsInput() const { return false; }
    // The request was answered. answered() follows.
    virtual void take(const KeyAnswer&) {}
    // The request has failed, and the form shows the error.
    virtual void takeFailure(const Key&, const ClientError&) {}
    // The window, not the user's typing, is about to change the key.
    virtual void aboutToSetKey() {}
    // isChoice: the user has just chosen another node.
    virtual void followFacts(bool /*isChoice*/) {}

    void keyPressEvent(QKeyEvent* event) override;

private:
    void cancel();
    QString commandLine() const;
    void forgetOtherKey();
    QLineEdit* sendingOnReturn(QLineEdit* edit);
    Result<std::optional<int>> typedQuorum() const;
    void showQuorum(bool mayLower);
    QString adviceOnStrictKey(const Key& key) const;
    int sizeOfSmallSide() const;   // 0 unless the side of m_through is too small for the default quorum
    QString problemOfNode() const; // empty if the chosen node can be asked
    void showAnswer(const Key& key, const ClientResult<ClientValue>& result);

    Kind m_kind;
    ClusterSource* m_source = nullptr;
    KeyWriter* m_writer = nullptr;
    ClusterFacts m_facts;
    QString m_through;
    QString m_lowered; // the quorum that fits the side of m_through; empty if the default fits
    bool m_hasChosenSmallSide = false; // the user has chosen the side, and did not just find it split off
    bool m_wasStrict = false;          // the key at the last showQuorum()
    PendingCall m_call;
    QString m_shownKey;
    std::optional<KeyAnswer> m_shown; // the answer in the rows
    QString m_sentKey;                // of the last request
    std::unique_ptr<FormGrid> m_grid;
    MessageArea* m_messages;
    QLabel* m_advice;
    QLineEdit* m_key = nullptr;
    QLineEdit* m_quorum = nullptr;
    QList<QLineEdit*> m_paired; // share a line, so each needs the room for its placeholder
    RequestButton* m_button = nullptr;
    QWidget* m_command = nullptr;
    SiblingList* m_siblings;
    OutcomeView* m_outcome;
};

} // namespace ringmaster
