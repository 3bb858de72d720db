// SPDX-License-Identifier: GPL-3.0-or-later
// The common parts of the Write and Read forms: the fields for key and quorum, the button that sends or
// cancels the request, the result, and a row per sibling.
//
// The result and the rows belong to one key, which the result names, and disappear when the key field
// changes. A derived class adds its fields from top to bottom in its constructor, and calls addButton() after
// the last one.
#pragma once

#include "ui/session/cluster_facts.h"
#include "ui/session/key_value_port.h"
#include "ui/widgets/forms/form_grid.h"
#include "ui/widgets/forms/rails_text.h"

#include <QWidget>

class QLineEdit;

namespace ringmaster {

class OutcomeView;
class RequestButton;
class SiblingList;

class RequestForm : public QWidget {
    Q_OBJECT
public:
    ~RequestForm() override;

    void setFacts(const ClusterFacts& facts);
    void setKey(const QString& key);
    void focusKey();

Q_SIGNALS:
    void asked(const QString& key); // A request was sent.
    void answered(const ringmaster::Key& key, const ringmaster::ClientValue& value);
    // The user wants to write with the clock of this row.
    void clockTaken(const QString& key, const ringmaster::SiblingClock& clock);
    // This widget, a field or the result, now shows why the request was refused.
    void problemShown(QWidget* where);

protected:
    struct Kind {
        QString name;                 // "read"; prefix for the names of the fields
        QChar letter;                 // displayed before the result: R or W
        int ClusterSnapshot::*quorum; // the default for an empty quorum field
        QString separator;            // displayed in each row between the clock's name and the object
        QString cancelled;            // the message after the request was cancelled
    };
    // Sends the request. The callback receives the answer.
    using Send = std::function<PendingCall(ClientCallback<ClientValue>)>;

    RequestForm(Kind kind, QWidget* parent);

    FormGrid& grid() { return *m_grid; }
    OutcomeView& outcome() { return *m_outcome; }
    // The Return key in this field sends the request.
    QLineEdit* addLine(const QString& label, const QString& name, bool isData);
    void addQuorum(const QString& label);
    // Adds the button, with the result beside the fields and the rows below. siblings: description of the
    // rows for screen readers.
    void addButton(RequestButton* button, const QString& siblings);

    QLineEdit* keyField() const { return m_key; }
    const ClusterFacts& facts() const { return m_facts; }
    // The key of the displayed or expected result; empty: none.
    const QString& shownKey() const { return m_shownKey; }
    bool isWaiting() const { return m_call != nullptr; }
    void submit();

    // Returns the function that sends the request. Returns nothing, and displays the error, if one of the
    // form's own fields is invalid.
    virtual Send prepare(const Key& key, std::optional<int> quorum) = 0;
    // The request was answered. answered() follows.
    virtual void take(const Key&, const ClientValue&) {}

    void keyPressEvent(QKeyEvent* event) override;

private:
    void cancel();
    void forgetOtherKey();
    void placeOutcome(bool isFailure);
    void showAnswer(const Key& key, const ClientResult<ClientValue>& result);

    Kind m_kind;
    ClusterFacts m_facts;
    PendingCall m_call;
    QString m_shownKey;
    std::unique_ptr<FormGrid> m_grid;
    QLineEdit* m_key;
    QLineEdit* m_quorum = nullptr;
    RequestButton* m_button = nullptr;
    OutcomeView* m_outcome;
    SiblingList* m_siblings;
};

} // namespace ringmaster
