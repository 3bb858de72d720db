# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash
# The stages of .ci/run. A stage that fails does not hide the findings of the next ones.

source "$(dirname "${BASH_SOURCE[0]}")/common.sh"

stage_logs="$ringmaster_logs/stages"
rm -rf "$stage_logs"
mkdir -p "$stage_logs"
failed_stages=()
declare -A idle_stages=() # the process group of each stage that has not been awaited
last_idle_stage=

end_idle_stages() {
    local group
    for group in "${idle_stages[@]}"; do
        kill -- "-$group" 2>/dev/null || true
    done
}
trap end_idle_stages EXIT

# note_result NAME RESULT SECONDS
note_result() { printf '%3d:%02d  %s %s\n' $(($3 / 60)) $(($3 % 60)) "$1" "$2" | tee -a "$stage_logs/results"; }

# run_timed NAME COMMAND...
run_timed() {
    local began=$SECONDS result=passed
    "${@:2}" || result=FAILED
    note_result "$1" "$result" $((SECONDS - began))
    [ "$result" = passed ]
}

# stage NAME COMMAND...
stage() {
    say "Stage $1 (after $((SECONDS / 60)) minutes)"
    run_timed "$@" 2>&1 | tee "$stage_logs/$1.log" || failed_stages+=("$1")
}

# start_idle_stage NAME COMMAND...: runs in the background, after the previous such stage, and yields the processor to
# all other work.
start_idle_stage() {
    local -a idly=(chrt --idle 0)
    "${idly[@]}" true 2>/dev/null || idly=(nice -n 19)
    set -m # gives the stage a process group
    {
        [ -z "$last_idle_stage" ] || tail --pid="$last_idle_stage" -f /dev/null
        run_timed "$1 (in the background)" "${idly[@]}" "${@:2}"
    } </dev/null >"$stage_logs/$1.log" 2>&1 &
    set +m
    last_idle_stage=$!
    idle_stages[$1]=$!
}

# await_stage NAME: waits for an idle stage, and prints its output.
await_stage() {
    say "Waiting for stage $1 (after $((SECONDS / 60)) minutes)"
    wait "${idle_stages[$1]}" || failed_stages+=("$1")
    unset "idle_stages[$1]"
    cat "$stage_logs/$1.log"
}

# finish_stages: prints the time of each stage, and fails if a stage has failed.
finish_stages() {
    say "The stages, in $((SECONDS / 60)) minutes together"
    cat "$stage_logs/results"
    [ ${#failed_stages[@]} = 0 ] || fail "${failed_stages[@]/#/FAILED: }"
}
