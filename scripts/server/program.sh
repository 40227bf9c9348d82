# Unpacks the new program beside the one that serves, and switches to it.
#
# The folder of a program also has these files:
#   package.sha256  the checksum of its package
#   backup-before   the name of the backup that the previous program made before the switch
#   untried         exists until the program has been ready once
has_changed=''
was_serving=''

is_package_installed() { [ "$(cat "$program/package.sha256" 2>/dev/null)" = "$(checksum "$package")" ]; }

# The switch takes two steps, and a run can be killed between them.
put_program_back() {
  if [ ! -d "$program" ] && [ -d "$program.before" ]; then mv "$program.before" "$program"; fi
}

unpack_program() {
  put_program_back
  rm -rf "$program.new" "$program.failed"
  if is_ready; then rm -f "$program/untried"; fi
  # Switching to the same program again would push out the previous one, which is the way back.
  if is_package_installed; then
    echo '      This version is installed already.'
    return
  fi
  install -d "$program.new"
  quietly tar -xzf "$package" -C "$program.new" --strip-components=1 --no-same-owner --no-same-permissions
  chmod -R go+rX "$program.new"
  touch "$program.new/untried"
  checksum "$package" >"$program.new/package.sha256"
  check_event_types
}

list_event_types() { sed -n 's/^### //p' "$1/docs/reference/events.md" 2>/dev/null | sort || true; }

# Between two releases, an older clone has the same version number as a newer one.
check_event_types() {
  local unknown
  unknown=$(comm -23 <(list_event_types "$program") <(list_event_types "$program.new") | sed -n 1p)
  [ -z "$unknown" ] ||
    stop "The installed Jointly is newer than this one, which can’t read events such as $unknown. Update your clone, or use a newer package."
}

# Runs the command line of the program in a folder, with the server's settings. Arguments: the folder, and the command.
run_program() { sh -c "$(sed "s|$program/|$1/|" "$here/files/jointly")" jointly "${@:2}"; }

run_newest() {
  if [ -d "$program.new" ]; then run_program "$program.new" "$@"; else run_program "$program" "$@"; fi
}

# Whether the last upgrade never got ready. The version before it then stays the way back.
has_upgrade_failed() { [ -e "$program/untried" ] && [ -e "$program/backup-before" ] && [ -d "$program.before" ]; }

# The previous program makes the backup, since it can't read one of a later version.
prepare_upgrade() {
  [ -d "$program.new" ] && [ -d "$program" ] && [ -z "$has_changed" ] && has_association || return 0
  echo '      Preparing the upgrade while the present version serves. A long history takes some minutes.'
  quietly run_newest projections prepare
  if has_upgrade_failed; then
    cp "$program/backup-before" "$program.new/"
    return
  fi
  echo '      Making a backup.'
  quietly run_program "$program" backup create
  grep -oE -m 1 'jointly-[0-9TZ-]+-[[:alnum:]_]{8}\.tar\.gz\.age' "$log" >"$program.new/backup-before"
}

stop_service() {
  if systemctl is-active --quiet jointly; then was_serving=yes; fi
  if is_installed; then quietly systemctl stop jointly; fi
}

switch_program() {
  [ -d "$program.new" ] || return 0
  local aside=$program.before
  if has_upgrade_failed; then aside=$program.failed; fi
  if [ -d "$program" ]; then rm -rf "$aside"; fi
  # After a power cut, the new program must be whole.
  sync --file-system "$program.new"
  stop_service
  if [ -d "$program" ]; then mv "$program" "$aside"; fi
  mv "$program.new" "$program"
  has_changed=yes
  rm -rf "$program.failed"
}

# After a failure, what served before serves again.
recover() {
  put_program_back
  rm -rf "$program.new" "$restoring" /var/tmp/jointly-restore.*
  if [ -n "$was_serving" ]; then systemctl start jointly; fi
}
