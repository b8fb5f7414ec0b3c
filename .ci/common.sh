# shellcheck shell=bash
# What .ci/run and .ci/nightly share: a temporary directory, the installation, a fresh clone, and one line for each step.

source=$(cd -P "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/.." && pwd)
work=$(mktemp -d "${TMPDIR:-/tmp}/minos-ci.XXXXXX") || exit 3
mark=MINOS_CI=$work
export MINOS_CI=$work
failed=0
# The results of the steps are kept in a file, so that a step in a subshell is counted too.
results=$work/results
skipped=$work/skipped
touch "$results" "$skipped"
# The logs of the steps whose tests the last lines count.
test_logs=()
logs=$(mkdir -p "${MINOS_LOGS:-$work}" && readlink -f "${MINOS_LOGS:-$work}") || exit 3
unset MINOS_LOGS

say() { printf '%s  %-52s %s\n' "$(date +%H:%M:%S)" "$1" "$2"; }

log_name() { echo "${1//[^a-zA-Z0-9]/-}.log"; }

# attempt NAME EXPECTED-EXIT-CODE COMMAND...: runs the command with its output in $log, sets $code and $result, and prints that.
# A command prints "skipped: REASON" for what it cannot run. The step is skipped if that is the last line, and partly skipped if
# the command went on. The last lines of the script repeat the reasons.
attempt() {
  local name=$1 expected=$2 started=$SECONDS
  shift 2
  "$@" >"$log" 2>&1
  code=$? result=ok
  if [[ $code -eq $expected ]]; then
    if grep -aq '^skipped: ' "$log"; then result="partly skipped"; fi
    if [[ $(tail -n 1 "$log") == "skipped: "* ]]; then result=skipped; fi
    say "$name" "$result ($((SECONDS - started)) s)"
  else
    say "$name" "FAILED: exit code $code, expected $expected ($((SECONDS - started)) s)"
    grep -aE -A 12 '<<< (FAILURE|ERROR)!$' "$log" | head -n 150
    tail -n 60 "$log"
    result=failed
  fi
  grep -a '^skipped: ' "$log" | tee -a "$skipped"
  [[ $result != failed ]]
}

# count RESULT NAME
count() {
  echo "$1: $2" >>"$results"
  if [[ $1 == failed ]]; then failed=1; fi
}

# step NAME EXPECTED-EXIT-CODE COMMAND...: one attempt, which counts.
step() {
  local code result
  log=$logs/$(log_name "$1")
  attempt "$@"
  count "$result" "$1"
}

# Runs a command that never skips all of its parts, but may skip the last. COMMAND...
in_parts() { "$@" && echo "Every part that ran has passed."; }

install() {
  local sudo=
  [[ $(id -u) -eq 0 ]] || sudo=sudo
  local wanted=(openjdk-17-jdk-headless maven git procps iproute2 iptables uidmap chromium chromium-driver etcd-server python3-pysyncobj libfaketime openssh-server nftables openssl curl python3 shellcheck zsh groff-base
    podman podman-compose runc netavark aardvark-dns flake8 mypy postgresql mariadb-server redis-server redis-sentinel zookeeper busybox rust-coreutils)
  $sudo apt-get update || return 1
  local package
  add() { DEBIAN_FRONTEND=noninteractive $sudo apt-get install -y --no-install-recommends "$@"; }
  add "${wanted[@]}" || for package in "${wanted[@]}"; do
    add "$package" || echo "skipped: $package could not be installed"
  done
  # Debian has no Consul.
  micromamba create -y -q -p "$work/consul" -c conda-forge consul=1.7.3 || echo "skipped: Consul could not be installed"
  # Debian's ESLint is too old for the configuration.
  micromamba create -y -q -p "$work/eslint" -c conda-forge eslint=10.1.0 || echo "skipped: ESLint could not be installed"
  export MINOS_DOCKER=$work/docker
  "$source/.ci/fetch-docker" "$MINOS_DOCKER" || echo "skipped: Docker could not be fetched"
  mkdir "$work/bin"
  printf '#!/bin/sh\nexec micromamba run -p "%s" eslint "$@"\n' "$work/eslint" >"$work/bin/eslint" && chmod +x "$work/bin/eslint"
  # The checks start thousands of Python processes, and the shim of a version manager makes each start five times as costly.
  local python
  if python=$(python3 -c 'import sys; print(sys.executable)'); then
    printf '#!/bin/sh\nexec "%s" "$@"\n' "$python" >"$work/bin/python3" && chmod +x "$work/bin/python3"
  fi
  PATH=$work/consul/bin:$work/bin:$PATH
  command -v java && command -v mvn && command -v git
}

# A fresh clone; what lies beside this checkout (recorded histories of other systems) lies beside the clone, too.
checkout() {
  git clone --quiet "$source" "$work/minos" || return 1
  if [[ -d $source/../shared ]]; then ln -s "$(cd "$source/../shared" && pwd)" "$work/shared"; fi
}

# Runs a check that lies beside the checkout. PROGRAM ARGUMENTS...
shared() {
  [[ -d ../shared ]] || { echo "skipped: no ../shared beside the checkout, so no $1"; return 0; }
  "../shared/$1" "${@:2}"
}

# All modules' tests in one line. LOG...
tests_counted() {
  grep -ahoE 'Tests run: [0-9]+, Failures: [0-9]+, Errors: [0-9]+, Skipped: [0-9]+$' "$@" |
    tr -c '0-9\n' ' ' | awk '{ run += $1; failed += $2 + $3; skipped += $4 }
      END { printf "%d passed, %d failed, %d skipped\n", run - failed - skipped, failed, skipped }'
}

# Processes of this script's children that are still there: nodes, guards, testbeds.
left() {
  local pid found=1
  for pid in /proc/[0-9]*; do
    pid=${pid#/proc/}
    [[ $pid -ne $$ && $pid -ne $BASHPID && -r /proc/$pid/environ ]] || continue
    if tr '\0' '\n' 2>/dev/null <"/proc/$pid/environ" | grep -qxF "$mark" &&
      tr '\0' ' ' 2>/dev/null <"/proc/$pid/cmdline" | grep -qE 'dev\.minos|minos-guard'; then
      echo "still there: $pid $(tr '\0\n' '  ' <"/proc/$pid/cmdline" | cut -c1-200)"
      found=0
    fi
  done
  return $found
}

nothing_left() {
  for _ in 1 2 3 4 5; do
    left >/dev/null || return 0
    sleep 1
  done
  left
  return 1
}

# Prints the lines of the last step's output that match. PATTERN
show() { grep -aE "$1" "$log" | cut -c1-200; }

# Installs, and changes into a fresh clone.
prepare() {
  say "commit" "$(git -C "$source" log -1 --format='%h %s')"
  step "install what is needed" 0 install
  step "clean checkout" 0 checkout
  cd "$work/minos" || exit 1
}

finish() {
  step "no process is left at the end" 0 nothing_left
  local counts
  counts="steps: $(grep -c '^ok:' "$results") ok, $(grep -c '^skipped:' "$results") skipped"
  counts+=", $(grep -c '^partly skipped:' "$results") partly skipped"
  awk '!seen[$0]++' "$skipped"
  if grep '^flaky:' "$results"; then counts+=", $(grep -c '^flaky:' "$results") flaky"; fi
  grep '^failed:' "$results"
  if [[ ${#test_logs[@]} -gt 0 ]]; then tests_counted "${test_logs[@]}"; fi
  if [[ $failed -eq 0 ]]; then
    say "everything that ran" "ok ($SECONDS s); $counts"
    rm -rf "$work"
  else
    say "everything" "FAILED; $counts; logs are in $logs"
  fi
  exit "$failed"
}
