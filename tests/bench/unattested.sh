#!/usr/bin/env bash
# Runs the unattested study of docs/create-a-study.md twice on the sample letters, with the server, the office and four hospitals in separate network
# namespaces behind nginx. The second run has 50 ms of delay in each direction, and one hospital is cut off for a while. Both must end with
# the same model. It needs root, ip, nginx, openssl and jq.
#
#   [CUT_SECONDS=70] tests/bench/unattested.sh [further flags of cloister study]
set -euo pipefail
root=$(cd "$(dirname "$0")/../.." && pwd)
work=$(mktemp -d)
net=cloister-$$
server=10.55.0.1
hospitals=(ash birch cedar elm)
cd "$work"

stop_processes() {
  for host in server office "${hospitals[@]}"; do ip netns pids "$net-$host" 2> /dev/null | xargs -r kill -9 2> /dev/null || true; done
}
clean_up() {
  [ $? = 0 ] || tail -n 4 ./*/*.log ./*/*/*.log 2> /dev/null || true
  stop_processes
  for host in server office "${hospitals[@]}"; do ip netns delete "$net-$host" 2> /dev/null || true; done
  rm -rf "$work"
}
trap clean_up EXIT
trap 'exit 130' INT TERM

# Runs a command on a host, without this machine's proxy settings. The current folder holds that host's data.
on() {
  ip netns exec "$net-$1" env -i PATH="$PATH" HOME="$work" CLOISTER_HOME="$PWD/home" CLOISTER_PASSPHRASE_FILE="$work/passphrase" \
    NODE_EXTRA_CA_CERTS="$work/tls.pem" timeout 3600 "${@:2}"
}
cloister() { on "$host" node "$root/bin/cloister.js" "$@"; }
guide() { # COMMAND, further flags
  local line
  line=$(sed -n '/^## Use an unattested server$/,/^## /s/^ *//p' "$root/docs/create-a-study.md" |
    grep "^cloister $1 " | sed "s/study.example.org/$server/; s/ash\.cloister/$host.cloister/")
  eval "$line" '"${@:2}"'
}
# Waits for a command to succeed, for at most half an hour.
await() {
  for _ in $(seq 18000); do "$@" && return || sleep 0.1; done
  return 1
}

ip netns add "$net-server"
ip -n "$net-server" link add hub type bridge
ip -n "$net-server" address add "$server/24" dev hub
for link in lo hub; do ip -n "$net-server" link set "$link" up; done
number=1
for host in office "${hospitals[@]}"; do
  ip netns add "$net-$host"
  ip -n "$net-server" link add "$host" type veth peer name wire netns "$net-$host"
  ip -n "$net-server" link set "$host" master hub up
  ip -n "$net-$host" address add "10.55.0.$((++number))/24" dev wire
  for link in lo wire; do ip -n "$net-$host" link set "$link" up; done
done

echo 'only for this test' > passphrase
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 1 -subj /CN=study -addext "subjectAltName=IP:$server" \
  -keyout tls.key -out tls.pem 2> /dev/null
{
  echo "daemon off; pid $work/nginx.pid; events {} http { access_log off;"
  sed "s|listen 443|listen 127.0.0.1:8443|; s|/etc/ssl/private/.*key|$work/tls.key|; s|/etc/ssl/.*pem|$work/tls.pem|" "$root/build/server/nginx.conf"
  echo '}'
} > nginx.conf
# Forwards TCP connections to nginx, and delays every piece of data by the given number of milliseconds.
forwarder='const net = require("node:net"), later = (work) => setTimeout(work, Number(process.argv[1]));
net.createServer({ noDelay: true }, (near) => {
  const far = net.connect({ host: "127.0.0.1", port: 8443, noDelay: true });
  for (const [from, to] of [[near, far], [far, near]])
    from.on("data", (bytes) => later(() => to.write(bytes))).on("close", () => later(() => to.end())).on("error", () => {});
}).listen(443)'

mkdir -p prepared/{server,office}
(cd prepared/office && host=office && guide study "$@" --json > study.log)
hash=$(jq -r .termsHash prepared/office/study.log)
cp prepared/office/real/send/*.cloister-server prepared/server
# The approval and the consent are invented, like the letters.
register() (
  host=$1
  mkdir "prepared/$host" && cd "prepared/$host"
  cp "../office/real/send/$host.cloister-study" .
  awk -F, -v h="${host^}" '/^L[0-9]+,/ { keep = $2 == h } NR == 1 || keep' "$root/assets/samples/sample-letters.csv" > letters.csv
  jq -n '{kind: "study", id: "real", title: "Thrombosis", sponsor: "Study office", purpose: "Find thromboses", termsHash: null,
    uses: {research: ["health"], disease: null, isCommercial: false, isForProfit: false, country: "GB", institution: null},
    startsOn: "2026-01-01", endsOn: "2099-12-31", onWithdrawal: "stop"}' | cloister record add --from -
  jq -n '{kind: "approval", id: "test", number: "1", committee: "None", studies: ["real"], document: null,
    validFrom: "2026-01-01", validUntil: "2099-12-31"}' | cloister record add --from -
  cloister import letters.csv --print-answers | jq '.task += {task: "classification", dataset: "letters"} | .split.duplicates = "one-side"
    | .fields.columns += {letter: "text", thrombosis: "answer"}
    | .permission = {when: "now", hospital: "Test", study: "real", approval: "test", lawfulBasis: "gdpr-research",
        validUntil: "2099-12-31", permittedUse: [{code: "DUO:0000042"}]}
    | ."sign-off" += {name: "Ada Okafor", statements: {noOtherIdentifiers: true, mayWithdraw: true}}' > answers.json
  cloister import letters.csv --answers answers.json
)
started=()
for name in "${hospitals[@]}"; do
  register "$name" > "prepared/$name.log" 2>&1 &
  started+=($!)
done
for pid in "${started[@]}"; do wait "$pid"; done

run() { # NAME, DELAY_MS, CUT_SECONDS
  cp -a prepared "$1"
  on server nginx -e "$work/$1/nginx.log" -c "$work/nginx.conf" &
  on server node -e "$forwarder" "$2" &
  (cd "$1/server" && host=server && guide serve > serve.log 2>&1) &
  await grep -qs Serving "$1/server/serve.log"
  local began=$SECONDS parties=()
  for host in "${hospitals[@]}"; do
    (cd "$1/$host" && guide join --trust-office --approve "$hash" --threads 1 --arithmetic float32 --json > join.log 2>&1) &
    parties+=($!)
  done
  (cd "$1/office" && host=office && guide office > follow.log 2>&1) &
  parties+=($!)
  if [ "$3" != 0 ]; then
    await grep -qs '"kind":"contributed"' "$1/cedar/join.log"
    ip -n "$net-server" link set cedar down
    sleep "$3"
    if grep -q '"kind":"finished"' "$1/cedar/join.log"; then echo 'The study ended before cedar was cut off.' && return 1; fi
    ip -n "$net-server" link set cedar up
  fi
  for pid in "${parties[@]}"; do wait "$pid"; done
  stop_processes
  for host in "${hospitals[@]}"; do
    tail -n 1 "$1/$host/join.log" | jq -c --arg run "$1" --argjson seconds $((SECONDS - began)) \
      --argjson offline "$(grep -c '"kind":"offline"' "$1/$host/join.log")" \
      --argjson loss "$(jq -s 'map(select(.kind == "published")) | last.loss' "$1/$host/join.log")" \
      '{$run, hospital, $seconds, $offline, bytesUp, bytesDown, adapterHash, $loss}'
  done | tee -a results
}
run undisturbed 0 0
run disturbed 50 "${CUT_SECONDS:-70}"
# The study may keep the model of an early round, so the last round's loss shows that the later steps agree too.
jq -es 'map([(.adapterHash | strings), (.loss | numbers)]) | (flatten | length) == 16 and (unique | length) == 1' results > /dev/null
echo 'All hospitals have the same model in both runs.'
