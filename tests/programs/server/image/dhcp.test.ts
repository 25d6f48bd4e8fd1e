// The image's DHCP client against a scripted server, in simulated time. emulated-study.soak.test.ts runs it against QEMU and dnsmasq.

import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  readReply,
  writeRequest,
  type Request,
  type Settings,
} from '../../../../src-enclave/programs/server/image/guest/dhcp-message.ts';
import { leasedSettings, type Link } from '../../../../src-enclave/programs/server/image/guest/dhcp.ts';

const mac = Buffer.of(2, 0, 0, 0, 0, 1);
const request: Request = { kind: 'discover', id: Buffer.of(1, 2, 3, 4), mac };
const [offer, ack, nak] = [2, 5, 6];
const messageAt = 28;

type Options = Readonly<Record<number, readonly number[] | null>>;
/** A lease of one hour from the server 192.0.2.1. */
const usual: Options = { 53: [ack], 54: [192, 0, 2, 1], 1: [255, 255, 255, 0], 3: [192, 0, 2, 1], 51: [0, 0, 14, 16] };

function reply(changes: Options = {}, { id = request.id, address = [192, 0, 2, 50], tail = [255] } = {}): Buffer {
  const options = Object.entries({ ...usual, ...changes }).flatMap(([code, value]) =>
    value === null ? [] : [Number(code), value.length, ...value],
  );
  const packet = Buffer.concat([Buffer.alloc(messageAt + 236), Buffer.of(99, 130, 83, 99, ...options, ...tail)]);
  packet.set([0x45, 0, packet.length >> 8, packet.length, 0, 0, 0, 0, 64, 17]);
  packet.set([0, 67, 0, 68, (packet.length - 20) >> 8, packet.length - 20], 20);
  packet.set([2, 1, 6, 0, ...id], messageAt);
  packet.set(address, messageAt + 16);
  packet.set(mac, messageAt + 28);
  return packet;
}

const changed = (offset: number, value: number): Buffer => reply().fill(value, offset, offset + 1);
const settings: Settings = { address: '192.0.2.50/24', routes: [{ to: '0.0.0.0/0', via: '192.0.2.1' }], mtu: null };

describe('a DHCP reply', () => {
  it('yields an address, routes and times, and nothing else', () => {
    const text = [...Buffer.from('$(reboot)\n')];
    expect(readReply(reply({ 6: [192, 0, 2, 9], 12: text, 42: [192, 0, 2, 9], 67: text }), request)).toEqual({
      kind: 'ack',
      server: '192.0.2.1',
      settings,
      leaseSeconds: 3600,
      renewSeconds: 1800,
    });
  });

  it('takes classless routes instead of the router, and clears their host bits (RFC 3442)', () => {
    const routes = [32, 192, 0, 2, 2, 0, 0, 0, 0, 0, 192, 0, 2, 2, 25, 198, 51, 100, 132, 192, 0, 2, 2];
    const google = { 1: [255, 255, 255, 255], 26: [5, 180] };
    const split = reply({ ...google, 121: routes.slice(0, 7) }, { tail: [121, 16, ...routes.slice(7), 255] });
    const overloaded = reply({ ...google, 52: [1] });
    overloaded.set([121, routes.length, ...routes, 255], messageAt + 108);
    for (const packet of [reply({ ...google, 121: routes }), split, overloaded])
      expect(readReply(packet, request)).toHaveProperty('settings', {
        address: '192.0.2.50/32',
        mtu: 1460,
        routes: [
          { to: '192.0.2.2/32', via: null },
          { to: '0.0.0.0/0', via: '192.0.2.2' },
          { to: '198.51.100.128/25', via: '192.0.2.2' },
        ],
      });
  });

  it.each([
    ['an infinite lease', { 51: [255, 255, 255, 255] }, { renewSeconds: 86_400 }],
    ['an immediate renewal', { 58: [0, 0, 0, 0] }, { renewSeconds: 5 }],
    ['a tiny MTU', { 26: [0, 68] }, { settings }],
  ])('is bounded for %s', (_, options, expected) => {
    expect(readReply(reply(options), request)).toMatchObject(expected);
  });

  it.each([
    ['another transaction', reply({}, { id: Buffer.alloc(4) })],
    ['another card', changed(messageAt + 33, 9)],
    ['another source port', changed(21, 53)],
    ['a fragment', changed(6, 0x20)],
    ['a wrong cookie', changed(messageAt + 236, 0)],
    ['a truncated packet', reply().subarray(0, -1)],
    ['a truncated option', reply({}, { tail: [12, 9, 0] })],
    ['two message types', reply({}, { tail: [53, 1, nak] })],
    ['an unknown message type', reply({ 53: [9] })],
    ['no server', reply({ 54: null })],
    ['no mask', reply({ 1: null })],
    ['a mask with a gap', reply({ 1: [255, 0, 255, 0] })],
    ['a lease of one second', reply({ 51: [0, 0, 0, 1] })],
    ['a loopback address', reply({}, { address: [127, 0, 0, 2] })],
    ['a multicast gateway', reply({ 3: [224, 0, 0, 1] })],
    ['a prefix of 33 bits', reply({ 121: [33, 1, 2, 3, 4, 5, 192, 0, 2, 1] })],
    ['a truncated route', reply({ 121: [24, 198, 51, 100, 192, 0] })],
  ])('is ignored with %s', (_, packet) => {
    expect(readReply(packet, request)).toBeNull();
  });

  it('is ignored or well-formed, whichever bytes are damaged', () => {
    const valid = reply({ 121: [0, 192, 0, 2, 1], 52: [3], 26: [5, 180] });
    const offsets = fc.oneof(fc.nat(valid.length - 1), fc.integer({ min: messageAt + 240, max: valid.length - 1 }));
    fc.assert(
      fc.property(fc.array(fc.tuple(offsets, fc.nat(255)), { maxLength: 4 }), (damage) => {
        const packet = Buffer.from(valid);
        for (const [offset, value] of damage) packet[offset] = value;
        const read = readReply(packet, request);
        const { address, routes } = read === null || read.kind === 'nak' ? settings : read.settings;
        for (const network of [address, ...routes.map(({ to }) => to)])
          expect(network).toMatch(/^\d+(\.\d+){3}\/([12]?\d|3[012])$/);
      }),
      { numRuns: 2000 },
    );
  });
});

describe('the DHCP client', () => {
  it('sends a valid IP header', () => {
    expect(writeRequest(request).toString('hex', 0, 28)).toBe(
      '4500014800000000401179a600000000ffffffff0044004301340000',
    );
  });

  /** @param onRenewal The server's replies to a renewal. */
  async function follow(count: number, onRenewal: (id: Buffer) => readonly Buffer[]) {
    let nowMs = 0;
    const destinations = new Set<string>();
    const link: Link = {
      mac,
      nowMs: () => nowMs,
      sleep: async (ms) => void (nowMs += ms),
      async *exchange(packet, timeoutMs) {
        destinations.add(packet.subarray(16, 20).join('.'));
        const id = Buffer.from(packet.subarray(messageAt + 4, messageAt + 8));
        if (packet.readUInt32BE(messageAt + 12) !== 0) yield* onRenewal(id);
        else yield* [Buffer.alloc(3), reply({ 53: [packet[messageAt + 242] === 1 ? offer : ack] }, { id })];
        nowMs += timeoutMs;
      },
    };
    const events: (readonly [minute: number, Settings | null])[] = [];
    for await (const leased of leasedSettings(link))
      if (events.push([Math.floor(nowMs / 60_000), leased]) === count) break;
    expect([...destinations]).toEqual(['255.255.255.255']);
    return events;
  }

  it('renews at half the lease, whatever another server says', async () => {
    const events = await follow(3, (id) => [
      reply({ 53: [nak], 54: [192, 0, 2, 9] }, { id }),
      reply({}, { id, address: [192, 0, 2, 51] }),
      reply({}, { id }),
    ]);
    expect(events).toEqual([0, 30, 60].map((minute) => [minute, settings]));
  });

  it.each([
    ['its server refuses it', 30, (id: Buffer) => [reply({ 53: [nak] }, { id })]],
    ['it expires', 60, () => []],
  ])('gives up a lease when %s, and obtains a new one', async (_, minute, onRenewal) => {
    expect(await follow(3, onRenewal)).toEqual([
      [0, settings],
      [minute, null],
      [minute, settings],
    ]);
  });
});
