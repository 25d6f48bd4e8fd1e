#!/usr/bin/env bash
# A machine for trying the image out: QEMU in software emulation, OVMF and swtpm. It proves nothing to anybody (docs/server.md).
#
#   emulate.sh MACHINE key                 prints the key of its TPM
#   emulate.sh MACHINE serve IMAGE PORT    starts it; 127.0.0.1:PORT leads to its port 7443
#   emulate.sh MACHINE join IMAGE PORT     starts it; its 10.0.2.100:7443 leads to 127.0.0.1:PORT
#
# MACHINE is a folder. What MACHINE/study holds becomes its study disk; the TPM and state.img (vdc) are made there.
# A hospital's home.img is its vdd. The guest reaches nothing but the given ports. Ctrl-C is a power cut.
#
# These variables emulate other hardware, on which the disks have other names. IMAGE and STUDY_DISK may be .vhd, .vhdx, .vmdk or .qcow2.
#   CPU              QEMU's name of the processor. The default, Westmere, has no AVX2, whose emulation is slow; Haswell has it.
#   CARD             QEMU's name of the network card, such as e1000e or vmxnet3
#   BOOT_BUS, BUS    the controller of the boot disk and of the other disks: virtio, virtio-scsi, pvscsi, nvme or ahci
#   STUDY_DISK       a disk made by disk.ts, instead of MACHINE/study
#   ACCELERATOR      a port on 127.0.0.1, to which a hospital's 10.0.2.101:7443 leads
set -euo pipefail
case "${2:-} $#" in
  'key 2') ;;
  'serve 4') forward="hostfwd=tcp:127.0.0.1:$4-:7443" ;;
  'join 4') forward="guestfwd=tcp:10.0.2.100:7443-cmd:nc 127.0.0.1 $4" ;;
  *) sed -n '4,6s/^# *//p' "$0" >&2 && exit 2 ;;
esac
[[ ${4:-0}${ACCELERATOR:-} =~ ^[0-9]+$ ]] || { echo 'error: PORT and ACCELERATOR must be numbers.' >&2 && exit 2; }
[ -z "${ACCELERATOR:-}" ] || forward+=",guestfwd=tcp:10.0.2.101:7443-cmd:nc 127.0.0.1 $ACCELERATOR"
root=$(realpath "$(dirname "$0")/../..")
image=$(realpath -e "${3:-.}")
study=${STUDY_DISK:+$(realpath -e "$STUDY_DISK")}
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

disks=()
# attach NAME BUS FILE DRIVE_OPTIONS [DEVICE_OPTIONS]: adds a disk with a controller of its own.
attach() {
  local format=raw device
  case $3 in
    *.vhd) format=vpc ;;
    *.vhdx | *.vmdk | *.qcow2) format=${3##*.} ;;
  esac
  case $2 in
    virtio) device=virtio-blk-pci ;;
    nvme) device=nvme,serial=$1 ;;
    ahci) disks+=(-device "ahci,id=$1-bus") device=ide-hd,bus=$1-bus.0 ;;
    virtio-scsi | pvscsi) disks+=(-device "$2,id=$1-bus") device=scsi-hd,bus=$1-bus.0 ;;
    *) echo 'error: A bus must be virtio, virtio-scsi, pvscsi, nvme or ahci.' >&2 && exit 2 ;;
  esac
  disks+=(-drive "if=none,id=$1,format=$format,file=${3//,/,,}$4" -device "$device,drive=$1${5:-}")
}
[ -n "$study" ] || tar --format=ustar --dereference -cf study.tar -C study .
[ -e state.img ] || truncate -s 1G state.img
# snapshot=on leaves the file unchanged. Unlike readonly=on, it works with every controller.
attach boot "${BOOT_BUS:-virtio}" "$image" ,snapshot=on ,bootindex=0
attach study "${BUS:-virtio}" "${study:-study.tar}" ,snapshot=on
attach state "${BUS:-virtio}" state.img ''
[ ! -e home.img ] || attach home "${BUS:-virtio}" home.img ''
start_tpm --ctrl type=unixio,path=tpm.sock
# romfile= leaves out the network card's option ROM, which PCR 2 would show.
qemu-system-x86_64 -machine q35 -accel tcg -cpu "${CPU:-Westmere}" -m 2G -nodefaults -display none -no-reboot -serial stdio \
  -bios /usr/share/ovmf/OVMF.fd \
  -chardev socket,id=tpm,path=tpm.sock -tpmdev emulator,id=tpm,chardev=tpm -device tpm-tis,tpmdev=tpm \
  "${disks[@]}" \
  -netdev "user,id=net,restrict=on,ipv6=off,$forward" -device "${CARD:-virtio-net-pci},netdev=net,romfile=" </dev/null &
wait $!
