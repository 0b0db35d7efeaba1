# shellcheck shell=sh
# Defines the functions with which mvnw and get-jdk.sh download a pinned file. The caller defines "say", which prints
# a message to standard error.

# can_write DIRECTORY: succeeds if the directory is writable or can be created.
can_write() {
  directory=$1
  while [ -n "$directory" ] && [ ! -e "$directory" ]; do
    case $directory in */*) directory=${directory%/*} ;; *) directory=. ;; esac
  done
  [ -w "${directory:-/}" ]
}

# download URL FILE
download() {
  # A mirror's URL may contain a password.
  shown=$(printf '%s\n' "$1" | sed 's|//[^/]*@|//|')
  say "downloading $shown"
  if command -v curl >/dev/null 2>&1; then
    curl -fsSL --connect-timeout 30 --speed-limit 1 --speed-time 60 -o "$2" "$1" 2>"$2.log"
  elif command -v wget >/dev/null 2>&1; then
    wget -q -T 60 -O "$2" "$1" 2>"$2.log"
  elif [ -x /usr/lib/apt/apt-helper ]; then
    # A minimal Debian or Ubuntu has no other HTTP client.
    /usr/lib/apt/apt-helper -qq -o APT::Sandbox::User=root -o Acquire::Retries=0 download-file "$1" "$2" >"$2.log" 2>&1
  else
    echo "neither curl nor wget is installed" >"$2.log" && false
  fi && return 0
  say "cannot download $shown$(sed -n '1s/^/: /p' "$2.log")"
  return 1
}

# verify FILE SHA256 PIN_FILE
verify() {
  actual=$(if command -v sha256sum >/dev/null 2>&1; then sha256sum; else shasum -a 256; fi <"$1" | cut -d ' ' -f 1)
  [ "$actual" != "$2" ] || return 0
  say "refusing the download: its SHA-256 checksum is $actual, but $3 requires $2"
  return 1
}
