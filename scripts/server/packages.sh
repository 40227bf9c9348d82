# The server's user, and what Jointly needs from the system.

create_user_and_folders() {
  id jointly >/dev/null 2>&1 || useradd --system --user-group --home-dir "$home" --shell /usr/sbin/nologin jointly
  install -d -o jointly -g jointly -m 700 "$home" "$backups"
  install -d -m 700 "$config"
}

has_command() { command -v "$1" >/dev/null; }

has_node() { [[ $("$node" --version 2>/dev/null) =~ ^v([0-9]+)\. ]] && ((BASH_REMATCH[1] >= 26)); }

# Lists the packages whose files are incomplete, since a run was killed while it unpacked them.
list_half_installed() {
  dpkg-query --show --showformat '${db:Status-Abbrev} ${Package}\n' | awk '$1 ~ /^i(H|.R)/ { print $2 }'
}

install_packages() {
  local missing
  mapfile -t missing < <(list_half_installed)
  has_command curl || missing+=(curl ca-certificates)
  if uses_caddy && ! has_command caddy; then missing+=(caddy); fi
  if has_node && [ "${#missing[@]}" = 0 ] && [ -z "$(dpkg --audit)" ]; then return; fi
  export DEBIAN_FRONTEND=noninteractive NEEDRESTART_MODE=l APT_CONFIG=$here/files/apt.conf
  # This finishes what an interrupted run has left. If it can't, apt-get says why.
  dpkg --force-confold --configure --pending >>"$log" 2>&1 </dev/null || true
  quietly when_apt_is_free apt-get update
  quietly when_apt_is_free apt-get install -y --fix-broken --reinstall "${missing[@]}"
  has_node || install_node
}

# A new server often installs updates by itself, and locks apt meanwhile. This waits for up to 15 minutes.
when_apt_is_free() {
  local deadline=$((SECONDS + 900))
  until "$@"; do
    [[ $(tail -n 8 "$log") == *'Could not get lock'* && $SECONDS -lt $deadline ]] || return
    sleep 10
  done
}

# Debian's and Ubuntu's own Node.js is too old. That of NodeSource gets its updates with the rest of the system.
install_node() {
  local script=$config/nodesource.sh
  quietly curl --fail --silent --show-error --location --max-time 120 --output "$script" https://deb.nodesource.com/setup_26.x ||
    stop "Node.js could not be fetched from deb.nodesource.com. Check the server’s network, or install Node.js 26 as $node yourself. Then run this command again."
  quietly when_apt_is_free bash "$script"
  rm "$script"
  quietly when_apt_is_free apt-get install -y nodejs
  has_node || stop "$node is not Node.js 26. Install that version, and run this command again."
}
