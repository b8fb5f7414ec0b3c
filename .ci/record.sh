# shellcheck shell=bash
# shellcheck disable=SC2154,SC2034 # it shares its variables with common.sh and .ci/nightly
# The steps of .ci/nightly: each attempt is recorded, a failed step is repeated once, and a run can resume. Source common.sh first.
#
# The result of an attempt is ok, skipped, partly skipped, or one of these:
#   disturbed  it failed for a known reason that says nothing about data or verdicts
#   flaky      it passed after it was disturbed
#   failed     it failed for any other reason. No later pass on that commit makes up for it

# open_record DIRECTORY
open_record() {
  mkdir -p "$1" && kept=$(cd "$1" && pwd) && exec 9>"$kept/lock" || exit 3
  flock -n 9 || { echo "Another .ci/nightly uses $kept." >&2; exit 3; }
  record=$kept/record.tsv
  [[ -s $record ]] || printf 'time\tcommit\tpart\tstep\tresult\tseed\tseconds\n' >"$record"
}

# note STEP RESULT SEED SECONDS
note() { printf '%s\t%s\t%s\t%s\t%s\t%s\t%s\n' "$(date -u +%FT%TZ)" "$commit" "$part" "$@" >>"$record" || exit 3; }

# Makes the earlier results of $part void, and draws its seed.
start_part() { note - started "${MINOS_SEED:-$(date +%s)}" 0; }

# Prints nothing if $part was never started.
seed_of_part() { awk -F'\t' -v part="$part" '$3 == part && $5 == "started" { seed = $6 } END { print seed }' "$record"; }

# standing STEP: prints the commit and the result that count for it since the start of $part.
standing() {
  awk -F'\t' -v part="$part" -v step="$1" '$3 != part { next }
    $5 == "started" { commit = result = "" }
    $4 == step && !(result == "failed" && commit == $2 "") { commit = $2 ""; result = $5 }
    END { print commit, result }' "$record"
}

# Each kind of step has a function that tells from $code and $log whether a failure was only a disturbance.

# It installs or builds what later steps need, and so runs again when a run resumes.
disturbed_setup() { true; }

# Its failures cannot be told apart.
disturbed_strict() { false; }

# It has the exit codes of minos. The testbed can also fail after it has printed a violation, or on a bug of its own.
disturbed_minos() {
  [[ $code == [23] ]] && ! grep -aqiP '^\S.*  failed  |writes? (is )?lost|(NullPointer|Illegal\w+|Bounds|ClassCast)Exception' "$log"
}

# .ci/stores, if each of its failed runs had no verdict.
disturbed_stores() {
  local failures
  failures=$(grep -a '^store: .* FAILED: ' "$log") && ! grep -qv 'FAILED: exit code 2,' <<<"$failures"
}

# Maven, if each failed test met a taken port or a slow election. Any other timeout may be a wait for lost data.
disturbed_tests() {
  local known='^java\.net\.BindException|^java\.lang\.AssertionError: timed out after [0-9]+ s waiting for a leader' count
  count=$(grep -aE -A 1 '<<< (FAILURE|ERROR)!$' "$log" | grep -acE "$known") &&
    [[ $(tests_counted "$log") == *" $count failed"* ]] && ! grep -aqE 'forked (VM|process)|Crashed tests' "$log"
}

# recorded_attempt KIND NAME COMMAND...: sets $result, which holds that of the previous attempt, if any.
recorded_attempt() {
  local kind=$1 name=$2 before=$result started=$SECONDS used=- was_clean=''
  shift 2
  left >/dev/null || was_clean=yes
  if [[ "$* " == *[\ =]"$seed "* ]]; then used=$seed; fi
  if ! attempt "$name${before:+, again}" 0 "$@" 9>&-; then
    if [[ $before != disturbed ]] && "disturbed_$kind"; then result=disturbed; fi
    cp "$log" "$(mktemp "${log%.log}.$commit.$result.XXXX")"
  elif [[ $result == *skipped && -n $before$has_failed ]]; then
    say "$name" "FAILED: it may have skipped what failed before"
    result=failed
  elif [[ -n $was_clean ]] && ! nothing_left; then
    say "$name" "FAILED: it left a process"
    result=failed
  elif [[ $before == disturbed ]]; then
    result=flaky
  fi
  note "$name" "$result" "$used" $((SECONDS - started))
  if [[ $before == failed ]]; then result=failed; fi
}

# check KIND NAME COMMAND...: one step of $part. A command that runs tests passes $alone on to Maven.
check() {
  local name=$2 on='' result='' has_failed='' alone=()
  log=$kept/$(log_name "$name")
  [[ $1 == setup ]] || read -r on result < <(standing "$name")
  if [[ $result =~ failed|disturbed ]]; then has_failed=yes; fi
  if [[ $result == skipped || ($result =~ failed|disturbed && $on != "$commit") ]]; then result=; fi
  if [[ -n $result && $result != disturbed ]]; then
    say "$name" "$result, as recorded on $on"
  else
    [[ -n $result ]] || recorded_attempt "$@"
    if [[ $result =~ failed|disturbed ]] && nothing_left; then
      alone=(-T 1 -Dtest.forks=1 -Dit.forks=1)
      recorded_attempt "$@"
    fi
  fi
  if [[ $result == disturbed ]]; then result=failed; fi
  if [[ $1 != setup && $result != skipped ]]; then checked=yes; fi
  count "$result" "$name"
}

# Fails $part if each of its steps was skipped or only prepared others.
end_part() {
  if [[ -z ${checked:-} ]]; then
    say "part $part" "FAILED: nothing in it ran"
    note - failed - 0
    count failed "nothing ran in the part $part"
  fi
  checked=
}
