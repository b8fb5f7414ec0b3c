# shellcheck shell=bash
# Starts the JVM of the minos command. Sourced by ./minos in a source tree and by bin/minos in the distribution.
#   JAVA_HOME        the Java runtime to use (17 or newer); default: the `java` on the PATH
#   MINOS_JAVA_OPTS  more options for the JVM of the command
#   MINOS_CLASSPATH  more classes: your own system or workload
#
# Set $home to the directory of the tree or distribution. Call find_java, configure, optionally choose_archives and
# make_archives, and then launch. All of it must work with macOS' Bash 3.2 and BSD tools; see LauncherIT.

((BASH_VERSINFO[0] > 4)) || set +u # before 4.4, an empty array counts as unset

refuse() { echo "minos: $1" >&2; exit 3; }

# find_java WHAT: sets $java. WHAT names the thing to install if there is none.
find_java() {
  if [[ -n ${JAVA_HOME:-} ]]; then
    java=$JAVA_HOME/bin/java
    [[ -x $java ]] || refuse "JAVA_HOME is $JAVA_HOME, but there is no $java."
  else
    hash java 2>/dev/null || refuse "no Java found: install a $1 17 or newer, or set JAVA_HOME."
    # Bash 3 has no such table, and needs a process.
    if declare -p BASH_CMDS &>/dev/null; then java=${BASH_CMDS[java]}; else java=$(hash -t java); fi
  fi
}

# An older JVM would fail with exit code 1, which means a violation. Sets $version.
require_java_17() {
  local release
  release=$(exec readlink -f "$java" 2>/dev/null) || release=$java
  release=${release%/bin/java}/release
  version=
  if [[ -r $release ]]; then version=$(sed -n 's/^JAVA_VERSION="\([0-9][0-9.]*\).*/\1/p' "$release"); fi
  if [[ -z $version ]]; then
    version=$("$java" -XshowSettings:properties -version 2>&1 | sed -n 's/ *java.specification.version = //p') || true
  fi
  [[ -n $version ]] || refuse "$java starts no Java runtime: install Java 17 or newer, or set JAVA_HOME."
  [[ ${version%%.*} -ge 17 ]] || refuse "$java is Java $version; Minos needs 17 or newer (set JAVA_HOME)."
}

# configure DIRECTORY JAR...: sets the class path, the JVM options and the names of the class archives in DIRECTORY.
# The archives are optional, and more than halve the start-up time. They belong to one JVM, so their names hold its inode and
# age. Every process that this script starts costs a short command some per cent of its time.
# Outside Linux, $jvm is empty and there are no archives: macOS' java is a stub that stays the same when the JVM changes.
configure() {
  local euro=$'\xe2\x82\xac' IFS=:
  archives=$1
  shift
  classpath="$*" jars=("$@")
  [[ -r $1 && -r ${!#} && $classpath == *scenarios-* ]] || refuse "jars are missing in ${1%/*}: build or unpack Minos again."
  jvm=
  if [[ $OSTYPE == linux* ]]; then jvm=$(exec stat -L -c %i-%Y "$java" 2>/dev/null) || true; fi
  short=$archives/short-$jvm.jsa
  commands=$archives/commands-$jvm.jsa
  nodes=$archives/nodes-$jvm.jsa
  [[ -f $short || -f $commands ]] || require_java_17
  # Java releases add and remove options. The JVM's log is off because it calls an archive that does not fit an error.
  common=(-XX:+IgnoreUnrecognizedVMOptions -XX:MaxRAMPercentage=50 -Xshare:auto -Xlog:disable)
  # Newer JVMs would warn about JNA, RocksDB, Netty and AddressTracker.
  native=(--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow --enable-final-field-mutation=ALL-UNNAMED)
  inherited="${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${_JAVA_OPTIONS:-}"
  # The columns of a long history are arrays of many megabytes: they start where the collector does not copy them.
  serial=(-XX:+UseSerialGC -XX:PretenureSizeThreshold=1m)
  g1=(-XX:+UseG1GC)
  # With two collectors the JVM would fail with exit code 1.
  if [[ "${MINOS_JAVA_OPTS:-} $inherited" =~ -XX:\+Use[[:alnum:]]+GC ]]; then
    serial=() g1=()
  fi
  if [[ $OSTYPE == darwin* ]]; then return; fi # its paths are always UTF-8, and it may have no locale C.UTF-8
  # Without a UTF-8 locale the JVM would replace every non-ASCII letter of its arguments and paths. Bash can tell that
  # without starting a process, unless single categories are set: the JVM rejects them all if one is not installed.
  if [[ -z ${LC_ALL:-} && -n ${!LC_*} ]]; then
    [[ $(locale charmap 2>&1) == UTF-8 ]] || export LC_ALL=C.UTF-8
  elif ((${#euro} != 1)); then
    export LC_ALL=C.UTF-8
  fi
}

# is_missing ARCHIVE: whether to make it now. A file ARCHIVE.none records that this JVM cannot.
is_missing() {
  [[ -n $jvm && ! -f $1 && ! -f $1.none && -w $archives ]] || return 1
  if [[ $inherited == *[^\ ]* ]]; then require_start; fi # A mistake in these options must not be recorded.
  if [[ -t 2 && -z ${announced:-} ]]; then echo "minos: preparing a faster start (once) ..." >&2; fi
  announced=1
}

# on_interrupt SCRATCH: a JVM handles these signals itself, so Bash would record a failure and go on to run the command.
on_interrupt() {
  scratch=$1
  trap 'rm -rf "$scratch"; exit 129' HUP
  trap 'rm -rf "$scratch"; exit 130' INT
  trap 'rm -rf "$scratch"; exit 143' TERM
}

# keep MADE ARCHIVE
keep() {
  if [[ -f $1 ]]; then mv -f "$1" "$2"; else touch "$2.none" 2>/dev/null || true; fi
}

# The archive of --version, check and kv. It replaces the JDK's own, so that it can hold picocli's old class files and, for
# G1, the objects that the JDK would otherwise create at every start.
make_short_archive() {
  is_missing "$short" || return 0
  local work
  work=$(mktemp -d "$archives/training.XXXXXX" 2>/dev/null) || return 0
  on_interrupt "$work"
  {
    MINOS_HOME=$work "$java" "${common[@]}" -Xshare:off -XX:TieredStopAtLevel=1 "-XX:DumpLoadedClassList=$work/classes" \
      -cp "$classpath" dev.minos.cli.Rehearsal "$work" &&
      "$java" "${common[@]}" "${g1[@]}" -Xshare:dump "-XX:SharedClassListFile=$work/classes" \
        "-XX:SharedArchiveFile=$work/made" -cp "$classpath"
  } >>"$archives/archive.log" 2>&1 </dev/null || rm -f "$work/made"
  keep "$work/made" "$short"
  rm -rf "$work"
}

# The archives of the other commands and of nodes.
make_cluster_archives() {
  local log=$archives/archive.log minos=("${common[@]}" "${native[@]}" "${serial[@]}" -cp "$classpath" dev.minos.cli.Main)
  if is_missing "$commands"; then
    on_interrupt "$commands.$$"
    "$java" "-XX:ArchiveClassesAtExit=$commands.$$" "${minos[@]}" warm-up >>"$log" 2>&1 || true
    keep "$commands.$$" "$commands"
  fi
  if is_missing "$nodes"; then
    on_interrupt "$commands.$$"
    "$java" "${minos[@]}" warm-up --nodes "$nodes" >>"$log" 2>&1 || touch "$nodes.none" 2>/dev/null || true
  fi
}

# choose_archives ARGUMENT...: sets $wanted to the kind of archives that repay this command, if any. Making one takes as long as
# some tens of starts save, so it pays for commands that start many nodes, and for those that scripts call many times. The other
# commands, a single node among them, use what is there.
choose_archives() {
  wanted=
  if [[ -z $jvm || " $* " =~ \ (-h|--help|help|--version)\  ]]; then return; fi
  case ${1:-} in
    check | kv) wanted=short ;;
    run | search | replay | shrink | probe | bench | warm-up) wanted=cluster ;;
    cluster) if [[ ${2:-} == up ]]; then wanted=cluster; fi ;;
  esac
}

make_archives() {
  case $wanted in
    short) make_short_archive ;;
    cluster) make_cluster_archives ;;
  esac
}

# Adds the flags of a node, from the list that NodeJvm reads too.
tune_node() {
  local words list=${home:?}/lib/jvm-flags uses=(always serving)
  [[ -f $list ]] || list=$home/kv-node/src/main/resources/dev/minos/kv/jvm-flags
  require_java_17
  if ((${version%%.*} >= 25)); then uses+=(java-25); fi
  if ((${#serial[@]} > 0)); then uses+=(collector); fi
  if grep -qsvF '[never]' /sys/kernel/mm/transparent_hugepage/enabled; then uses+=(huge-pages); fi
  while read -ra words; do
    if [[ " ${uses[*]} " == *" ${words[0]:-} "* ]]; then options+=("${words[@]:1}"); fi
  done <"$list"
}

# starts OPTION...: whether Minos starts with these options and the user's. Sets $complaint.
starts() {
  local code=0 stop=()
  # A debugger would wait for its user in the trial too. A missing class loader ends the JVM just before that.
  if [[ "${MINOS_JAVA_OPTS:-} $inherited" =~ (-agentlib:|-Xrun)jdwp ]]; then stop=(-Djava.system.class.loader=EndOfTrial); fi
  # shellcheck disable=SC2086 # the options are words on purpose
  complaint=$(exec "$java" "$@" ${MINOS_JAVA_OPTS:-} "${stop[@]}" -cp "$classpath${MINOS_CLASSPATH:+:$MINOS_CLASSPATH}" \
    dev.minos.cli.Main --version 2>&1 </dev/null) || code=$?
  case $code in 129 | 130 | 143) exit "$code" ;; esac
  [[ $code == 0 || $complaint == *'Exception: EndOfTrial'* ]]
}

# Exits unless Minos starts without tuning. The JVM is strict here, so that a misspelled option of the user is reported.
require_start() {
  if starts -XX:+UnlockDiagnosticVMOptions; then return; fi
  local name suspects=''
  for name in MINOS_JAVA_OPTS JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS; do suspects+=${!name:+$name, }; done
  refuse "Java cannot start Minos; check ${suspects}the memory limits and the jars in ${home:?}:
$(sed '/^[[:space:]]/d; /Picked up /d' <<<"$complaint")"
}

# A JVM that cannot start exits with 1, and this shell is gone by then. So $tuning is tried first, and emptied if the JVM
# rejects it. A success is recorded, and holds until the options, the resource limits, a jar or $archive change.
try_start() {
  local word file limits='' chosen='' known='' record=${jvm:+$archives/started-$jvm-${#tuning[@]}}
  for word in ${MINOS_JAVA_OPTS:-} $inherited; do
    case $word in
      -Djava.security.* | -Djava.system.* | -Djava.nio.* | -Djava.home* | -Dsun.boot.* | -Dcom.sun.*) record='' ;;
      -D*) ;; # Other properties do not affect the start, and may hold secrets.
      -Xm[nsx]* | -Xss* | -XX:[+-]* | -XX:*=[0-9]*) chosen+=" $word" ;;
      -agent* | -javaagent*) record='' ;;
      *) chosen+=" $word" record='' ;; # It may depend on a file or a port.
    esac
  done
  if [[ -r /proc/self/limits ]]; then read -rd '' limits </proc/self/limits || true; fi
  local state="${tuning[*]}$chosen $limits ${#classpath}"
  if [[ -r $record ]]; then read -rd '' known <"$record" || true; fi
  for file in "${jars[@]}" "$archive"; do
    if [[ $file -nt $record ]]; then known=''; fi
  done
  if [[ $known == "$state" ]]; then return; fi
  if [[ -n $chosen ]]; then require_start; fi
  if starts "${tuning[@]}"; then
    echo "$state" 2>/dev/null >"${record:-/dev/null}" || true
  else
    require_start
    echo "minos: Java rejects Minos' tuning options, so it runs with the JVM's defaults." >&2
    tuning=()
  fi
}

# launch ARGUMENT...: replaces this shell with the command.
launch() {
  local main=dev.minos.cli.Main archive=$commands collector=("${serial[@]}") options=()
  local properties=("-Dminos.node.archive=$nodes")
  if [[ ${1:-} =~ ^(--version|check|kv)$ ]]; then
    if [[ -f $short ]]; then archive=$short; fi
    # Moving the archive to a random address would take a third of the time. These commands listen on no port.
    options+=(-XX:-UsePerfData -XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0)
    if [[ $1 != check ]]; then collector=("${g1[@]}") options+=(-XX:TieredStopAtLevel=1); fi
    # With these options the JVM would not use the archived module graph.
    if [[ $1 != kv || ! " $* " =~ \ (restore|lock|elect)\  ]]; then native=(); fi
  fi
  if [[ ${1:-} == node && ${2:-} != help && $OSTYPE == linux* ]]; then # straight to the node, which halves its start-up time
    main=dev.minos.kv.NodeMain
    archive=$nodes native=()
    tune_node
    shift
  fi
  # The optimizing compiler would take a tenth of two cores and more from the nodes, for the code of clients that mostly wait.
  # With 200 times the usual thresholds for calls it still gets the checker's loops (see `bench testbed`).
  if [[ ${1:-} =~ ^(run|replay|shrink|search|maelstrom)$ || "${1:-} ${2:-}" == "bench testbed" ]]; then
    options+=(-XX:Tier4InvocationThreshold=1000000 -XX:Tier4MinInvocationThreshold=120000 -XX:Tier4CompileThreshold=3000000)
    # The loops of libraries are left to the quick compiler: the other gives up at once on a method whose node limit is 0.
    options+=(-XX:CompileCommand=quiet '-XX:CompileCommand=MaxNodeLimit,*::*,0' '-XX:CompileCommand=MaxNodeLimit,dev.minos.*::*,80000')
  fi
  # On few cores even the counters that it needs cost too much, and the histories are short enough to check without it.
  if [[ ${1:-} =~ ^(run|replay|shrink|search)$ ]] && (($(nproc 2>/dev/null || echo 4) < 4)); then
    options+=(-XX:TieredStopAtLevel=1 -XX:C1MaxInlineSize=12 -XX:C1MaxInlineLevel=2)
  fi
  if [[ ${1:-} == bench ]]; then properties+=("-Dminos.installation=${home:?}"); fi
  # The optimizing compiler gains about a tenth in a long search, but its counters cost a third on a large file. The small young
  # generation saves a fifth of the memory.
  if [[ ${1:-} == check && " $* " != *" --bench"* ]]; then options+=(-Xmn32m -XX:TieredStopAtLevel=1); fi
  if [[ -f $archive ]]; then options+=("-XX:SharedArchiveFile=$archive"); fi
  local tuning=("${common[@]}" "${native[@]}" "${collector[@]}" "${options[@]}")
  try_start

  # shellcheck disable=SC2086 # the options are words on purpose
  exec "$java" "${tuning[@]}" "${properties[@]}" ${MINOS_JAVA_OPTS:-} -cp "$classpath${MINOS_CLASSPATH:+:$MINOS_CLASSPATH}" "$main" "$@"
}
