#!/bin/sh
# Finds a suitable JDK and runs the pinned Maven version on it. Downloads that version on first use.
#
# This script is not the Apache Maven Wrapper, whose fixed download URL fails behind a mirror or a proxy. Instead, an
# installed Maven downloads the pinned version with its own settings, and this script verifies the SHA-256 checksum.
# Maven must run on the JDK that compiles the code, because Error Prone runs in Maven's process.
# To change the Maven version, update the version and the checksum in .mvn/maven.pin.
#
#   MVNW_REPOURL     the repository to download Maven from; by default, the mvn on PATH downloads it
#   MAVEN_USER_HOME  the directory to install Maven in; also holds the local repository if the default is not writable
set -eu

root=$(cd "$(dirname "$0")" && pwd)
version=$(sed -n 's/^version=//p' "$root/.mvn/maven.pin")
sha256=$(sed -n 's/^sha256=//p' "$root/.mvn/maven.pin")
dists=${MAVEN_USER_HOME:-${HOME:-}/.m2}/wrapper/dists

fail() {
  echo "mvnw: $*" >&2
  exit 1
}

# can_write DIRECTORY: succeeds if the directory is writable or can be created.
can_write() {
  directory=$1
  while [ -n "$directory" ] && [ ! -e "$directory" ]; do
    case $directory in */*) directory=${directory%/*} ;; *) directory=. ;; esac
  done
  [ -w "${directory:-/}" ]
}

sha256_of() {
  if command -v sha256sum >/dev/null 2>&1; then sha256sum "$1"; else shasum -a 256 "$1"; fi | cut -d ' ' -f 1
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

download() {
  url=${MVNW_REPOURL%/}/org/apache/maven/apache-maven/$version/apache-maven-$version-bin.zip
  if command -v curl >/dev/null 2>&1; then
    curl -fsSL -o "$1/maven.zip" "$url" || fail "cannot download $url"
  elif command -v wget >/dev/null 2>&1; then
    wget -q -O "$1/maven.zip" "$url" || fail "cannot download $url"
  else
    fail "MVNW_REPOURL is set, but there is neither curl nor wget"
  fi
}

# Runs mvn in an empty directory, so that this project's .mvn settings do not apply to another Maven version.
copy_with_mvn() {
  # The JVM would warn about the libraries of an older Maven, and C2 does not pay off in a run this short.
  options='--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -XX:TieredStopAtLevel=1'
  (cd "$1" && MAVEN_OPTS="$options ${MAVEN_OPTS:-}" mvn -q -B org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy \
    -Dartifact="org.apache.maven:apache-maven:$version:zip:bin" -DoutputDirectory="$1" >&2) ||
    fail "the mvn on PATH could not fetch Maven $version"
  mv "$1/apache-maven-$version-bin.zip" "$1/maven.zip"
}

# Unpacks Maven in a temporary directory and renames it, so that a concurrent build never sees a partial installation.
install() {
  { can_write "$dists" && mkdir -p "$dists"; } ||
    fail "cannot write to $dists: set MAVEN_USER_HOME to a writable directory"
  work=$(mktemp -d "$dists/.new.XXXXXX")
  trap 'rm -rf "$work"' EXIT
  trap 'exit 130' INT TERM
  if [ -n "${MVNW_REPOURL:-}" ]; then
    download "$work"
  elif command -v mvn >/dev/null 2>&1; then
    copy_with_mvn "$work"
  else
    fail "Maven $version is not here yet: install any Maven (a package named maven), or set MVNW_REPOURL to a Maven repository"
  fi
  [ "$(sha256_of "$work/maven.zip")" = "$sha256" ] || fail "the checksum of Maven $version is not the one in .mvn/maven.pin"
  (cd "$work" && "$JAVA_HOME/bin/jar" xf maven.zip)
  mv "$work/apache-maven-$version" "$dists/" 2>/dev/null || installed >/dev/null || fail "cannot write to $dists"
  rm -rf "$work"
  trap - EXIT INT TERM
}

JAVA_HOME=$(sh "$root/.mvn/find-jdk.sh") || exit 1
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
