#!/bin/sh
# Runs the pinned Maven version on a suitable JDK. Downloads either of them if it is missing, and verifies its checksum.
#
# This script is not the Apache Maven Wrapper, which needs an installed JDK and ignores the mirrors in Maven's settings.
# Maven must run on the JDK that compiles the code, because Error Prone runs in Maven's process.
# To change the Maven version, update the version and the checksum in .mvn/maven.pin. For the JDK, see .mvn/get-jdk.sh.
#
#   MVNW_REPOURL     the repository to download Maven from; by default, the mvn on PATH downloads it with its own
#                    settings, and without one it comes from Maven Central
#   MAVEN_USER_HOME  the directory to install Maven in; also holds the local repository if the default is not writable
set -eu

root=$(cd "$(dirname "$0")" && pwd)
version=$(sed -n 's/^version=//p' "$root/.mvn/maven.pin")
sha256=$(sed -n 's/^sha256=//p' "$root/.mvn/maven.pin")
dists=${MAVEN_USER_HOME:-${HOME:-}/.m2}/wrapper/dists

say() { echo "mvnw: $*" >&2; }

fail() {
  say "$*"
  exit 1
}

. "$root/.mvn/download.sh"

give_up() {
  if command -v mvn >/dev/null 2>&1; then fail "to download Maven from another repository, set MVNW_REPOURL"; fi
  say "to download Maven from a mirror, set MVNW_REPOURL; to install it, run:"
  fail "  $(sh "$root/.mvn/install-command.sh" maven)"
}

# installed: prints the home directory of the pinned Maven, even if another project's wrapper installed it.
installed() {
  for home in "$dists/apache-maven-$version" "$dists"/apache-maven-"$version"*/*/apache-maven-"$version" \
    "$dists"/apache-maven-"$version"*/*; do
    if [ -f "$home/bin/mvn" ] && [ -d "$home/lib" ]; then
      printf '%s\n' "$home"
      return 0
    fi
  done
  return 1
}

# Runs mvn in an empty directory, so that this project's .mvn settings do not apply to another Maven version.
copy_with_mvn() {
  say "downloading Maven $version with the mvn on PATH"
  # The JVM would warn about the libraries of an older Maven, and C2 does not pay off in a run this short.
  options='--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -XX:TieredStopAtLevel=1'
  (cd "$1" && MAVEN_OPTS="$options ${MAVEN_OPTS:-}" mvn -q -B org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy \
    -Dartifact="org.apache.maven:apache-maven:$version:zip:bin" -DoutputDirectory="$1" >&2) &&
    mv "$1/apache-maven-$version-bin.zip" "$1/maven.zip"
}

# Unpacks Maven in a temporary directory and renames it, so that a concurrent build never sees a partial installation.
install() {
  { can_write "$dists" && mkdir -p "$dists"; } ||
    fail "cannot write to $dists: set MAVEN_USER_HOME to a writable directory"
  work=$(mktemp -d "$dists/.new.XXXXXX")
  trap 'rm -rf "$work"' EXIT
  trap 'exit 130' INT TERM
  if [ -z "${MVNW_REPOURL:-}" ] && command -v mvn >/dev/null 2>&1; then
    copy_with_mvn "$work" || give_up
  else
    repository=${MVNW_REPOURL:-https://repo.maven.apache.org/maven2}
    download "${repository%/}/org/apache/maven/apache-maven/$version/apache-maven-$version-bin.zip" "$work/maven.zip" ||
      give_up
  fi
  verify "$work/maven.zip" "$sha256" "$root/.mvn/maven.pin" || give_up
  (cd "$work" && "$JAVA_HOME/bin/jar" xf maven.zip)
  mv "$work/apache-maven-$version" "$dists/" 2>/dev/null || installed >/dev/null || fail "cannot write to $dists"
  rm -rf "$work"
  trap - EXIT INT TERM
  say "installed Maven $version in $dists"
}

JAVA_HOME=$(sh "$root/.mvn/get-jdk.sh") || exit 1
export JAVA_HOME
maven=$(installed) || {
  install
  maven=$(installed)
}
if ! can_write "${HOME:-}/.m2/repository"; then
  case " $* ${MAVEN_ARGS:-}" in
    *maven.repo.local*) ;;
    *)
      [ -n "${MAVEN_USER_HOME:-}" ] ||
        fail "cannot write to ${HOME:-}/.m2/repository: set MAVEN_USER_HOME to a writable directory"
      set -- "-Dmaven.repo.local=$MAVEN_USER_HOME/repository" "$@"
      ;;
  esac
fi
unset M2_HOME MAVEN_HOME
exec sh "$maven/bin/mvn" "$@"
