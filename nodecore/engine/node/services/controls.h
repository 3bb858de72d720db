// SPDX-License-Identifier: GPL-3.0-or-later
// What an operator may ask of a node. Each control checks that the node is ready for the request, and passes
// it on.
#pragma once

#include "nodecore/engine/node/services.h"

namespace ringmaster {

struct NodeParts;

class RingControl final : public RingChangeService {
public:
    // parts: must outlive this object.
    explicit RingControl(NodeParts& parts)
        : m_parts(parts)
    {}

    void plan(const std::vector<ChangeWish>& wishes, PlanCallback done) override;
    [[nodiscard]] Result<void> join(std::vector<Slot> tokens, Force force) override;
    [[nodiscard]] Result<void> leave(Force force) override;
    [[nodiscard]] Result<void> move(std::vector<Slot> tokens) override;
    [[nodiscard]] Result<void> cancel() override;
    [[nodiscard]] Result<void> changeSettings(const ReplicationWish& wish, Force force) override;
    [[nodiscard]] Result<void> switchRedisDatabases(bool isOn) override;
    [[nodiscard]] Result<void> remove(NodeId member, Force force) override;
    [[nodiscard]] Result<void> writeOff(NodeId member) override;
    [[nodiscard]] Result<void> cancelRemoval(NodeId member) override;

private:
    NodeParts& m_parts;
};

class StrictControl final : public StrictService {
public:
    // parts: must outlive this object.
    explicit StrictControl(NodeParts& parts)
        : m_parts(parts)
    {}

    quint64 highestStrictVersion() const override;
    void skipStrictVersions(quint64 upTo, std::function<void(Result<void>)> done) override;
    void finishOpenVotes(std::function<void(Result<void>)> done) const override;
    void changeStrictPrefixes(const StrictPrefixes& wanted, std::function<void(Result<void>)> done) override;

private:
    NodeParts& m_parts;
};

class IndexControl final : public IndexService {
public:
    // parts: must outlive this object.
    explicit IndexControl(NodeParts& parts)
        : m_parts(parts)
    {}

    void addIndex(const QByteArray& prefix, std::function<void(Result<void>)> done) override;
    void removeIndex(const QByteArray& prefix, std::function<void(Result<void>)> done) override;
    std::vector<IndexView> indexes() const override;
    quint64 mendedIndexRows() const override;

private:
    NodeParts& m_parts;
};

class RepairControl final : public RepairService {
public:
    // parts: must outlive this object.
    explicit RepairControl(NodeParts& parts)
        : m_parts(parts)
    {}

    int repairNow(std::optional<Slot> slot) override;
    void scrubNow() override;

private:
    NodeParts& m_parts;
};

} // namespace ringmaster
