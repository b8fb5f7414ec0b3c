# shellcheck shell=bash
# What has changed in the checkout that is the current directory.

# commit_named NAME
commit_named() {
  git rev-parse --quiet --verify --short "$1^{commit}" ||
    { echo "There is no commit '$1' in this clone; a shallow clone needs 'git fetch --unshallow'." >&2; return 64; }
}

# The commit that CI compares a change with.
base_commit() { commit_named "${MINOS_BASE:-$(<.ci/base)}"; }

# The files that were changed, added or deleted, whether that is committed or not. COMMIT
changed_files() { git diff --name-only --no-renames "$1" -- && git ls-files --others --exclude-standard; }

# The root POM and test-support are part of every module. COMMIT
changed_modules() {
  local files pom
  files=$(changed_files "$1") || return
  for pom in */pom.xml; do
    if grep -qE "^(${pom%/*}/|pom\.xml$|test-support/)" <<<"$files"; then echo "${pom%/*}"; fi
  done
}
