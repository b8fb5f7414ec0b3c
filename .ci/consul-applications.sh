# shellcheck shell=bash disable=SC2154 # .ci/consul defines work and servers
# The part `applications` of .ci/consul. Each application gets the settings of the guide, which name n0 on port 8580.

declare -A pids

start() { # NAME COMMAND...
  "${@:2}" >>"$work/$1.log" 2>&1 &
  pids[$1]=$!
  servers+=($!)
}

eventually() { # COMMAND...
  local deadline=$((SECONDS + 180))
  until "$@" >"$work/attempt.log" 2>&1; do
    ((SECONDS < deadline)) || { echo "timed out: $*" && return 1; }
    sleep 0.5
  done
}

get() { curl -sS --fail-with-body --max-time 30 "http://127.0.0.1:$1" "${@:2}"; }
prints() { [[ $("${@:2}" 2>&1) == *"$1"* ]]; } # TEXT COMMAND...

start_nodes() {
  local n peers=
  for n in 0 1 2; do peers+=,n$n=127.0.0.1:958$n/127.0.0.1:858$n; done
  for n in 0 1 2; do
    start "n$n" minos node --id "n$n" --http "127.0.0.1:858$n" --raft "127.0.0.1:958$n" --peers "${peers#,}" --data "$work/n$n"
  done
  for n in 0 1 2; do eventually get "858$n/v1/kv/up" -X PUT; done
}

kill_leader() {
  eventually get 8580/transfer -L -d '{"to":"n2"}'
  eventually prints :9582 get 8580/v1/status/leader
  kill -KILL "${pids[n2]}"
  wait "${pids[n2]}" 2>/dev/null || true
}

tofu() { timeout 120 tofu -chdir="$work/tofu" "$1" -no-color "${@:2}"; }

start_tofu() {
  mkdir "$work/tofu"
  example terraform >"$work/tofu/backend.tf"
  printf 'output "text" {\n value = file("text")\n sensitive = true\n}\n' >"$work/tofu/main.tf"
  tofu init >>"$work/tofu.log"
}

save_state() { # BYTES
  head -c "$(($1 * 3 / 4))" /dev/urandom | base64 -w 0 >"$work/tofu/text"
  tofu apply -auto-approve >>"$work/tofu.log"
  tofu output -raw text | cmp - "$work/tofu/text"
}

check_tofu() {
  local session
  tofu output -raw text | cmp - "$work/tofu/text"
  session=$(get 8580/v1/session/create -X PUT -d '{"LockDelay":"0s"}' | cut -d '"' -f 4)
  # Consul's Go client marks its locks with these flags.
  prints true get "8580/v1/kv/tofu/state/.lock?acquire=$session&flags=3304740253564472344" -X PUT
  prints 'Error acquiring the state lock' tofu plan
  tofu force-unlock -force "$session" >>"$work/tofu.log"
  save_state 10000000
  save_state 100
  echo "client: $(tofu version | sed -n 1p) ok"
}

vault() { VAULT_ADDR=http://127.0.0.1:859$1 VAULT_MAX_RETRIES=0 timeout 120 vault "${@:2}"; } # SERVER ARGUMENT...

start_vault() {
  local n keys
  for n in 0 1; do
    example hcl | sed "s/8580/858$n/" >"$work/vault$n.hcl"
    cat >>"$work/vault$n.hcl" <<END
disable_mlock = true
api_addr = "http://127.0.0.1:859$n"
cluster_addr = "https://127.0.0.1:959$n"
listener "tcp" {
  address = "127.0.0.1:859$n"
  cluster_address = "127.0.0.1:959$n"
  tls_disable = true
}
END
    start "vault$n" env vault server -config "$work/vault$n.hcl"
    eventually get "859$n/v1/sys/seal-status"
  done
  keys=$(vault 0 operator init -key-shares=1 -key-threshold=1)
  VAULT_TOKEN=$(sed -n 's/^Initial Root Token: //p' <<<"$keys")
  export VAULT_TOKEN
  for n in 0 1; do
    vault "$n" operator unseal "$(sed -n 's/^Unseal Key 1: //p' <<<"$keys")" >/dev/null
    eventually get 8590/v1/sys/health
  done
  vault 0 secrets enable kv
  vault 0 write kv/before value=first
}

check_vault() {
  head -c 500000 /dev/urandom | base64 -w 0 >"$work/half"
  prints 'value being too large' vault 0 write kv/large a=@"$work/half" b=@"$work/half"
  kill "${pids[vault0]}"
  eventually get 8591/v1/sys/health
  [[ $(vault 1 read -field=value kv/before) == first ]]
  [[ $(vault 1 read -field=value kv/during) == second ]]
  echo "client: $(vault 1 version | grep -o '^Vault v[0-9.]*') ok"
}

sql() { timeout 60 psql -X -qAt -h 127.0.0.1 -p "956$1" -U postgres -c "$2"; } # SERVER STATEMENT

start_patroni() {
  local n user=() versions=(/usr/lib/postgresql/*/bin)
  mkdir "$work/pg"
  # PostgreSQL refuses to run as root.
  if [[ $(id -u) -eq 0 ]]; then
    chmod o+x "$work" && chown postgres "$work/pg"
    user=(setpriv --reuid postgres --regid postgres --clear-groups)
  fi
  for n in 0 1; do
    example yaml | sed "s/8580/858$n/" >"$work/pg/$n.yaml"
    cat >>"$work/pg/$n.yaml" <<END
scope: demo
name: pg$n
restapi: {listen: '127.0.0.1:856$n', connect_address: '127.0.0.1:856$n'}
watchdog: {mode: 'off'}
bootstrap: {dcs: {ttl: 30, loop_wait: 2, retry_timeout: 10}}
postgresql:
  listen: 127.0.0.1:956$n
  connect_address: 127.0.0.1:956$n
  bin_dir: ${versions[-1]}
  data_dir: $work/pg/$n
  pgpass: $work/pg/$n.pgpass
  basebackup: {checkpoint: fast}
  parameters: {unix_socket_directories: $work/pg}
  authentication: {superuser: {username: postgres}, replication: {username: replicator}}
END
    start "patroni$n" "${user[@]}" env -C "$work/pg" HOME="$work/pg" patroni "$n.yaml"
    eventually get 8560/primary
  done
  eventually get 8561/replica
}

check_patroni() {
  sql 0 "create table notes as select 'replicated' as note"
  eventually prints replicated sql 1 'select note from notes'
  kill "${pids[patroni0]}"
  eventually sql 1 "insert into notes values ('promoted')"
  prints pg1 get '8580/v1/kv/service/demo/leader?raw'
  kill "${pids[patroni1]}"
  wait "${pids[patroni1]}"
  echo "client: $(patroni --version) ok"
}

applications() {
  local port
  for port in {8,9}5{60,61,80,81,82,90,91}; do
    [[ -z $(ss -Hltn "sport = :$port") ]] || { echo "port $port is in use" && return 1; }
  done
  unset "${!CONSUL_@}" "${!VAULT_@}" "${!TF_@}" "${!PATRONI_@}" "${!PG@}"
  # No update checks. A database driver inside Vault would look for a cloud and for a desktop's keyring.
  export CHECKPOINT_DISABLE=1 SNOWFLAKE_DISABLE_PLATFORM_DETECTION=true DBUS_SESSION_BUS_ADDRESS=disabled:
  trap '[[ $? -eq 0 ]] || tail -n 8 "$work"/*.log || true; stop' EXIT
  start_nodes
  start_tofu
  save_state 1200000
  start_vault
  start_patroni
  kill_leader
  # One attempt: the node holds the write until there is a leader.
  vault 0 write kv/during value=second
  check_tofu
  check_vault
  check_patroni
}
