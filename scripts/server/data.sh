# Brings data to the server: a backup of a lost machine, or the installation from a laptop.

# Each of these files has the id of the data. With them, a repeated run knows the data that an earlier one brought.
restoring=$config/restoring
restored=$config/restored

# A log that can't be asked counts as data, so that it is never replaced by mistake.
has_association() {
  [ -e "$(data_directory)/log/log.db" ] || return 1
  [[ $("$jointly" sign-in 2>&1 </dev/null) != *'No association exists yet'* ]]
}

is_noted_in() { [ "$(cat "$1" 2>/dev/null)" = "$data_id" ]; }

must_restore() {
  [ -n "$data_id" ] || return 1
  [ -n "$replaces_data" ] || ! is_noted_in "$restored" || ! has_association
}

check_data() {
  must_restore && [ -z "$replaces_data" ] && ! is_noted_in "$restoring" && has_association || return 0
  [ -z "$is_move" ] || stop 'This server has data already. To upgrade it, leave out --with-data. For the data on your computer, use an empty server.'
  stop 'This server has data already. To upgrade it, leave out --restore. To set that data aside and restore the backup, add --replace.'
}

# A stopped server can't say that it is empty. So the decision is made before it stops, and noted.
note_restore() {
  if must_restore; then write_file "$restoring" 600 <<<"$data_id"; fi
}

restore_data() {
  is_noted_in "$restoring" || note_restore
  if [ -n "$data_id" ] && is_noted_in "$restoring"; then
    restore_backup
  elif [ -n "$data_id" ]; then
    echo '      This data was brought here before. It stays as it is.'
  fi
  rm -f "$restoring"
}

# The command reads the secret from standard input.
restore_backup() {
  local folder=/var/tmp/jointly-restore.$$ file
  file=$folder/$(basename "$backup_file")
  rm -rf /var/tmp/jointly-restore.*
  mkdir -m 710 "$folder"
  chgrp jointly "$folder"
  install -g jointly -m 640 "$backup_file" "$file"
  stop_service
  "$jointly" backup restore "$file" --replace 2>&1 | show_restore || { rm -rf "$folder" && false; }
  mv "$restoring" "$restored"
  rm -rf "$folder"
}

# A move loses nothing, so it needs no advice on lost entries. The installer starts the server itself.
show_restore() {
  sed --unbuffered -e "${is_move:+/entered again/d}" -e 's/^You can start the server now\. //' -e 's/^/      /'
}
