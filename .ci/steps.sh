# shellcheck shell=bash
# Helpers shared by .ci/run and .ci/release. Source this file from the repository root.

exec </dev/null
export CI=true
status=0
results=$PWD/.cache/ci/$(basename "$0")
reports=()
durations=()
skipped=()
background_names=()
background_jobs=()
temporary_folders=()
rm -rf "$results"
mkdir -p "$results"
trap 'rm -rf "${temporary_folders[@]}"' EXIT

clock() { printf '%d:%02d' $(($1 / 60)) $(($1 % 60)); }

# skip NAME REASON: records a step that did not run.
skip() { skipped+=("$1: $2"); }

# timed LOG COMMAND...: runs a command in a subshell, and writes its elapsed, user and system seconds to LOG.seconds.
timed() {
  local TIMEFORMAT='%0R %0U %0S'
  { time ("${@:2}" 2>&1); } 2>"$1.seconds"
}

# record NAME EXIT_STATUS LOG: records the outcome of a step for the summary.
record() {
  local line elapsed user system
  # A step reports what it left out with a line that starts with "Skipped: ".
  while IFS= read -r line; do skip "$1" "$line"; done < <(sed -n 's/^Skipped: //p' "$3")
  read -r elapsed user system < <(tail -n 1 "$3.seconds")
  line=$(printf '%6s %6s  %s' "$(clock $((elapsed)))" "$(clock $((user + system)))" "$1")
  if [ "$2" -eq 0 ]; then
    durations+=("$line")
  else
    echo "FAILED: $1" >&2
    durations+=("$line: FAILED")
    status=1
  fi
}

# step NAME COMMAND...: runs a step in a subshell. A failure sets the exit status, but later steps still run.
step() {
  printf '\n== %s (at %s)\n' "$1" "$(clock "$SECONDS")"
  timed "$results/step.log" "${@:2}" | tee "$results/step.log"
  record "$1" "${PIPESTATUS[0]}" "$results/step.log"
}

# background NAME COMMAND...: starts a step that runs in parallel with the following ones, until `wait_for_background`.
background() {
  local log=$results/background-${#background_jobs[@]}.log
  printf '\n== %s (started in the background)\n' "$1"
  background_names+=("$1")
  timed "$log" "${@:2}" >"$log" &
  background_jobs+=($!)
}

# Waits for all background steps, prints their output and records their outcomes.
wait_for_background() {
  local index log outcome
  for index in "${!background_jobs[@]}"; do
    log=$results/background-$index.log
    wait "${background_jobs[$index]}"
    outcome=$?
    printf '\n== %s (output of the background step)\n' "${background_names[$index]}"
    cat "$log"
    record "${background_names[$index]}" "$outcome" "$log"
  done
  background_names=()
  background_jobs=()
}

# is_root NAME: succeeds for root. Otherwise it records the step as skipped.
is_root() {
  [ "$(id -u)" -eq 0 ] && return
  skip "$1" 'This step must run as root.'
  return 1
}

# can_run_electron NAME: succeeds if the Electron test runtime can be used. Otherwise it records the step as skipped.
can_run_electron() {
  if [ "$(uname -sm)" != 'Linux x86_64' ]; then
    skip "$1" 'The Electron test runtime needs Linux on x86-64.'
    return 1
  fi
  is_root "$1"
}

# Installs with npm 10, which comes with Node 20 and 22. Unlike later versions, it does not link the included Node into node_modules/.bin.
install_packages() { npx --yes npm@10.9.11 ci --loglevel error; }

install_debian_package() {
  local sudo=()
  [ "$(id -u)" -eq 0 ] || sudo=(sudo -n)
  "${sudo[@]}" apt-get update -qq && DEBIAN_FRONTEND=noninteractive "${sudo[@]}" apt-get install -y -qq "$@" >/dev/null
}

install_chromium() {
  if [ -n "${CHROMIUM_PATH:-}" ] || command -v chromium-headless-shell || command -v chromium; then return; fi
  install_debian_package chromium-headless-shell
}

electron_runtime=$PWD/.cache/electron-rt

install_electron() { .ci/tools/electron-runtime --apt && .ci/tools/electron-runtime; }

# Bundles the programs that tests start. Otherwise every worker that needs them at the same time builds its own copy.
build_test_programs() { node bin/run.js --eval "require('./tests/support/built-programs.ts').builtProgram('cloister')"; }

# Downloads SmolLM2 and sets CLOISTER_SMOLLM2, which enables the tests that need a real language model.
provide_smollm2() {
  step 'Download SmolLM2' .ci/tools/smollm2
  local path
  path=$(tail -n 1 "$results/step.log")
  if [ -f "$path" ]; then export CLOISTER_SMOLLM2=$path; fi
}

# Creates `scratch_folder` for the tests' temporary files. Many tests wait for a disk to sync, so it is in memory if that has 4 GB free
# and lets programs run.
create_scratch_folder() {
  local parent=${TMPDIR:-/tmp} free_kb options
  free_kb=$(df -Pk /dev/shm 2>/dev/null | awk 'NR == 2 { print $4 }')
  options=$(findmnt --noheadings --output OPTIONS /dev/shm 2>/dev/null)
  if [ "${free_kb:-0}" -ge 4000000 ] && [[ $options != *noexec* ]]; then parent=/dev/shm; fi
  scratch_folder=$(mktemp -d "$parent/cloister-XXXX")
  temporary_folders+=("$scratch_folder")
}

# vitest_step NAME REPORT COMMAND...: runs a command that starts Vitest, and counts its tests in the total.
vitest_step() {
  reports+=("$results/$2.json")
  step "$1" env CLOISTER_TEST_REPORT="$results/$2.json" "${@:3}"
}

# chromium_step step|background NAME [PLAYWRIGHT_OPTION...]: runs end-to-end tests in Chromium, and counts them in the total.
chromium_step() {
  reports+=("$results/chromium.json")
  "$1" "$2" env CLOISTER_TEST_REPORT="$results/chromium.json" npm run test:e2e -- "${@:3}"
}

# Runs Playwright in Electron as an unprivileged user without a network. Its arguments begin with a temporary folder and the report's path.
test_in_electron() {
  local folder=$1 report=$2 outcome
  shift 2
  chmod 755 "$folder"
  mkdir -m 777 "$folder/out"
  export ELECTRON_OVERRIDE_DIST_PATH=$electron_runtime
  # That user cannot write to the checkout, so the programs that the tests start are built first.
  build_test_programs || return
  # If that user cannot read the checkout, the tests run in a copy.
  if ! setpriv --reuid=65534 --regid=65534 --clear-groups test -r "$PWD/package.json"; then
    cp -a --reflink=auto . "$folder/checkout" && chmod 755 "$folder/checkout" || return
    if [ -d ../shared/evidence ]; then
      cp -a ../shared/evidence "$folder/" && export EVIDENCE_DIR=$folder/evidence
    fi
    cd "$folder/checkout" || return
    export ELECTRON_OVERRIDE_DIST_PATH=$PWD/.cache/electron-rt
  fi
  E2E_OUT=$folder/out/run CLOISTER_TEST_REPORT=$folder/out/electron.json CLOISTER_E2E=electron \
    .ci/tools/isolate xvfb-run -a node bin/run.js playwright test "$@"
  outcome=$?
  cp "$folder/out/electron.json" "$report"
  if [ -d "$folder/out/run/pictures" ]; then cp -r "$folder/out/run/pictures" "$results"; fi
  # Playwright's output for failed tests is kept.
  if [ "$outcome" -ne 0 ]; then cp -r "$folder/out/run" "$results/electron-output"; fi
  return "$outcome"
}

# electron_step NAME [PLAYWRIGHT_OPTION...]: runs end-to-end tests in Electron, and counts them in the total.
electron_step() {
  local folder
  folder=$(mktemp -d)
  temporary_folders+=("$folder")
  reports+=("$results/electron-${#reports[@]}.json")
  step "$1" test_in_electron "$folder" "${reports[-1]}" "${@:2}"
}

# Prints the summary and exits. The last line is the test total. A runner that wrote no report counts as a failure.
finish() {
  wait_for_background
  [ -d ../shared ] || skip 'Tests that read reference data' '../shared is missing.'
  printf '\n== Summary (after %s)\n\nSteps, with their elapsed time and CPU time:\n' "$(clock "$SECONDS")"
  printf '  %s\n' "${durations[@]:-None.}"
  printf '\nSkipped steps:\n'
  printf '  %s\n' "${skipped[@]:-None.}"
  echo
  node .ci/sum-results.mjs "${reports[@]}" || status=1
  exit "$status"
}
