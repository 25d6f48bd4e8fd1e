// The image's init process, and its only root process. It loads the drivers, reads the study disk, opens the state, runs `cloister serve`
// or `cloister join` as the user nobody, and powers the machine off. Nothing reads input from the console.

import { spawn } from 'node:child_process';
import {
  chmodSync,
  existsSync,
  lchownSync,
  linkSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  writeFileSync,
} from 'node:fs';
import { basename, join } from 'node:path';
import { asError, orFail } from '../../../../common/base/failure.ts';
import { ownRelease } from '../../../../common/base/release.ts';
import { defaultTpm } from '../../../../federation/server/evidence/provider.ts';
import { tpmKeyOf } from '../../../../federation/server/evidence/tpm.ts';
import { describeBootEvents } from '../boot-events.ts';
import { attachedDisks, findHomeDisk, findStateDisk, findStudyDisk, padDisks } from './disks.ts';
import { dependenciesFileName, loadDrivers, type Dependencies } from './drivers.ts';
import { exportAdapter } from './export-adapter.ts';
import { inheritDacOverride, loadModule, mount, mountFlags, powerOff, unmount } from './linux.ts';
import {
  commandOf,
  homeFolder,
  machineFileName,
  padDisksFolder,
  readMachineFile,
  studyFileOf,
  type Machine,
} from './machine-file.ts';
import { connect } from './network.ts';
import { openStateDisk } from './state-disk.ts';
import { unpack } from './tar.ts';

const nobody = 65_534;
const forKernel = mountFlags.noSetuid | mountFlags.noDevices | mountFlags.noPrograms;
const forData = forKernel | mountFlags.noLinks;
const state = '/state/study';
/** The exit code of `cloister` for invalid input (`exitCodes.badInput`), after which restarting would not help. */
const noRestartExitCode = 2;
const maxStarts = 5;
const padDisksEveryMs = 10_000;

const say = (line: string): void => void process.stdout.write(`${line}\n`);

/**
 * True in an SEV-SNP or TDX guest. The kernel learns both from the processor, so the host cannot hide them (Linux, arch/x86/coco).
 */
const isConfidential = (): boolean =>
  existsSync('/sys/devices/platform/sev-guest') || /\btdx_guest\b/.test(readFileSync('/proc/cpuinfo', 'utf8'));

function prepareSystem(): void {
  mount('proc', '/proc', 'proc', forKernel);
  mount('sysfs', '/sys', 'sysfs', forKernel);
  mount('devtmpfs', '/dev', 'devtmpfs', mountFlags.noSetuid | mountFlags.noPrograms);
  for (const folder of ['/tmp', '/study']) mount('tmpfs', folder, 'tmpfs', forData);
  const dependencies: Dependencies = JSON.parse(readFileSync(join('/modules', dependenciesFileName), 'utf8'));
  loadDrivers(dependencies, isConfidential(), (name) => loadModule(`/modules/${name}.ko`));
  mount('configfs', '/sys/kernel/config', 'configfs', forKernel);
  const settings = { modules_disabled: '1', kexec_load_disabled: '1', sysrq: '0' };
  for (const [name, value] of Object.entries(settings)) writeFileSync(`/proc/sys/kernel/${name}`, value);
}

/** @throws Failure option-invalid. */
async function readStudyDisk(): Promise<Machine> {
  const disk = await findStudyDisk(attachedDisks);
  say(`The study disk is ${basename(disk)}.`);
  unpack(disk, '/study');
  chownToNobody('/study');
  return readMachineFile(readFileSync(join('/study', machineFileName)));
}

function chownToNobody(folder: string): void {
  lchownSync(folder, nobody, nobody);
  for (const entry of readdirSync(folder, { withFileTypes: true }))
    if (entry.isDirectory()) chownToNobody(join(folder, entry.name));
    else lchownSync(join(folder, entry.name), nobody, nobody);
}

async function openState(machine: Machine): Promise<void> {
  const name = studyFileOf(machine);
  const studyFile = orFail('option-invalid', `The study disk does not contain ${name}.`, () =>
    readFileSync(join('/study', name)),
  );
  if (machine.stateDisk === undefined) {
    mount('tmpfs', '/state', 'tmpfs', forData, 'mode=700');
    say('The study’s state is kept in memory only and will be lost when this machine stops.');
  } else {
    const disk = await findStateDisk(attachedDisks, machine.stateDisk);
    mount(await openStateDisk(disk, studyFile), '/state', 'ext4', forData);
    say(
      `The study’s state is stored on ${basename(disk)}, encrypted with a key that the TPM releases only to this image.`,
    );
  }
  chownToNobody('/state');
}

/** Lets the server read the disks with pad books. A confidential VM loses its state when it stops, so a later disk is added while it runs. */
function offerPadDisks(name: string): void {
  mkdirSync(padDisksFolder, { recursive: true });
  for (const disk of padDisks(attachedDisks, name)) {
    const link = join(padDisksFolder, basename(disk));
    if (existsSync(link)) continue;
    lchownSync(disk, nobody, nobody);
    chmodSync(disk, 0o400);
    linkSync(disk, link);
    say(`${basename(disk)} holds pad books.`);
  }
}

/**
 * Runs `cloister` as the user nobody.
 * @returns Its exit code, or null if it was killed.
 */
async function cloister(args: readonly string[], home: string): Promise<number | null> {
  const child = spawn(process.execPath, [join(import.meta.dirname, 'cloister.js'), ...args], {
    cwd: '/study',
    // A split server's temporary files can exceed its memory, in which /tmp is kept.
    env: { CLOISTER_HOME: home, HOME: '/tmp', ...(args[0] === 'serve' && { TMPDIR: '/state' }) },
    uid: nobody,
    gid: nobody,
    stdio: ['ignore', 'inherit', 'inherit'],
  });
  return await new Promise((resolve, reject) => child.once('exit', resolve).once('error', reject));
}

/**
 * Joins a study as a hospital. Only the adapter is exported from the state, and only if the terms let hospitals take it. The device key and
 * everything else computed from records stay inside.
 */
async function joinStudy(machine: Extract<Machine, { join: string }>): Promise<void> {
  const { nameserver } = machine;
  const disk = await findHomeDisk(attachedDisks, machine.homeDisk);
  orFail('option-invalid', `The home disk ${basename(disk)} has no ext4 file system.`, () =>
    mount(disk, homeFolder, 'ext4', forData),
  );
  chownToNobody(homeFolder);
  if (nameserver !== undefined) writeFileSync('/tmp/resolv.conf', `nameserver ${nameserver}\n`);
  if ((await cloister(commandOf(machine, state), homeFolder)) === 0)
    say(exportAdapter(join('/study', machine.join), state, homeFolder));
  unmount(homeFolder);
}

/** Prints what the study office needs for its policy. A study can run without the event log, so a failure to read it is only reported. */
async function describeTpm(): Promise<void> {
  say(`TPM attestation key: ${await tpmKeyOf(defaultTpm)}`);
  try {
    mount('securityfs', '/sys/kernel/security', 'securityfs', forKernel | mountFlags.readOnly);
    for (const line of describeBootEvents(readFileSync('/sys/kernel/security/tpm0/binary_bios_measurements')))
      say(line);
  } catch {
    say('The firmware’s event log cannot be read.');
  }
}

async function run(): Promise<void> {
  const { version, digest } = ownRelease();
  say(`Cloister ${version}, release ${digest}`);
  prepareSystem();
  mount('rootfs', '/', '', mountFlags.again | mountFlags.readOnly | mountFlags.noSetuid);
  if (existsSync(defaultTpm)) await describeTpm();
  const machine = await readStudyDisk();
  await openState(machine);
  await connect(machine, say);
  if (machine.evidence === 'tsm') inheritDacOverride();
  else if (existsSync(defaultTpm)) lchownSync(defaultTpm, nobody, nobody);
  if ('join' in machine) return await joinStudy(machine);
  // This lets the user nobody listen on a port such as 443 without a capability (Linux, networking/ip-sysctl).
  if (machine.port !== undefined && machine.port < 1024)
    writeFileSync('/proc/sys/net/ipv4/ip_unprivileged_port_start', String(machine.port));
  const offer = (): void => offerPadDisks(machine.pads ?? 'auto');
  offer();
  // A disk can be detached while it is examined.
  setInterval(
    () =>
      void Promise.resolve()
        .then(offer)
        .catch(() => {}),
    padDisksEveryMs,
  ).unref();
  for (let start = 0; start < maxStarts; start++)
    if ((await cloister(commandOf(machine, state), '/study')) === noRestartExitCode) return;
}

await run().catch((error: unknown) => say(`error: ${asError(error).message}`));
say('Shutting down.');
powerOff();
