# The places of an installation, and its settings file.
program=/opt/jointly
jointly=/usr/local/bin/jointly
node=/usr/bin/node
unit=/etc/systemd/system/jointly.service
config=/etc/jointly
settings=$config/settings.env
home=/var/lib/jointly
backups=/var/backups/jointly
lock_file=/run/jointly-install.lock
log=/var/log/jointly-install.log

# Prints a setting, or the second argument if it is not set. As for systemd, the last line with that name counts.
setting() {
  local value=''
  if [ -f "$settings" ]; then
    value=$(sed -n -E "s/^[[:space:]]*$1[[:space:]]*=[[:space:]]*//p" "$settings" | tail -n 1 |
      sed -E -e 's/[[:space:]]+$//' -e "s/^'(.*)'\$/\\1/" -e 's/^"(.*)"$/\1/')
  fi
  echo "${value:-${2:-}}"
}

data_directory() { setting JOINTLY_DATA_DIR "$home/data"; }
local_port() { setting JOINTLY_PORT 4000; }

# Writes standard input to a file, which is then complete or unchanged. Arguments: the path, and its mode.
write_file() {
  (umask 077 && cat >"$1.new")
  chmod "$2" "$1.new"
  sync "$1.new"
  mv "$1.new" "$1"
}

# Adds a setting, unless the file has a value for it.
add_setting() {
  [ -z "$(setting "$1")" ] || return 0
  local lines
  lines=$(cat "$settings")
  printf '%s\n%s=%s\n' "$lines" "$1" "$2" | write_file "$settings" 600
}

write_settings() {
  [ -f "$settings" ] || write_file "$settings" 600 <<'TEXT'
# One setting a line. Put a value in single quotes if it has a space or a backslash.
# After a change, run: systemctl restart jointly
TEXT
  # The key comes first, so that a repeated run does not ask for the secret again.
  [ -z "$backup_key" ] || turn_on_backups
  add_setting JOINTLY_PUBLIC_URL "https://$domain"
  add_setting JOINTLY_DATA_DIR "$home/data"
  add_setting JOINTLY_PORT 4000
}

has_backup_key() { [ -n "$(setting JOINTLY_BACKUP_PUBLIC_KEY)" ]; }

# The server does not start with a place but no key, so the key is added first. A key is never replaced.
turn_on_backups() {
  if ! has_backup_key; then
    [ -n "$backup_key" ] || backup_key=$(run_newest backup secret --confirm) || stop 'No backup key was stored. Run this command again.'
    add_setting JOINTLY_BACKUP_PUBLIC_KEY "$backup_key"
  fi
  add_setting JOINTLY_BACKUP_TO "$backups"
}
