# Brings data to the server: a backup of a lost machine, or the installation from a laptop.

# Each of these files has the id of the data. With them, a repeated run knows the data that an earlier one brought.
restoring=$config/restoring
restored=$config/restored
secret=''

has_log() { [ -e "$(data_directory)/log/log.db" ]; }

# A log that can't be asked counts as data, so that it is never replaced by mistake.
has_association() { has_log && [[ $("$jointly" sign-in 2>&1 </dev/null) != *'No association exists yet'* ]]; }

is_noted_in() { [ "$(cat "$1" 2>/dev/null)" = "$data_id" ]; }

# The same data is not restored twice, even with --replace. People may have worked with it since.
must_restore() { [ -n "$data_id" ] && { is_noted_in "$restoring" || ! is_noted_in "$restored" || ! has_association; }; }

check_data() {
  must_restore && [ -z "$replaces_data" ] && ! is_noted_in "$restoring" && has_association || return 0
  [ -z "$is_move" ] || stop 'This server has data already. To upgrade it, leave out --with-data. For the data on your computer, use an empty server.'
  stop 'This server has data already. To upgrade it, leave out --restore. To set that data aside and restore the backup, add --replace.'
}

# The secret is asked for while the server still runs.
read_secret() {
  if [ -t 0 ]; then
    echo 'Paste the secret of the backup and press Enter. It is not shown.'
    read -rs secret
  else
    secret=$(cat)
  fi
}

# This comes before the switch. So if it fails, the previous program goes on with the previous data.
restore_data() {
  if must_restore; then
    read_secret
    # A stopped server can't say that it is empty. So the decision is noted before it stops.
    write_file "$restoring" 600 <<<"$data_id"
    restore_backup
    mv "$restoring" "$restored"
  elif [ -n "$data_id" ]; then
    echo '      This data was brought here before, and stays as it is now.'
    [ -z "$replaces_data" ] || echo "      To restore the same backup once more, delete $restored on the server."
  fi
  rm -rf "$restoring" /var/tmp/jointly-restore.*
}

restore_backup() {
  local folder=/var/tmp/jointly-restore.$$ file
  file=$folder/$(basename "$backup_file")
  mkdir -m 710 "$folder"
  chgrp jointly "$folder"
  quietly install -g jointly -m 640 "$backup_file" "$file"
  stop_service
  echo "$secret" | run_newest backup restore "$file" --replace ${is_move:+--moved} 2>&1 | show_restore
  has_changed=yes
}

# The installer starts the server itself, and gives the advice on a restore in its last lines.
show_restore() {
  sed -e '/After a restore/d' -e 's/^You can start the server now\. //' -e 's/^/      /' | tee --append "$log"
}

say_what_a_restore_undoes() {
  printf '\n%s\n' 'A restore brings back revoked roles, closed associations and erased data. Go through "After a restore" in docs/operations/backup.md now.'
}
