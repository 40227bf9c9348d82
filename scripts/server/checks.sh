# What must be true before anything is changed. Each check ends the run with a remedy.

is_installed() { [ -f "$unit" ]; }

run_checks() {
  check_system
  check_store
  check_domain_name
  check_version
  check_memory
  check_disk
  check_local_port
  check_proxy
  check_data
  check_backup_key
}

# Whether the first version number is lower than the second.
is_older() { [ "$1" != "$2" ] && printf '%s\n%s\n' "$1" "$2" | sort --version-sort --check=quiet; }

describe_system() { sed -n -E "s/^$1=\"?([^\"]*)\"?\$/\\1/p" /etc/os-release; }

check_system() {
  local release oldest=''
  local remedy='Choose Debian 12 or later, or Ubuntu 24.04 or later, or see docs/operations/other-systems.md.'
  case $(describe_system ID) in debian) oldest=12 ;; ubuntu) oldest=24.04 ;; esac
  release=$(describe_system VERSION_ID)
  # Debian's testing has no number.
  if [ -z "$oldest" ] || is_older "${release:-$oldest}" "$oldest"; then
    stop "This server runs $(describe_system PRETTY_NAME). $remedy"
  fi
  [ -d /run/systemd/system ] || stop "This server does not run systemd, so it may be a container. $remedy"
  [[ $(uname -m) =~ ^(x86_64|aarch64)$ ]] || stop "This server’s processor is $(uname -m). Choose a 64-bit server with x86 or Arm."
}

check_store() {
  [ "$(setting JOINTLY_EVENT_STORE_URL sqlite:)" = sqlite: ] ||
    stop 'This server keeps its log on EventStoreDB, which the installer can’t back up, and other servers may share that log. Upgrade by hand, as docs/operations/other-systems.md says.'
}

check_domain_name() {
  local present
  present=$(setting JOINTLY_PUBLIC_URL | sed -E 's|^[a-z]+://||; s|/.*||')
  present=${present,,}
  domain=${domain,,}
  if [ -n "$present" ]; then
    [ "${domain:-$present}" = "$present" ] ||
      stop "This server is set up for $present, not for $domain. To keep that name, leave out --domain. To change it, first write the new name into $settings and $caddyfile."
    domain=$present
  elif [ -z "$domain" ]; then
    stop 'This server has no Jointly yet. Add its domain name, as in: --domain jointly.example.org.'
  elif ! [[ $domain =~ ^([a-z0-9]([a-z0-9-]*[a-z0-9])?\.)+[a-z][a-z0-9-]+$ ]]; then
    stop "$domain is not a domain name. Write it as in: --domain jointly.example.org."
  fi
}

read_version() { sed -n -E 's/^  "version": "(.*)",$/\1/p'; }

check_version() {
  local installed
  [ -n "$version" ] || [ -z "$package" ] || version=$(tar -xzOf "$package" package/package.json 2>/dev/null | read_version) ||
    stop "$package is not a whole package of Jointly. Copy it again."
  [ -n "$version" ] && [ -f "$program/package.json" ] || return 0
  installed=$(read_version <"$program/package.json")
  ! is_older "$version" "$installed" ||
    stop "This server runs Jointly $installed, and $version may not read its data. Update your clone, or use a newer package."
  # The SQLite driver of those versions was compiled for one version of Node.js.
  has_node || ! is_older "$installed" 0.5.0 ||
    stop "This server runs Jointly $installed, which would stop working when Node.js 26 is installed. Upgrade by hand, as docs/upgrading.md says."
}

# A machine that is sold with 1 GB leaves programs a little less.
check_memory() {
  local megabytes
  megabytes=$(awk '/^(MemTotal|SwapTotal):/ { sum += $2 } END { print int(sum / 1024) }' /proc/meminfo)
  [ "$megabytes" -ge 850 ] ||
    stop "This server has $megabytes MB of memory, and Jointly needs 1 GB. Order more, or add swap as docs/operations/other-systems.md says under \"Memory\"."
}

free_megabytes() {
  local path=$1
  until [ -e "$path" ]; do path=$(dirname "$path"); done
  df --block-size=1M --output=avail "$path" | tail -n 1 | tr -d ' '
}

# Whether so many megabytes are free wherever the installer writes. If not, `full_folder` says where they are not.
has_room() {
  for full_folder in "$program" "$(data_directory)" "$backups" /var/tmp; do
    [ "$(free_megabytes "$full_folder")" -ge "$1" ] || return 1
  done
}

# An upgrade needs room for a second program, for new read models and for a backup.
check_disk() {
  local needed=1200 data
  data=$(data_directory)
  if is_installed; then needed=600; fi
  # A running server may remove a file while it is measured.
  if [ -d "$data" ]; then needed=$((needed + $(du -sm "$data" 2>/dev/null | cut -f 1 || true))); fi
  has_room "$needed" ||
    stop "The disk of $full_folder has $(free_megabytes "$full_folder") MB free, and this needs $needed MB. Make room, or order a larger disk."
}

list_sockets() { ss --no-header --listening --tcp --numeric --processes "sport = :$1"; }

# Prints the name of a program that listens on a port, if there is one.
find_listener() {
  list_sockets "$1" | sed -n -E '1{s/.*users:\(\("([^"]*)".*/\1/p;t;s/.*/another program/p}'
}

check_local_port() {
  local listener
  listener=$(find_listener "$(local_port)")
  [ -z "$listener" ] || is_port_of_service ||
    stop "Port $(local_port) is taken by $listener. Stop that program, or choose a free port with a line such as JOINTLY_PORT=4010 in $settings."
}

is_port_of_service() {
  [[ $(list_sockets "$(local_port)") == *"pid=$(systemctl show jointly --property MainPID --value),"* ]]
}

check_backup_key() {
  has_backup_key || [ -n "$backup_key$only_check" ] || [ -t 0 ] ||
    stop 'Backups need a secret, which is shown only in a terminal. Run this command in one, or add --backup-key.'
}

# What `npm run deploy` needs to know before it asks its questions.
print_facts() {
  if is_installed; then echo "The server has Jointly at https://$domain."; else echo "The server can run Jointly at https://$domain."; fi
  echo "fact: domain=$domain"
  echo "fact: backupKey=$(setting JOINTLY_BACKUP_PUBLIC_KEY)"
}
