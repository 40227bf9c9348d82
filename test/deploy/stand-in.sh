#!/bin/bash
# Stands in for the programs of a server, so that the installer changes nothing outside the folder $ROOT.
# It is linked under the name of each program. The files in $ROOT/state are what the machine knows.
state=$ROOT/state
name=${0##*/}
PATH=${PATH#*:}

read_state() { cat "$state/$1" 2>/dev/null; }

# Notes a change. The test can have the installer killed before any change, or have that change fail.
change() {
  echo "$*" >>"$state/changes"
  local count
  count=$(wc -l <"$state/changes")
  [ "$count" != "${KILL_AT:-}" ] || kill -KILL 0
  [ "$count" != "${FAIL_AT:-}" ] || { echo "${FAILURE:-It failed.}" >&2 && exit 1; }
}

start_jointly() {
  mkdir -p "$ROOT/var/lib/jointly/data/log" && touch "$ROOT/var/lib/jointly/data/log/log.db"
  cat "$ROOT/opt/jointly/build" >"$state/serving" || exit
  echo 'node",pid=77,' >"$state/port-4000"
  if [ -e "$ROOT/opt/jointly/crashes" ]; then rm "$state/serving" "$state/port-4000"; fi
}

run_systemctl() {
  case $* in
    is-active*) [ -e "$state/serving" ] ;;
    show*) if [ -e "$state/serving" ]; then echo 77; else echo 0; fi ;;
    'stop jointly') change "systemctl $*" && rm -f "$state/serving" "$state/port-4000" ;;
    *'start jointly') change "systemctl $*" && start_jointly ;;
    'restart caddy') change "systemctl $*" && echo 'caddy",' | tee "$state/port-80" >"$state/port-443" ;;
    *) change "systemctl $*" ;;
  esac
}

run_apt_get() {
  change "apt-get $*"
  if rm "$state/apt-lock" 2>/dev/null; then echo 'E: Could not get lock' && exit 100; fi
  if [[ $* == *caddy* ]]; then ln -sf "$0" "$ROOT/bin/caddy"; fi
  if [[ $* == *nodejs* ]]; then echo v26.1.0 >"$state/node"; fi
}

run_curl() {
  case $* in
    *nodesource*) change download && echo true >"${*: -2:1}" ;;
    *--resolve*) [ -e "$state/port-443" ] ;;
    *) [ -e "$state/serving" ] ;;
  esac
}

list_officers() {
  [ -e "$state/serving" ] || { echo 'jointly: No server answers.' >&2 && exit 1; }
  [ -e "$state/data" ] || { echo 'jointly: No association exists yet.' >&2 && exit 1; }
  printf 'Reop  Almaz  coordinator  jointly sign-in reop/1\nReop  Bekele  treasurer  jointly sign-in reop/2\n'
}

restore() {
  change "restore by $build"
  [ ! -e "$state/serving" ] || { echo 'jointly: The log is locked.' >&2 && exit 1; }
  cat >"$state/secret"
  [ "$(read_state secret)" != wrong ] || { echo 'jointly: This secret does not open the backup.' >&2 && exit 1; }
  cp "$1" "$state/data" 2>/dev/null || echo "$1" >"$state/data"
  echo 'Go through After a restore.'
  mkdir -p "$ROOT/var/lib/jointly/data/log" && touch "$ROOT/var/lib/jointly/data/log/log.db"
}

# The first argument is the path of Jointly's command line.
run_jointly() {
  local build
  build=$(cat "${1%/dist/*}/build") || exit
  shift
  case $* in
    'projections prepare') change "prepare by $build" ;;
    'backup create') change "backup by $build" && echo "/backups/jointly-2027-01-05T020000Z-3fa9c2d1.tar.gz.age (1 MB)" ;;
    'backup restore'*) echo "${*:4}" >"$state/restore-options" && restore "$3" ;;
    'backup list') ;;
    sign-in) list_officers ;;
    sign-in*) echo "This link signs $2 in. It works once." >&2 && echo "$JOINTLY_PUBLIC_URL/enter/code-of-$2" ;;
    setup) echo "$JOINTLY_PUBLIC_URL/enter/setup/secret-link" ;;
    doctor) ! read_state failure ;;
    *) exit 2 ;;
  esac
}

# Leaves out the owner, since the test may not be root.
run_install() {
  local args=()
  while [ $# -gt 0 ]; do
    if [[ $1 == -[og] ]]; then shift; else args+=("$1"); fi
    shift
  done
  install "${args[@]}"
}

# Runs the command here, with the folders and the scripts pointed at $ROOT.
run_ssh() {
  echo "$*" >>"$state/command-lines"
  [ "$1" != -G ] || { echo 'hostname 192.0.2.7' && exit; }
  if read_state ssh-error >&2; then exit 255; fi
  if read_state only-says >/dev/null; then exit 142; fi
  local command=${*: -1}
  command=${command//mktemp -d \//mktemp -d $ROOT/}
  command=${command//| bash /| redirected-bash }
  if [ -e "$state/cut-at" ] && [[ $command == *var/tmp* ]]; then
    head -c "$(read_state cut-at)" | PATH=$ROOT/bin:$PATH sh -c "$command" >/dev/null 2>&1
    exit 255
  fi
  PATH=$ROOT/bin:$PATH sh -c "$command" | head -c "$(read_state cut-answer-at || echo 1G)"
  local status=${PIPESTATUS[0]}
  [ ! -e "$state/cut-answer-at" ] || exit 255
  exit "$status"
}

redirect() { find "$1" -type f -exec sed -i -E "s#(^|[ =\"'])/(etc|opt|var|usr/local|usr/bin|proc|run)/#\\1$ROOT/\\2/#g; s#PATH:[^\"]*#PATH#" {} +; }

case $name in
  id) if [ "$1" = -u ]; then read_state user || echo 0; else [ -e "$state/has-user" ]; fi ;;
  useradd) change useradd && touch "$state/has-user" ;;
  systemctl) run_systemctl "$@" ;;
  apt-get) run_apt_get "$@" ;;
  curl) run_curl "$@" ;;
  node) if [ "$1" = --version ]; then read_state node; else run_jointly "$@"; fi ;;
  mv) change "mv ${*//$ROOT/}" && mv "$@" ;;
  install) run_install "$@" ;;
  setpriv) shift 3 && exec "$@" ;;
  ss) port=${*: -1}; read_state "port-${port##*:}" | sed 's/^/LISTEN users:(("/' ;;
  getent) read_state dns ;;
  hostname) echo 10.0.0.7 ;;
  df) echo Avail && { read_state free || echo 20000; } ;;
  uname) read_state processor || echo x86_64 ;;
  dpkg-query) if [[ $* == *Conffiles* ]]; then read_state caddy-example; else read_state packages || true; fi ;;
  ufw) read_state firewall ;;
  journalctl) echo 'Its last words.' ;;
  sudo) if read_state sudo-error >&2; then exit 1; fi; rm -f "$state/user"; while [[ $1 == -* ]]; do shift; done; PATH=$ROOT/bin:$PATH exec "$@" ;;
  ssh) run_ssh "$@" ;;
  redirect) redirect "$1" ;;
  redirected-bash) for file in *.sh files; do redirect "$file"; done && PATH=$ROOT/bin:$PATH exec bash "$@" ;;
esac
