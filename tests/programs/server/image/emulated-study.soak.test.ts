// build/server/walk-through.sh, part by part: the image under QEMU's software emulation with OVMF and swtpm, on loopback, and then on the devices
// and disk formats of the platforms in docs/server.md. It takes over an hour of one core, and the packages that the script names.

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, globSync, mkdirSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { sha256OfFile } from '../../../../src-enclave/common/base/digest.ts';
import { ownRelease } from '../../../../src-enclave/common/base/release.ts';
import { readPadBookStatus } from '../../../../src-enclave/security/channel/pad-book.ts';
import { freePort } from '../../../support/free-port.ts';
import { writtenBytes } from '../../../support/state-disk.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const root = join(import.meta.dirname, '../../../..');
const has = (...programs: readonly string[]): boolean =>
  spawnSync('bash', ['-c', 'PATH=$PATH:/usr/sbin; type "$@"', '-', ...programs]).status === 0;
const hasTools = has('qemu-system-x86_64', 'swtpm');
const hospitals = ['ash', 'birch', 'cedar'];

/** Until the first command that fails. Whatever it started ends with the test. */
async function run(script: string, cwd: string): Promise<void> {
  const PATH = `${dirname(process.execPath)}:${process.env['PATH']}:/usr/sbin`;
  const env = { ...process.env, PATH, checkout: root, CLOISTER_HOME: join(cwd, 'office') };
  const shell = spawn('bash', ['-exc', `exec > shell.log 2>&1\n${script}`], {
    cwd,
    env,
    detached: true,
    stdio: 'ignore',
  });
  onTestFinished(() => void spawnSync('kill', ['--', `-${shell.pid}`]));
  const [code] = await once(shell, 'exit');
  expect(code, readFileSync(join(cwd, 'shell.log'), 'utf8').slice(-4000)).toBe(0);
}

const walkThrough = readFileSync(join(root, 'build/server/walk-through.sh'), 'utf8');

/** Returns the commands in one of the script's functions, so that a test can change them. */
function commandsOf(name: string): string {
  const commands = new RegExp(String.raw`^${name}\(\) \{\n(.*?)^\}`, 'ms').exec(walkThrough)?.[1];
  if (commands === undefined) throw new Error(`the script has no function ${name}`);
  return commands;
}

/** Runs the script's steps that every study needs, and then the given commands. */
async function follow(more: string): Promise<{ folder: string; text: (name: string) => string }> {
  const folder = temporaryFolder();
  const ports = `SERVER_PORT=${await freePort()} ACCELERATOR_PORT=${await freePort()}`;
  await run(`${ports}\nsource "$checkout/build/server/walk-through.sh"\nprepare\n${more}`, folder);
  return { folder, text: (name) => readFileSync(join(folder, name), 'utf8') };
}

it.skipIf(!hasTools)('three hospitals refuse a modified image, and finish a study with the genuine one', async () => {
  const { folder, text } = await follow('study');
  const image = JSON.parse(text('image/image.json'));

  expect(text('server.log')).toContain(`release ${ownRelease().digest}`);
  expect(text('server.log')).toContain(`TPM attestation key: ${text('server.key').trim()}`);
  const [genuine, changed] = ['image/cloister.img', 'changed.img'].map((name) => readFileSync(join(folder, name)));
  expect(genuine?.reduce((count, byte, at) => count + Number(byte !== changed?.[at]), 0)).toBe(1);
  expect(text('changed.log')).not.toMatch(/"hospital":/);
  expect(text('sealed.log')).toMatch(/encrypted for a different image.*\s+Shutting down/);
  for (const name of hospitals) {
    expect(text(`${name}-refuses.log`)).toMatch(/measurement-not-allowed.*This hospital sends no data/);
    expect(text(`${name}.log`)).toMatch(/no enclave is attested: tpm2.*was used in 2 of 2 rounds/s);
    const quotes = globSync(`${name}/studies/*/server-evidence/accepted.json`, { cwd: folder }).map((path) => {
      const { evidence } = JSON.parse(atob(JSON.parse(text(path)).message));
      const { pcrs } = JSON.parse(atob(evidence)).tpm_quote;
      return { 2: pcrs[2], 4: pcrs[4], 9: pcrs[9] };
    });
    expect(quotes).toEqual([image.pcrs]);
  }
  expect(JSON.parse(text('health.json')).status).toBe('finished');
  const state = readFileSync(join(folder, 'server/state.img'));
  expect(['SQLite format', 'lost+found'].filter((plain) => state.includes(plain))).toEqual([]);

  const elsewhere = join(folder, 'another checkout');
  mkdirSync(elsewhere);
  for (const name of ['assets', 'bin', 'build', 'src-enclave', 'package.json', 'tsconfig.json', 'LICENSE', 'NOTICE'])
    cpSync(join(root, name), join(elsewhere, name), { recursive: true });
  symlinkSync(join(root, 'node_modules'), join(elsewhere, 'node_modules'));
  await run('umask 077; TZ=Asia/Tokyo npm run image -- again --server --packages ../image/packages', elsewhere);
  expect(await sha256OfFile(join(elsewhere, 'again/cloister.img'))).toBe(image.sha256);
});

/** Only the header of a state disk is readable, and it holds no data of the study. */
function expectEncrypted(stateDisk: string, atLeastBytes: number): void {
  const { random, plain } = writtenBytes(stateDisk);
  expect(plain).toBe(0);
  expect(random).toBeGreaterThan(atLeastBytes);
}

/** Checks that a book was used, and that the operator's study disk holds neither its key nor its pad. */
async function expectSealedPad(book: string, studyDisk: string, atLeastBytes: number): Promise<void> {
  const { book: facts, left } = await readPadBookStatus(book);
  expect(facts.halfBytes - left.send).toBeGreaterThan(atLeastBytes);
  // The end of the pad is unused, so it has not been erased.
  const secrets = [readFileSync(join(book, 'server.key')), readFileSync(join(book, 'pad.bin')).subarray(-32)];
  const disk = readFileSync(studyDisk);
  expect(secrets.filter((secret) => disk.includes(secret))).toEqual([]);
}

const smollm2 = process.env['CLOISTER_SMOLLM2'];
const splitModels = [
  {
    model: 'the built-in encoder',
    arithmetic: 'float32',
    isThere: true,
    // A confidential VM has no state disk.
    hasStateDisk: false,
    change: (commands: string) => commands.replace(', "stateDisk": "vdc"', ''),
  },
  {
    model: 'SmolLM2, when CLOISTER_SMOLLM2 names its file,',
    arithmetic: 'int16',
    isThere: smollm2 !== undefined,
    hasStateDisk: true,
    change: (commands: string) =>
      `export CPU=Haswell
      for home in office ash birch; do CLOISTER_HOME="$PWD/$home" cloister model add "$CLOISTER_SMOLLM2" --name large; done
      ${commands}`
        .replace('--cut 5', '--model large --licence Apache-2.0 --cut 29 --learning-rate 0.001')
        .replace(
          'start image',
          'CLOISTER_HOME="$PWD/server/study" cloister model add "$CLOISTER_SMOLLM2" --name large\n$&',
        ),
  },
];

for (const { model, arithmetic, isThere, hasStateDisk, change } of splitModels)
  it.skipIf(!hasTools || !isThere)(`the image trains ${model} with method 2 and SPF, in ${arithmetic}`, async () => {
    const { folder, text } = await follow(change(commandsOf('method_2')));
    expect(text('split.log')).toContain(`"arithmetic":"${arithmetic}"`);
    expect(text('split.log')).not.toContain('engine-fallback');
    expect(text('ash-split.log')).toMatch(/tpm2.*SIMULATED/s);
    const [deltas = ''] = globSync(join(folder, 'split/results/*round-2/sparse_deltas.safetensors'));
    const values = readFileSync(deltas).subarray(-4096);
    expect(values.some((byte) => byte !== 0)).toBe(true);
    const stateDisk = join(folder, 'server/state.img');
    expect(text('split.log').includes('state is kept in memory only')).toBe(!hasStateDisk);
    const { random, plain } = writtenBytes(stateDisk);
    expect(plain).toBe(0);
    expect(hasStateDisk ? random > statSync(deltas).size : random === 0).toBe(true);
    const [book = ''] = globSync(join(folder, 'split-drive/pairs-for-ash/pads/ash-*'));
    await expectSealedPad(book, join(folder, 'server/study.tar'), 100_000);
  });

it.skipIf(!hasTools)(
  'a hospital in the image trains with method 1, over one-time pads that end inside the server’s image',
  async () => {
    const { folder, text } = await follow(
      commandsOf('method_1').replace('kill $accelerator', 'cat /proc/$accelerator/io > accelerator.io\n$&'),
    );
    expect(text('ward.log')).toMatch(/no enclave is attested: tpm2.*was used in 1 of 1 rounds.*no adapter leaves/s);
    expect(globSync('attested/results/final/adapter_model.safetensors', { cwd: folder })).toHaveLength(1);
    expect(text('attested.log')).toContain('vdb holds pad books');
    // An idle accelerator writes only its greeting, so these bytes are its products.
    expect(Number(/wchar: (\d+)/.exec(text('accelerator.io'))?.[1])).toBeGreaterThan(10_000_000);

    const { adapterBytes } = JSON.parse(text('attested.json')).terms;
    for (const machine of ['server', 'ward']) expectEncrypted(join(folder, machine, 'state.img'), adapterBytes);
    await run(`mkdir home && debugfs -R 'rdump / home' ward/home.img`, folder);
    expect(globSync('home/**/*.safetensors', { cwd: folder })).toEqual([]);
    const [book = ''] = globSync(join(folder, 'home/pads/elm-*'));
    await expectSealedPad(book, join(folder, 'server/study.tar'), adapterBytes);
  },
);

const platforms = [
  { format: 'tar.gz', bootBus: 'virtio-scsi', bus: 'virtio-scsi', card: 'virtio-net-pci', address: 'dhcp' },
  { format: 'vhd', bootBus: 'nvme', bus: 'nvme', card: 'e1000e', address: 'dhcp' },
  // Debian's OVMF cannot boot from PVSCSI.
  { format: 'vmdk', bootBus: 'ahci', bus: 'pvscsi', card: 'vmxnet3', address: 'dhcp' },
  { format: 'vhdx', bootBus: 'ahci', bus: 'ahci', card: 'e1000', address: '10.0.2.15/24' },
];

/** Boots the image from converted disks. The office connects only if the server's quote satisfies the one policy. */
const bootOn = ({ format, bootBus, bus, card, address }: (typeof platforms)[number]): string => `
echo '{"serve": "pairs.cloister-server", "evidence": "tpm", "address": "${address}", "stateDisk": "auto"}' > server/study/machine.json
convert() { # SOURCE, NAME
  node "$checkout/build/server/disk.ts" $1 $2.${format}
  disk=$2.${format}
  if [ ${format} = tar.gz ]; then mkdir $2 && tar -xf $disk -C $2 && disk=$2/disk.raw; fi
}
convert server/study study
export STUDY_DISK=$disk BOOT_BUS=${bootBus} BUS=${bus} CARD=${card}
convert image/cloister.img boot
start $disk ${format}.log
cloister office show pilot > ${format}.office
stop
head -c 80 server/state.img > ${format}.header
`;

it.skipIf(!has('qemu-system-x86_64', 'swtpm', 'qemu-img'))(
  'platforms: one policy and one state serve every disk format, controller and network card',
  async () => {
    const { text } = await follow(platforms.map(bootOn).join(''));
    for (const { format, bus, address } of platforms) {
      const [log, disk] = [text(`${format}.log`), bus === 'nvme' ? String.raw`nvme\dn1` : 'sd[a-c]'];
      expect(log).toMatch(new RegExp(`The study disk is ${disk}.*state is stored on ${disk},`, 's'));
      expect(log).toContain(`has the address ${address === 'dhcp' ? '10.0.2.15/24' : address}`);
      expect(text(`${format}.office`)).toMatch(/ash.*birch.*cedar/s);
      expect(text(`${format}.header`)).toBe(text('tar.gz.header'));
    }
    expect(text('tar.gz.header')).toMatch(/^cloister state 1/);
  },
);

// QEMU's DHCP server has neither Google's /32 nor short leases, so the guest's code meets dnsmasq in network namespaces of its own.
it.skipIf(!has('dnsmasq', 'ip', 'unshare'))(
  'platforms: the card with a link gets a /32 address with classless routes, and follows a renewed lease',
  async () => {
    const folder = temporaryFolder();
    const guest = `const { connect } = await import(process.env.checkout + "/src-enclave/programs/server/image/guest/network.ts");
      await connect({ address: "dhcp" }, console.log);`;
    writeFileSync(
      join(folder, 'inside.sh'),
      `mount -t sysfs sysfs /sys
      mount -t tmpfs tmpfs /run
      ip netns add router
      ip link add eth0 type veth peer name unplugged netns router
      ip link add eth1 type veth peer name lan netns router
      ip -n router address add 192.0.2.1/24 dev lan
      ip -n router link set lan up
      options() { printf 'option:%s\\n' netmask,255.255.255.255 T1,5 mtu,$2 classless-static-route,$1/32,0.0.0.0,0.0.0.0/0,$1 > options; }
      record() { # MTU, FILE
        for attempt in $(seq 120); do [ $(cat /sys/class/net/eth1/mtu) = $1 ] || sleep 0.5; done
        { ip -4 -o address show eth1; ip route; ip -o link; } > $2
      }
      options 192.0.2.1 1460
      ip netns exec router dnsmasq --no-daemon --conf-file=/dev/null --port=0 --no-ping --interface=lan --dhcp-leasefile=leases \\
        --dhcp-range=192.0.2.50,192.0.2.50,2m --dhcp-optsfile="$PWD/options" 2> dnsmasq.log &
      router=$!
      node --input-type=module -e '${guest}' &
      record 1460 first
      options 192.0.2.2 1400
      kill -HUP $router
      record 1400 renewed`,
    );
    await run('unshare --map-root-user --net --mount --pid --fork --kill-child bash -ex inside.sh', folder);
    const text = (name: string): string => readFileSync(join(folder, name), 'utf8');

    expect(text('first')).toMatch(/inet 192\.0\.2\.50\/32.*default via 192\.0\.2\.1 dev eth1.*eth1@.* mtu 1460/s);
    expect(text('first')).toMatch(/eth0@\w+: <BROADCAST>/);
    expect(text('renewed')).toMatch(/inet 192\.0\.2\.50\/32.*default via 192\.0\.2\.2 dev eth1.*eth1@.* mtu 1400/s);
    expect(text('renewed')).not.toContain('192.0.2.1 ');
    expect(text('dnsmasq.log').match(/DHCPOFFER/g)).toHaveLength(1);
  },
);
