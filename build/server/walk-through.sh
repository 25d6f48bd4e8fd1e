#!/usr/bin/env bash
# Runs a whole study against the measured image in an emulator (docs/server.md). One computer plays every role, with made-up data, so
# the attestation says nothing about hardware. Everything that the parties write, including their logs, goes into FOLDER, which must be new.
#
#   walk-through.sh study FOLDER       hospitals refuse an altered image, and train with the genuine one, which then has a power cut
#   walk-through.sh method-1 FOLDER    a hospital also runs in the image, with one-time pads and an accelerator outside
#   walk-through.sh method-2 FOLDER    the image trains the upper layers of a split study, with SPF
#
# It needs Debian 12 on x86-64, `npm ci`, and these packages:
#   qemu-system-x86 ovmf swtpm swtpm-tools xz-utils e2fsprogs netcat-openbsd openssl curl jq procps
# SERVER_PORT and ACCELERATOR_PORT replace the ports 7443 and 7500 on 127.0.0.1.
set -e
checkout=$(realpath "$(dirname "${BASH_SOURCE[0]}")/../..")
emulate="$checkout/build/server/emulate.sh"
port=${SERVER_PORT:-7443}
accelerator_port=${ACCELERATOR_PORT:-7500}

cloister() { node "$checkout/bin/cloister.js" "$@"; }

# register HOSPITAL STUDY FIRST,LAST: stores these lines of the sample as the hospital's dataset, with an invented ethics approval.
register() (
  export CLOISTER_HOME="$PWD/$1"
  sed -n "1p;$3p" "$checkout/assets/samples/sample-pairs.csv" > "$1.csv"
  jq '{kind: "study", id: "pairs", title: "Pairs", sponsor: "Study office", purpose: "Match questions", termsHash,
    uses: {research: ["health"], disease: null, isCommercial: false, isForProfit: false, country: "GB",
      institution: null},
    startsOn: "2026-01-01", endsOn: "2099-12-31", onWithdrawal: "stop"}' "$2.json" | cloister record add --from -
  jq -n '{kind: "approval", id: "trial", number: "1", committee: "None", studies: ["pairs"], document: null,
    validFrom: "2026-01-01", validUntil: "2099-12-31"}' | cloister record add --from -
  cloister import "$1.csv" --print-answers | jq '.task.dataset = "pairs" | .split.duplicates = "one-side"
    | .permission = {when: "now", hospital: "Trial", study: "pairs", approval: "trial", lawfulBasis: "gdpr-research",
        validUntil: "2099-12-31", permittedUse: [{code: "DUO:0000042"}]}
    | ."sign-off" += {name: "A steward", statements: {noOtherIdentifiers: true, mayWithdraw: true}}' > "$1.json"
  cloister import "$1.csv" --answers "$1.json"
)

# take_part HOSPITAL STUDY: joins the study. Real hospitals compare the members' code instead of trusting the office.
take_part() {
  CLOISTER_HOME="$PWD/$1" cloister join "$2/send/$1.cloister-study" --approve "$(jq -r .termsHash "$2.json")" \
    --dataset pairs --study pairs --trust-office --threads 1
}

# start IMAGE LOG: boots the server's machine, and waits until it serves.
start() {
  "$emulate" server serve "$1" "$port" > "$2" &
  machine=$!
  until grep -qs Serving "$2"; do kill -0 $machine && sleep 1 || return; done
}

# Cuts the power of the server's machine.
stop() { kill $machine; wait $machine || true; }

# Every part begins with these steps.
prepare() {
  # Build the image.
  npm --prefix "$checkout" run image -- "$PWD/image" --server

  # The office's policy accepts only this image, on the machine with this TPM.
  "$emulate" server key > server.key
  openssl genpkey -algorithm ed25519 -out signer.pem
  cloister policy image --tpm-key "$(cat server.key)" --sign signer.pem

  # The office creates the study. Here, one passphrase protects its key and the hospitals' data.
  echo 'only for trying out' > passphrase
  export CLOISTER_PASSPHRASE_FILE="$PWD/passphrase"
  cloister study pilot --title Pairs --office "Study office" --purpose "Match questions" --hospitals ash,birch,cedar \
    --task pair --labels false,true --mode rounds --rounds 2 --server "ws://127.0.0.1:$port" --policy policy.json --json > pilot.json

  # A real study needs registered datasets.
  register ash pilot 2,41
  register birch pilot 42,81
  register cedar pilot 82,121

  # The emulator makes the study disk from the folder server/study.
  mkdir server/study
  cp pilot/send/pairs.cloister-server server/study
  echo '{"serve": "pairs.cloister-server", "evidence": "tpm", "address": "10.0.2.15/24", "stateDisk": "vdc"}' \
    > server/study/machine.json
}

study() {
  # Each hospital refuses an image in which one byte has changed, with the error measurement-not-allowed.
  cp image/cloister.img changed.img
  at=$(grep -abo -m1 NAME=Cloister changed.img | cut -d: -f1)
  printf K | dd of=changed.img bs=1 seek=$((at + 5)) conv=notrunc status=none
  start changed.img changed.log
  for name in ash birch cedar; do take_part $name pilot 2>&1 | tee $name-refuses.log; done
  stop

  # The genuine image cannot decrypt the changed image's state, and powers off.
  "$emulate" server serve image/cloister.img "$port" | tee sealed.log
  rm server/state.img

  # With a blank state disk, the study runs. The adapter appears in pilot/results.
  start image/cloister.img server.log
  for name in ash birch cedar; do take_part $name pilot > $name.log & hospitals+=($!); done
  cloister office follow pilot
  wait "${hospitals[@]}"

  # After a power cut, the same image recovers its state.
  stop
  start image/cloister.img again.log
  curl -s "http://127.0.0.1:$port/health" | tee health.json
  stop
}

# The paper's method 1: both sides are attested, their traffic is encrypted with one-time pads, and an accelerator outside the
# hospital's machine computes the frozen layers. Only the office gets the adapter.
method_1() {
  # A hospital runs the full image. The policy lists both images, and the TPM of each machine.
  npm --prefix "$checkout" run image -- "$PWD/full" --packages "$PWD/image/packages"
  "$emulate" ward key > ward.key
  cloister policy image full --tpm-key "$(cat server.key)" --hospital-tpm-key "$(cat ward.key)" --out attested-policy.json
  cloister study attested --title Pairs --office "Study office" --purpose "Match questions" --hospitals elm --rounds 1 \
    --task pair --labels false,true --max-tokens 8 --attested-hospitals --model-for office --channel pad --server "ws://127.0.0.1:$port" \
    --policy attested-policy.json --json > attested.json

  # The operator's folder with its pad books becomes the server's study disk.
  cloister pad issue attested drive
  rm -rf server/study server/state.img
  cp -r drive/pairs-operator server/study
  echo '{"serve": "pairs.cloister-server", "evidence": "tpm", "address": "10.0.2.15/24", "stateDisk": "vdc"}' \
    > server/study/machine.json
  start image/cloister.img attested.log
  node "$checkout/bin/cloister.js" accelerator --listen "127.0.0.1:$accelerator_port" --threads 1 > accelerator.log &
  accelerator=$!

  # The hospital's data folder becomes its home disk, with the pad book in pads. That disk also receives the audit log.
  register elm attested 122,133
  mv drive/pairs-for-elm/pads elm
  mke2fs -q -t ext4 -d elm ward/home.img 1G

  # The hospital's study disk holds its invitation and its passphrase. The addresses are those inside the emulator.
  mkdir ward/study
  cp drive/pairs-for-elm/elm.cloister-study passphrase ward/study
  jq '{join: "elm.cloister-study", evidence: "tpm", address: "10.0.2.15/24", stateDisk: "vdc", homeDisk: "vdd",
    passphraseFile: "passphrase", flags: {approve: .termsHash, officeKey, dataset: "pairs", study: "pairs",
    server: "ws://10.0.2.100:7443", accelerator: "10.0.2.101:7443"}}' attested.json > ward/study/machine.json
  ACCELERATOR=$accelerator_port "$emulate" ward join full/cloister.img "$port" | tee ward.log
  cloister office result attested

  # The pad book was used on the home disk, so delete this copy, whose used bytes were not erased.
  rm -r elm/pads
  kill $accelerator
  stop
}

# The paper's method 2. A real split study needs SEV-SNP or TDX, because hidden states reveal the text. This study is simulated, and its
# policy lists the image, so the hospitals check the image but also accept a TPM.
method_2() {
  cloister study split --title Pairs --office "Study office" --purpose "Match questions" --hospitals ash,birch --simulated \
    --cut 5 --spf 0.5 --rounds 2 --epochs 1 --max-tokens 8 --results none --channel pad --server "ws://127.0.0.1:$port" \
    --policy policy.json --json > split.json

  # The operator's folder with its pad books becomes the study disk.
  cloister pad issue split split-drive
  rm -rf server/study server/state.img
  cp -r split-drive/pairs-operator server/study
  echo '{"serve": "pairs.cloister-server", "evidence": "tpm", "address": "10.0.2.15/24", "stateDisk": "vdc"}' \
    > server/study/machine.json
  start image/cloister.img split.log

  # The hospitals join with plain files. The adapter appears in split/results.
  hospitals=()
  for name in ash birch; do
    CLOISTER_HOME="$PWD/$name" cloister join split-drive/pairs-for-$name --approve "$(jq -r .termsHash split.json)" \
      --data $name.csv --text chq --pair faq --label entails --threads 1 > $name-split.log &
    hospitals+=($!)
  done
  cloister office follow split
  wait "${hospitals[@]}"
  stop
}

# tests/programs/server/image/emulated-study.soak.test.ts sources this file for its functions.
[ "${BASH_SOURCE[0]}" = "$0" ] || return 0

case "$# ${1:-}" in
  '2 study' | '2 method-1' | '2 method-2') ;;
  *) sed -n '5,7s/^# *//p' "$0" >&2 && exit 2 ;;
esac
mkdir -- "$2"
cd -- "$2"
export PATH="$PATH:/usr/sbin" CLOISTER_HOME="$PWD/office"
# After an error or Ctrl-C, stop the machines and hospitals that still run.
trap 'for job in $(jobs -p); do pkill -P $job || true; kill $job 2> /dev/null || true; done' EXIT
prepare
"${1/-/_}"
