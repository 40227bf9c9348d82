# Unpacks the new program beside the one that serves, and switches to it.
has_switched=''
was_serving=''

is_package_installed() { [ "$(cat "$program/package.sha256" 2>/dev/null)" = "$(checksum "$package")" ]; }

# The switch takes two steps, and a run can be killed between them.
put_program_back() {
  if [ ! -d "$program" ] && [ -d "$program.before" ]; then mv "$program.before" "$program"; fi
}

unpack_program() {
  put_program_back
  rm -rf "$program.new"
  # Switching to the same program again would push out the previous one, which is the way back.
  if is_package_installed; then
    echo '      This version is installed already.'
    return
  fi
  install -d "$program.new"
  quietly tar -xzf "$package" -C "$program.new" --strip-components=1 --no-same-owner --no-same-permissions
  chmod -R go+rX "$program.new"
  checksum "$package" >"$program.new/package.sha256"
}

# Runs the command line of the newest program with the server's settings, also before the switch.
run_newest() {
  local folder=$program
  if [ -d "$program.new" ]; then folder=$program.new; fi
  sh -c "$(sed "s|$program/|$folder/|" "$here/files/jointly")" jointly "$@"
}

# The previous program makes the backup, since it can't read one of a later version.
prepare_upgrade() {
  [ -d "$program.new" ] && [ -d "$program" ] && has_association && ! must_restore || return 0
  echo '      Preparing the upgrade while the present version serves. A long history takes some minutes.'
  quietly run_newest projections prepare
  echo '      Making a backup.'
  quietly "$jointly" backup create
  grep -oE 'jointly-[0-9TZ-]+-[[:alnum:]_]{8}\.tar\.gz\.age' "$log" | head -n 1 >"$program.new/backup-before"
}

stop_service() {
  if systemctl is-active --quiet jointly; then was_serving=yes; fi
  if is_installed; then quietly systemctl stop jointly; fi
}

switch_program() {
  [ -d "$program.new" ] || return 0
  note_restore
  if [ -d "$program" ]; then rm -rf "$program.before"; fi
  # After a power cut, the new program must be whole.
  sync --file-system "$program.new"
  stop_service
  if [ -d "$program" ]; then mv "$program" "$program.before"; fi
  mv "$program.new" "$program"
  has_switched=yes
}

# After a failure, what served before serves again.
recover() {
  put_program_back
  rm -rf "$program.new" "$restoring"
  if [ -n "$was_serving" ]; then systemctl start jointly; fi
}
