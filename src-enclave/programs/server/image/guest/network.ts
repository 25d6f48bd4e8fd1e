// Connects the image to its network: chooses a network card, and gives it the address in machine.json or a DHCP lease. While there is no
// link or lease it keeps trying, because after a power cut the switch or the DHCP server may start later than this machine.

import { closeSync, existsSync, readdirSync, readFileSync, readSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { asError, Failure, hasCode } from '../../../../common/base/failure.ts';
import { clientPort, type Settings } from './dhcp-message.ts';
import { leasedSettings, type Link } from './dhcp.ts';
import { addRoute, broadcast, holdUdpPort, openPacketSocket, setAddress, setLink, setMtu } from './linux.ts';
import type { Machine } from './machine-file.ts';

type Say = (line: string) => void;

const cardWaitSeconds = 30;
const pollMs = 50;
const packetsPerPoll = 64;

const attributeOf = (card: string, name: string): string =>
  readFileSync(`/sys/class/net/${card}/${name}`, 'utf8').trim();

/** A card with a master is left out. Azure's accelerated card is one: the kernel uses it through the synthetic card. */
const listCards = (): readonly string[] =>
  readdirSync('/sys/class/net')
    .filter((card) => /^eth\d+$/.test(card) && !existsSync(`/sys/class/net/${card}/master`))
    .sort((a, b) => Number(a.slice(3)) - Number(b.slice(3)));

/** Returns false if the card cannot start, for example because it needs firmware. Another card may still work. */
function switchOn(card: string): boolean {
  try {
    setLink(card, 'up');
    return true;
  } catch {
    return false;
  }
}

/**
 * Returns the card with this MAC address, or else the first card that has a link. Only that card is left switched on.
 * @throws Failure option-invalid if no such card appears.
 */
async function chooseCard(mac: string | undefined, say: Say): Promise<string> {
  const candidates = (): readonly string[] =>
    listCards().filter((card) => mac === undefined || attributeOf(card, 'address') === mac.toLowerCase());
  for (let waited = 0; ; waited++) {
    const raised = new Set(candidates().filter(switchOn));
    await pause(1000);
    const cards = candidates().filter((card) => raised.has(card));
    const chosen = cards.find((card) => attributeOf(card, 'carrier') === '1');
    if (chosen !== undefined) {
      for (const card of cards) if (card !== chosen) setLink(card, 'down');
      return chosen;
    }
    if (waited !== cardWaitSeconds) continue;
    if (cards.length === 0)
      throw new Failure(
        'option-invalid',
        `This machine has no supported network card${mac === undefined ? '' : ` with the MAC address ${mac}`}. See docs/server.md#import-the-disks-on-your-platform for the supported cards.`,
      );
    say('Waiting for a network link. Check the cable or the virtual switch.');
  }
}

/** Replaces the card's address and routes. */
function configure(card: string, { address, routes, mtu }: Settings, say: Say): void {
  setAddress(card, address);
  // A gateway is on the link even if it is outside the address's own network, as it always is for a /32 address.
  for (const { to, via } of routes) {
    if (via !== null) addRoute(card, `${via}/32`, null);
    addRoute(card, to, via);
  }
  try {
    if (mtu !== null) setMtu(card, mtu);
  } catch {
    say(`The network card does not support the MTU ${mtu}, and keeps its own.`);
  }
  const gateway = routes.find(({ to }) => to === '0.0.0.0/0')?.via ?? 'none';
  say(`Network: ${card} (${attributeOf(card, 'address')}) has the address ${address}, gateway ${gateway}.`);
}

/** Reads the packets that have arrived, but only so many that a flood cannot block this process. */
function* received(socket: number): Generator<Buffer> {
  for (let count = 0; count < packetsPerPoll; count++) {
    const packet = Buffer.alloc(2048);
    try {
      yield packet.subarray(0, readSync(socket, packet));
    } catch (error) {
      if (hasCode(error, 'EAGAIN')) return;
      throw error;
    }
  }
}

/** Uses a packet socket, because the kernel drops a UDP reply to an address that the card does not have yet. */
function linkOf(card: string): Link {
  const index = Number(attributeOf(card, 'ifindex'));
  return {
    mac: Buffer.from(attributeOf(card, 'address').replaceAll(':', ''), 'hex'),
    nowMs: () => performance.now(),
    sleep: (ms) => pause(ms),
    async *exchange(packet, timeoutMs) {
      const socket = openPacketSocket(index, clientPort);
      try {
        broadcast(socket, index, packet);
        for (let waitedMs = 0; waitedMs < timeoutMs; waitedMs += pollMs) {
          await pause(pollMs);
          yield* received(socket);
        }
      } finally {
        closeSync(socket);
      }
    },
  };
}

/** Keeps the card's settings equal to its lease. An error is reported and DHCP starts again, because it must not stop a study. */
async function followLeases(card: string, say: Say, onConfigured: () => void): Promise<never> {
  for (;;) {
    let applied: Settings | null | undefined;
    try {
      for await (const settings of leasedSettings(linkOf(card))) {
        if (isDeepStrictEqual(settings, applied)) continue;
        applied = settings;
        if (settings === null) {
          setAddress(card, null);
          say(`Waiting for a valid DHCP lease on ${card} (${attributeOf(card, 'address')}).`);
        } else {
          configure(card, settings, say);
          onConfigured();
        }
      }
    } catch (error) {
      say(`DHCP failed and will be tried again. ${asError(error).message}`);
      await pause(30_000);
    }
  }
}

/**
 * Resolves once the machine has an address. A DHCP lease is then renewed in the background.
 * @throws Failure.
 */
export async function connect(
  { address, gateway, mac }: Pick<Machine, 'address' | 'gateway' | 'mac'>,
  say: Say,
): Promise<void> {
  setLink('lo', 'up');
  const card = await chooseCard(mac, say);
  if (address !== 'dhcp') {
    const routes = gateway === undefined ? [] : [{ to: '0.0.0.0/0', via: gateway }];
    return configure(card, { address, routes, mtu: null }, say);
  }
  // Otherwise the kernel would answer the reply to each renewal with "port unreachable".
  holdUdpPort(clientPort);
  await new Promise<void>((resolve) => void followLeases(card, say, resolve));
}
