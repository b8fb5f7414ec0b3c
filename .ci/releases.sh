# shellcheck shell=bash
# The earlier releases whose nodes some long tests start. Such a test is skipped unless a variable names their jars.

# Builds the releases whose variables these files name, and exports the variables. DIRECTORY PATHSPEC...
use_releases() {
  local pair variable release
  for pair in OLD=latest FORMAT_1=0.1.0 FORMAT_2=0.2.0 FORMAT_3=0.4.0; do
    variable=MINOS_${pair%=*}_CLASSPATH release=${pair#*=}
    if [[ -z ${!variable:-} ]] && git grep -q --untracked "$variable" -- "${@:2}"; then
      echo "building the release $release"
      rm -rf "$1/release-$release"
      compat/build "$release" "$1/release-$release" || return
      export "$variable=$1/release-$release/scenarios/target/lib/*"
    fi
  done
}
