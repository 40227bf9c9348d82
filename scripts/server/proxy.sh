# HTTPS with Caddy, which gets and renews the domain's certificate.
caddyfile=/etc/caddy/Caddyfile
own_proxy_note=$config/own-proxy

# Whether Caddy's configuration passes this domain on to Jointly. It may have other sites too.
has_site() {
  local lines
  lines=$(read_caddy_configuration | grep -v '^[[:space:]]*#' || true)
  grep -qiwF -- "$domain" <<<"$lines" && grep -qE "reverse_proxy .*:$(local_port)\b" <<<"$lines"
}

# Files such as Caddyfile.bak are not in use. Others are, if the Caddyfile imports files.
read_caddy_configuration() {
  [ -f "$caddyfile" ] || return 0
  cat "$caddyfile"
  if grep -q '^[[:space:]]*import ' "$caddyfile"; then find -L /etc/caddy/ -type f ! -name 'Caddyfile*' -exec cat {} +; fi
}

# An installation that has another proxy keeps it.
uses_caddy() {
  [ -z "$has_own_proxy" ] && [ ! -e "$own_proxy_note" ] || return 1
  is_installed || return 0
  [ ! -e /etc/nginx/conf.d/jointly.conf ] && [[ $(find_listener 443) =~ ^(caddy)?$ ]]
}

# Whether the file is missing, or is still the example that came with Caddy.
is_caddyfile_unused() {
  [ -e "$caddyfile" ] || return 0
  [[ $(dpkg-query --show --showformat '${Conffiles}' caddy 2>/dev/null) == *"$caddyfile $(md5sum <"$caddyfile" | cut -d ' ' -f 1)"* ]]
}

check_proxy() {
  local port listener remedy='add --own-proxy, and let your proxy pass requests on as docs/operations/other-systems.md says'
  uses_caddy && ! has_site || return 0
  is_caddyfile_unused || stop "$caddyfile configures another site. To keep it, $remedy."
  for port in 80 443; do
    listener=$(find_listener $port)
    [ -z "$listener" ] || [ "$port $listener" = '80 caddy' ] ||
      stop "Port $port is taken by $listener, and HTTPS needs it. Stop and disable that program. If you need it, $remedy."
  done
  check_firewall
  check_domain_address
}

# Some companies deliver their servers with a firewall that lets only ssh in.
check_firewall() {
  local rules
  rules=$(ufw status verbose 2>/dev/null || true)
  [[ $rules =~ (deny|reject)\ \(incoming ]] && ! grep -qE '\b443\b.*ALLOW' <<<"$rules" || return 0
  stop 'The server’s firewall closes the ports for HTTPS. Open them there with: ufw allow 80,443/tcp.'
}

look_up_domain() { { getent "$@" ahostsv4 "$domain" || true; getent "$@" hosts "$domain" || true; } | cut -d ' ' -f 1 | sort -u; }

# Every address of the domain must lead here, since the certificate's issuer may try any of them.
check_domain_address() {
  local found own address
  found=$(look_up_domain)
  # A server that is named like the domain finds this address in its own files.
  if [[ $found == *127.0.1.1* ]]; then found=$(look_up_domain --service dns); fi
  own="${addresses[*]} $(hostname --all-ip-addresses)"
  local remedy="At the company of your domain, give it an A record with this server’s public address, and wait some minutes."
  [ -n "$found" ] || stop "$domain has no address. Check its spelling. $remedy"
  for address in $found; do
    [[ " $own ::1 " == *" $address "* || $address == 127.* ]] && continue
    [[ $address != *:* ]] || remedy='At the company of your domain, remove or correct its AAAA record, and wait some minutes.'
    stop "$domain leads to $address, but this server has $(tr -s ' ' '\n' <<<"$own" | sort -u | xargs). $remedy If $address does lead here, add --address $address."
  done
}

set_up_proxy() {
  if ! uses_caddy; then
    [ -z "$has_own_proxy" ] || touch "$own_proxy_note"
    echo "      Your own proxy stays as it is. It must pass https://$domain on to port $(local_port)."
    return
  fi
  # Without a certificate, a restart makes Caddy ask for one again at once.
  if has_site && has_certificate; then return; fi
  has_site || fill_in_caddyfile | write_file "$caddyfile" 644
  quietly systemctl enable caddy
  quietly systemctl restart caddy
}

has_certificate() {
  curl --silent --insecure --noproxy '*' --output /dev/null --max-time 10 --resolve "$domain:443:127.0.0.1" "https://$domain/health/live"
}

uses_internal_certificate() { uses_caddy && grep -qs '^[[:space:]]*tls internal' "$caddyfile"; }

fill_in_caddyfile() {
  sed -e "s/^jointly\.example\.org {/$domain {${has_internal_certificate:+\\n  tls internal}/" \
    -e "s/:4000\$/:$(local_port)/" "$here/files/Caddyfile"
}

# In a trial, the checks trust Caddy's own certificate. The server's user can't read Caddy's folder.
trust_internal_certificate() {
  local root=/var/lib/caddy/.local/share/caddy/pki/authorities/local/root.crt copy=/run/jointly-trial-root.crt
  uses_internal_certificate && [ -f "$root" ] || return 0
  write_file "$copy" 644 <"$root"
  export NODE_EXTRA_CA_CERTS=$copy CURL_CA_BUNDLE=$copy
}

# The first certificate can take a minute. If none comes, `jointly doctor` says so.
wait_for_certificate() {
  uses_caddy || return 0
  local deadline=$((SECONDS + 120))
  while [ "$SECONDS" -lt "$deadline" ]; do
    trust_internal_certificate
    curl --silent --output /dev/null --max-time 10 "https://$domain/health/live" && return
    sleep 3
  done
  echo "      There is no certificate yet. Open ports 80 and 443 in the firewalls of the server and its company. \`journalctl -u caddy\` says more."
}
