# shellcheck shell=bash
# Changes into the checkout, and lets `mvn` mean the wrapper where Maven is not installed.

cd -P "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/.." || exit 3
if ! command -v mvn >/dev/null; then
  export MINOS_MVNW=$PWD/mvnw
  mvn() { "$MINOS_MVNW" "$@"; }
  export -f mvn
fi
