#!/usr/bin/env bash
# A machine for trying the image out: QEMU in software emulation, OVMF and swtpm. It proves nothing to anybody (docs/server.md).
#
#   emulate.sh MACHINE key                 prints the key of its TPM
#   emulate.sh MACHINE serve IMAGE PORT    starts it; 127.0.0.1:PORT leads to its port 7443
#   emulate.sh MACHINE join IMAGE PORT     starts it; its 10.0.2.100:7443 leads to 127.0.0.1:PORT
#
# MACHINE is a folder. What MACHINE/study holds becomes its study disk; the TPM and state.img (vdc) are made there.
# A hospital's home.img is its vdd. The guest reaches nothing but that one port. Ctrl-C is a power cut.
set -euo pipefail
case "${2:-} $#" in
  'key 2') ;;
  'serve 4') forward="hostfwd=tcp:127.0.0.1:$4-:7443" ;;
  'join 4') forward="guestfwd=tcp:10.0.2.100:7443-cmd:nc 127.0.0.1 $4" ;;
  *) sed -n '4,6s/^# *//p' "$0" >&2 && exit 2 ;;
esac
[[ ${4:-0} =~ ^[0-9]+$ ]] || { echo 'error: PORT must be a number.' >&2 && exit 2; }
root=$(realpath "$(dirname "$0")/../..")
image=$(realpath -e "${3:-.}")
mkdir -p "$1/tpm"
cd "$1"
[ -e tpm/tpm2-00.permall ] || swtpm_setup --tpm2 --tpmstate tpm --pcr-banks sha256 >/dev/null

# The machine before its TPM.
trap 'for job in $(jobs -p | tac); do kill $job 2>/dev/null && wait $job || true; done; rm -f tpm.sock' EXIT
start_tpm() {
  rm -f tpm.sock
  swtpm socket --tpm2 --tpmstate dir=tpm --log file=tpm/log "$@" &
  until [ -S tpm.sock ]; do kill -0 $! && sleep 0.1 || exit 1; done
}

if [ "$2" = key ]; then
  start_tpm --server type=unixio,path=tpm.sock --flags not-need-init,startup-clear
  node "$root/bin/cloister.js" tpm-key --tpm tpm.sock
  exit
fi

tar --format=ustar --dereference -cf study.tar -C study .
[ -e state.img ] || truncate -s 1G state.img
home=()
[ ! -e home.img ] || home=(-drive if=none,id=home,format=raw,file=home.img -device virtio-blk-pci,drive=home)
start_tpm --ctrl type=unixio,path=tpm.sock
# romfile= leaves out the network card's option ROM, which PCR 2 would show.
qemu-system-x86_64 -machine q35 -accel tcg -cpu Westmere -m 2G -nodefaults -display none -no-reboot -serial stdio \
  -bios /usr/share/ovmf/OVMF.fd \
  -chardev socket,id=tpm,path=tpm.sock -tpmdev emulator,id=tpm,chardev=tpm -device tpm-tis,tpmdev=tpm \
  -drive "if=none,id=boot,format=raw,readonly=on,file=${image//,/,,}" -device virtio-blk-pci,drive=boot,bootindex=0 \
  -drive if=none,id=study,format=raw,readonly=on,file=study.tar -device virtio-blk-pci,drive=study \
  -drive if=none,id=state,format=raw,file=state.img -device virtio-blk-pci,drive=state "${home[@]}" \
  -netdev "user,id=net,restrict=on,ipv6=off,$forward" -device virtio-net-pci,netdev=net,romfile= </dev/null &
wait $!
