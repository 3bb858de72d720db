# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash
# The steps of packaging/test and packaging/test-tuned: choose_tests, prepare_tests and run_tests, in this order.

source "$(dirname "${BASH_SOURCE[0]}")/common.sh"

preset=release
ctest_arguments=()
chosen=()   # the names of the tests to run
left_out=() # of those that only --all runs
targets=()
build_only=no

print_usage() {
    cat <<END
Usage: ${0##*/} [--all] [--exhaustive] [--build-only] [--preset NAME] [ARGUMENT OF CTEST...]
Runs the tests that need only the product.

  --all          adds outside services, the browser, packaging and the long runs, and installs their packages
  --exhaustive   as --all, and tests that try a seeded sample of their cases try all of them
  --build-only   builds the chosen tests, and runs none
  -R REGEX       builds and runs the tests with matching names, also those of --all
  -L LABEL       only the tests with this label, such as unit
  -N             lists the tests instead
  --preset NAME  builds in build/NAME, for example asan; default: release
END
}

# test_names [ARGUMENT OF CTEST...]: prints the names of the tests that ctest would run, sorted.
test_names() {
    ctest --test-dir "$ringmaster_source/build/$preset" -N "$@" | sed -n 's/^ *Test *#[0-9]*: //p' | sort
}

chosen_with_label() { comm -12 <(printf '%s\n' "${chosen[@]}") <(test_names -L "^($1)\$"); }

# choose_tests ARGUMENT...
choose_tests() {
    local scope=short only_list=no
    while [ $# != 0 ]; do
        case "$1" in
        -h | --help) print_usage && exit ;;
        --all) scope=all ;;
        --exhaustive) scope=all && export RINGMASTER_EXHAUSTIVE=1 ;;
        --build-only) build_only=yes ;;
        --preset) preset="${2:?--preset needs a name}" && shift ;;
        --preset=*) preset="${1#*=}" ;;
        -N) only_list=yes ;;
        -R | --tests-regex | --rerun-failed) scope=all && ctest_arguments+=("$1") ;;
        *) ctest_arguments+=("$1") ;;
        esac
        shift
    done
    need_packages build run test
    [[ $preset != @(asan|fuzz) ]] || need_packages asan
    build "$preset" build.ninja # finds tests that were just added
    mapfile -t chosen < <(test_names "${ctest_arguments[@]}")
    if [ "$scope" = short ]; then
        mapfile -t left_out < <(chosen_with_label 'outside|long')
        mapfile -t chosen < <(comm -23 <(test_names "${ctest_arguments[@]}") <(printf '%s\n' "${left_out[@]}"))
        ctest_arguments+=(-R "^($(IFS='|' && echo "${chosen[*]}"))\$")
    fi
    [ ${#chosen[@]} != 0 ] || fail "No test matches${left_out[0]:+ without --all}. \"$0 --all -N\" lists all tests."
    if [ "$only_list" = yes ]; then
        printf '%s\n' "${chosen[@]}"
        exit
    fi
    # Each test has a target of its name. The whole run also compiles the benchmarks.
    targets=("${chosen[@]}")
    [ ${#chosen[@]} != "$(test_names | wc -l)" ] || targets=(all)
}

# offer_consul: Debian has no Consul. Where micromamba is installed, this fetches conda-forge's into build/, and names it
# to the tests. Without it they use only their stub.
offer_consul() {
    local prefix="$ringmaster_source/build/consul"
    if [ -n "${RINGMASTER_CONSUL:-}" ] || command -v consul >/dev/null || ! command -v micromamba >/dev/null; then
        return
    fi
    if [ ! -x "$prefix/bin/consul" ]; then
        say "Installing Consul into build/consul"
        if ! timeout 120 micromamba create -q -y -p "$prefix" --override-channels -c conda-forge consul >&2; then
            say "Consul could not be installed. The tests use only their stub."
            return
        fi
    fi
    export RINGMASTER_CONSUL="$prefix/bin/consul"
}

prepare_tests() {
    if [ -n "$(chosen_with_label outside)" ]; then
        need_packages outside deb pack lint
    fi
    if [[ " ${chosen[*]} " == *" cluster_discovery_registries_test "* ]]; then
        offer_consul
    fi
    if grep -q '^RINGMASTER_WERROR:BOOL=OFF' "$ringmaster_source/build/$preset/CMakeCache.txt"; then
        say "Warnings are not errors in build/$preset. \"cmake --preset $preset\" makes them errors, as in CI."
    fi
    build "$preset" "${targets[@]}"
}

# Runs several tests for each core, because most wait for processes, timers or the disk: see tests/schedule.cmake.
run_tests() {
    local code=0 places=5
    [ "$build_only" = no ] || return 0
    [ -z "$(chosen_with_label long)" ] || places=3 # these keep clusters under load
    ctest --test-dir "$ringmaster_source/build/$preset" --output-on-failure --no-tests=error \
        --parallel "$((places * $(nproc)))" "${ctest_arguments[@]}" || code=$?
    if [ ${#left_out[@]} != 0 ]; then
        say "Left out: outside services, the browser, packaging and the long runs. --all adds these ${#left_out[@]}:"
        echo "${left_out[*]}" | fold -s -w 100 | sed 's/^/    /' >&2
    fi
    return "$code"
}
