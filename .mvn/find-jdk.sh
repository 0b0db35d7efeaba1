#!/bin/sh
# Prints the home directory of a JDK that can build and run Quoin, or a one-line error.
# Search order: JAVA_HOME, the java on PATH, then the directories where package managers, IDEs and a checkout install JDKs.
# The version is read from the JDK's "release" file, so that no JVM has to start.
#
#   find-jdk.sh         requires a compiler
#   find-jdk.sh java    accepts a runtime without a compiler
set -u

need=25
tool=${1:-javac}

# new_enough HOME: succeeds if HOME holds a suitable JDK, and sets found to its feature release. It starts no
# subprocess, because it runs on every member startup.
new_enough() {
  [ -x "$1/bin/$tool" ] && [ -r "$1/release" ] || return 1
  found=
  while IFS='=' read -r key value || [ -n "$key" ]; do
    [ "$key" = JAVA_VERSION ] || continue
    value=${value#\"}
    found=${value%%[!0-9]*}
    break
  done <"$1/release"
  [ -n "$found" ] && [ "$found" -ge "$need" ]
}

use() {
  printf '%s\n' "$1"
  exit 0
}

if [ -n "${JAVA_HOME:-}" ] && new_enough "$JAVA_HOME"; then use "$JAVA_HOME"; fi

java=$(command -v java 2>/dev/null) || java=
if [ -n "$java" ]; then
  # BSD's readlink has no -f.
  while [ -h "$java" ] && link=$(readlink "$java" 2>/dev/null); do
    case $link in /*) java=$link ;; *) java=${java%/*}/$link ;; esac
  done
  home=${java%/bin/java}
  if new_enough "$home"; then use "$home"; fi
fi

# Prefer the oldest suitable release, because the build is tested with it.
best=
best_major=
downloads=${XDG_CACHE_HOME:-${HOME:-}/.cache}/quoin/jdk
for home in /usr/lib/jvm/* /opt/* /opt/java/* \
  /Library/Java/JavaVirtualMachines/*/Contents/Home "${HOME:-}"/Library/Java/JavaVirtualMachines/*/Contents/Home \
  /opt/homebrew/opt/openjdk*/libexec/openjdk.jdk/Contents/Home \
  "${SDKMAN_DIR:-${HOME:-}/.sdkman}"/candidates/java/* "${HOME:-}"/.jdks/* \
  "$downloads"/temurin-* "$downloads"/temurin-*/Contents/Home; do
  new_enough "$home" || continue
  if [ -z "$best" ] || [ "$found" -lt "$best_major" ]; then
    best=$home
    best_major=$found
  fi
done
if [ -n "$best" ]; then use "$best"; fi

echo "no JDK $need or newer found (searched JAVA_HOME, PATH and the usual directories): install one, or point JAVA_HOME at it" >&2
exit 1
