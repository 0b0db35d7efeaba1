#!/bin/sh
# Prints the home directory of a JDK that can build Quoin. If none is installed, downloads the pinned JDK into the
# user's cache, where find-jdk.sh finds it from then on.
#
#   get-jdk.sh                    prefers an installed JDK
#   get-jdk.sh x86_64|aarch64     always uses the pinned JDK for that architecture, as a release does
#
#   QUOIN_JDK_MIRROR   replaces https://github.com/adoptium/temurin25-binaries/releases/download
#   QUOIN_JDK_PIN      a file that replaces .mvn/jdk.pin
set -eu

here=$(cd "$(dirname "$0")" && pwd)
wanted=${1:-}
[ -n "$wanted" ] || ! sh "$here/find-jdk.sh" 2>/dev/null || exit 0

say() { echo "quoin: $*" >&2; }

give_up() {
  [ $# = 0 ] || say "$*"
  if [ -z "$wanted" ]; then
    say "to download the JDK from a mirror, set QUOIN_JDK_MIRROR; to install it, run:"
    say "  $(sh "$here/install-command.sh" jdk)"
  fi
  exit 1
}

. "$here/download.sh"

# temurin_name ARCHITECTURE
temurin_name() { case $1 in x86_64) echo x64 ;; arm64) echo aarch64 ;; *) echo "$1" ;; esac }

own=$(temurin_name "$(uname -m)")
machine=$(temurin_name "${wanted:-$own}")
system=$(uname -s) inside=''
case $system in
  Linux) if ldd --version 2>&1 | grep -q musl; then system=musl; else system=linux; fi ;;
  Darwin) system=mac inside=/Contents/Home ;;
esac

pin=${QUOIN_JDK_PIN:-$here/jdk.pin}
[ -r "$pin" ] || give_up "cannot read $pin"
version=$(sed -n 's/^version=//p' "$pin")
sha256=$(sed -n "s/^${machine}_$system=//p" "$pin")
[ -n "$sha256" ] || give_up "$pin has no JDK for ${machine}_$system"

cache=${XDG_CACHE_HOME:-${HOME:-}/.cache}/quoin/jdk
# find-jdk.sh must not find a JDK that this machine cannot run.
[ "$machine" = "$own" ] || cache=$cache/$machine
name=temurin-$version-$(printf %.8s "$sha256")

if [ ! -d "$cache/$name" ]; then
  [ -n "$wanted" ] || say "no JDK 25 or newer found"
  { can_write "$cache" && mkdir -p "$cache"; } || give_up "cannot write to $cache: set XDG_CACHE_HOME to a writable directory"
  # Unpack in a temporary directory and rename it, so that a concurrent build never sees a partial JDK.
  work=$(mktemp -d "$cache/.new.XXXXXX")
  trap 'rm -rf "$work"' EXIT
  trap 'exit 130' HUP INT TERM
  mirror=${QUOIN_JDK_MIRROR:-https://github.com/adoptium/temurin25-binaries/releases/download}
  number=${version%+*} build=${version#*+}
  file=OpenJDK25U-jdk_${machine}_${system}_hotspot_${number}_$build.tar.gz
  download "${mirror%/}/jdk-$number%2B$build/$file" "$work/$file" || give_up
  verify "$work/$file" "$sha256" "$pin" || give_up
  mkdir "$work/$name"
  tar -xzf "$work/$file" -C "$work/$name" --strip-components=1 --no-same-owner || give_up "cannot unpack $file in $cache"
  mv "$work/$name" "$cache/" 2>/dev/null || [ -d "$cache/$name" ] || give_up "cannot write to $cache"
  say "installed Temurin $version in $cache/$name"
fi
printf '%s\n' "$cache/$name$inside"
