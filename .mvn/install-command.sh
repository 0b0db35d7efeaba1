#!/bin/sh
# Prints the command that installs JDK 25 or Maven on this system.
#
#   install-command.sh jdk|maven [OS_RELEASE_FILE]
set -eu

ID='' ID_LIKE='' VERSION_CODENAME=''
if [ $# = 1 ] && [ "$(uname -s)" = Darwin ]; then
  ID=macos
elif [ -r "${2:-/etc/os-release}" ]; then
  # shellcheck disable=SC1090
  . "${2:-/etc/os-release}"
fi
sudo='sudo '
[ "$(id -u)" != 0 ] || sudo=''

apt="${sudo}apt-get update && ${sudo}apt-get install"
case " $ID $ID_LIKE " in
  *' macos '*) jdk='brew install --cask temurin@25' maven='brew install maven' ;;
  *' debian '* | *' ubuntu '*) jdk="$apt openjdk-25-jdk-headless" maven="$apt maven" ;;
  *' amzn '*) jdk="${sudo}dnf install java-25-amazon-corretto-devel" maven="${sudo}dnf install maven" ;;
  *' fedora '* | *' rhel '*) jdk="${sudo}dnf install java-25-openjdk-devel" maven="${sudo}dnf install maven" ;;
  *' suse '*) jdk="${sudo}zypper install java-25-openjdk-devel" maven="${sudo}zypper install maven" ;;
  *' alpine '*) jdk="${sudo}apk add openjdk25-jdk" maven="${sudo}apk add maven" ;;
  *' arch '*) jdk="${sudo}pacman -S jdk-openjdk" maven="${sudo}pacman -S maven" ;;
  *) jdk='sdk install java 25-tem  # with https://sdkman.io' maven='sdk install maven  # with https://sdkman.io' ;;
esac

# These Debian releases have no JDK 25, so add Temurin's repository.
case $VERSION_CODENAME in bullseye | bookworm)
  site=https://packages.adoptium.net/artifactory key=/usr/share/keyrings/adoptium.asc
  jdk="$apt ca-certificates curl && ${sudo}curl -fsSL -o $key $site/api/gpg/key/public"
  jdk="$jdk && echo 'deb [signed-by=$key] $site/deb $VERSION_CODENAME main'"
  jdk="$jdk | ${sudo}tee /etc/apt/sources.list.d/adoptium.list && $apt temurin-25-jdk"
  ;;
esac

if [ "$1" = jdk ]; then echo "$jdk"; else echo "$maven"; fi
