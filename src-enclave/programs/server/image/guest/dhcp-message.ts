// Writes and reads DHCP messages (RFC 2131 and 2132) with their IPv4 and UDP headers. Anyone on the network can answer, so a reply yields
// only numbers: an address, routes, an MTU and times. Names, DNS and time servers, boot files and vendor options are never interpreted.

/** `to` is a network such as 10.0.0.0/8. `via` is its gateway, or null if the network is on the link itself. */
export type Route = { readonly to: string; readonly via: string | null };
/** `address` includes the prefix length, as in 10.0.2.15/24. */
export type Settings = { readonly address: string; readonly routes: readonly Route[]; readonly mtu: number | null };

export type Request = {
  readonly kind: 'discover' | 'request';
  readonly id: Buffer;
  readonly mac: Buffer;
  /** The offer that a request accepts. */
  readonly offer?: Lease;
  /** The lease that a request extends. */
  readonly lease?: Lease;
};
export type Lease = {
  readonly server: string;
  readonly settings: Settings;
  readonly leaseSeconds: number;
  readonly renewSeconds: number;
};
export type Reply = ({ readonly kind: 'offer' | 'ack' } & Lease) | { readonly kind: 'nak'; readonly server: string };

export const clientPort = 68;
const serverPort = 67;
const udp = 17;
const cookie = Buffer.of(99, 130, 83, 99);
/** The offsets of a message's fields. */
const at = { id: 4, ownAddress: 12, givenAddress: 16, mac: 28, name: 44, file: 108, cookie: 236, options: 240 };
const option = {
  mask: 1,
  router: 3,
  mtu: 26,
  requestedAddress: 50,
  leaseTime: 51,
  overload: 52,
  type: 53,
  server: 54,
  parameters: 55,
  renewalTime: 58,
  client: 61,
  routes: 121,
  end: 255,
};
const replyKinds: Readonly<Record<number, Reply['kind']>> = { 2: 'offer', 5: 'ack', 6: 'nak' };
/** These limits stop a server from keeping the client busy, and keep the renewal within the range of a timer. */
const [minLeaseSeconds, minRenewSeconds, maxRenewSeconds] = [10, 5, 86_400];
const [minMtu, maxMtu] = [576, 9216];

/** Returns the four bytes of an address, ignoring its prefix length. */
export const bytesOf = (address: string): Buffer => Buffer.from(address.split(/[./]/, 4).map(Number));

export function maskOf(bits: number): Buffer {
  const mask = Buffer.alloc(4);
  mask.writeUInt32BE(2 ** 32 - 2 ** (32 - bits));
  return mask;
}

/** Returns a broadcast IPv4 packet. Its UDP checksum is omitted, as RFC 768 allows. */
export function writeRequest({ kind, id, mac, offer, lease }: Request): Buffer {
  const field = (code: number, value: Iterable<number>): readonly number[] => [code, [...value].length, ...value];
  const ownAddress = bytesOf(lease?.settings.address ?? '0.0.0.0');
  // Relays may drop a message that is shorter than BOOTP's 300 bytes (RFC 1542, section 2.1).
  const packet = Buffer.alloc(28 + 300);
  const message = packet.subarray(28);
  message.set([1, 1, mac.length]);
  message.set(id, at.id);
  message.set(ownAddress, at.ownAddress);
  message.set(mac, at.mac);
  message.set(cookie, at.cookie);
  const options = [
    field(option.type, [kind === 'discover' ? 1 : 3]),
    field(option.client, [1, ...mac]),
    field(option.parameters, [option.mask, option.routes, option.router, option.mtu, option.renewalTime]),
    offer === undefined ? [] : field(option.requestedAddress, bytesOf(offer.settings.address)),
    offer === undefined ? [] : field(option.server, bytesOf(offer.server)),
  ];
  message.set([...options.flat(), option.end], at.options);

  packet.set([0x45, 0, 0, 0, 0, 0, 0, 0, 64, udp, 0, 0, ...ownAddress, 255, 255, 255, 255]);
  packet.writeUInt16BE(packet.length, 2);
  let sum = 0;
  for (let offset = 0; offset < 20; offset += 2) sum += packet.readUInt16BE(offset);
  packet.writeUInt16BE(0xffff - (sum % 0xffff), 10);
  for (const [index, value] of [clientPort, serverPort, packet.length - 20].entries())
    packet.writeUInt16BE(value, 20 + 2 * index);
  return packet;
}

function check(isValid: boolean): asserts isValid {
  if (!isValid) throw new RangeError('the DHCP reply is not valid');
}

function slice(bytes: Buffer, start: number, length: number): Buffer {
  check(length >= 0 && start + length <= bytes.length);
  return bytes.subarray(start, start + length);
}

/** Reads the address of a single host, which excludes 0.0.0.0/8, loopback, multicast and broadcast. */
function hostOf(bytes: Buffer | undefined): string {
  check(bytes?.length === 4);
  const first = bytes.readUInt8(0);
  check(first !== 0 && first !== 127 && first < 224);
  return bytes.join('.');
}

const gatewayOf = (bytes: Buffer): string | null => (bytes.readUInt32BE(0) === 0 ? null : hostOf(bytes));

/** Returns the payload of an unfragmented UDP packet from a DHCP server's port. */
function payloadOf(packet: Buffer): Buffer {
  const headerBytes = 4 * (packet.readUInt8(0) & 15);
  check(packet.readUInt8(0) >> 4 === 4 && headerBytes >= 20 && packet.readUInt8(9) === udp);
  check((packet.readUInt16BE(6) & 0x3fff) === 0);
  const datagram = slice(packet, headerBytes, packet.readUInt16BE(2) - headerBytes);
  check(datagram.readUInt16BE(0) === serverPort && datagram.readUInt16BE(2) === clientPort);
  return slice(datagram, 8, datagram.readUInt16BE(4) - 8);
}

/** Repeated options are concatenated, and options may continue in the file and name fields (RFC 3396). */
function optionsOf(message: Buffer): ReadonlyMap<number, Buffer> {
  const options = new Map<number, Buffer>();
  const read = (area: Buffer): void => {
    for (let offset = 0; offset < area.length;) {
      const code = area.readUInt8(offset++);
      if (code === option.end) return;
      if (code === 0) continue;
      const value = slice(area, offset + 1, area.readUInt8(offset));
      options.set(code, Buffer.concat([options.get(code) ?? Buffer.alloc(0), value]));
      offset += 1 + value.length;
    }
  };
  read(message.subarray(at.options));
  const overload = options.get(option.overload)?.readUInt8(0) ?? 0;
  if (overload & 1) read(message.subarray(at.file, at.cookie));
  if (overload & 2) read(message.subarray(at.name, at.file));
  return options;
}

/** Classless routes replace the router option (RFC 3442). Google uses them to reach the gateway from a /32 address. */
function routesOf(options: ReadonlyMap<number, Buffer>): readonly Route[] {
  const [classless, routers] = [options.get(option.routes), options.get(option.router)];
  if (classless === undefined) {
    if (routers === undefined) return [];
    check(routers.length % 4 === 0);
    const via = gatewayOf(slice(routers, 0, 4));
    return via === null ? [] : [{ to: '0.0.0.0/0', via }];
  }
  const routes: Route[] = [];
  for (let offset = 0; offset < classless.length;) {
    const bits = classless.readUInt8(offset);
    check(bits <= 32);
    const prefix = slice(classless, offset + 1, Math.ceil(bits / 8));
    const network = maskOf(bits).map((byte, index) => byte & (prefix[index] ?? 0));
    routes.push({
      to: `${network.join('.')}/${bits}`,
      via: gatewayOf(slice(classless, offset + 1 + prefix.length, 4)),
    });
    offset += 5 + prefix.length;
  }
  return routes;
}

function parseReply(packet: Buffer, { id, mac }: Request): Reply {
  const message = payloadOf(packet);
  const has = (offset: number, expected: Buffer): boolean => slice(message, offset, expected.length).equals(expected);
  check(has(0, Buffer.of(2, 1, mac.length)) && has(at.id, id) && has(at.mac, mac) && has(at.cookie, cookie));
  const options = optionsOf(message);
  const numberOf = (code: number, length: number): number | undefined => {
    const value = options.get(code);
    check(value === undefined || value.length === length);
    return value?.readUIntBE(0, length);
  };
  const [kind, server] = [replyKinds[numberOf(option.type, 1) ?? 0], hostOf(options.get(option.server))];
  check(kind !== undefined);
  if (kind === 'nak') return { kind, server };

  const mask = numberOf(option.mask, 4) ?? 0;
  const bits = Math.clz32(~mask);
  check(bits > 0 && maskOf(bits).readUInt32BE(0) === mask);
  const leaseSeconds = numberOf(option.leaseTime, 4) ?? 0;
  check(leaseSeconds >= minLeaseSeconds);
  const renewSeconds = Math.min(numberOf(option.renewalTime, 4) ?? Infinity, leaseSeconds / 2, maxRenewSeconds);
  const mtu = numberOf(option.mtu, 2) ?? 0;
  const settings = {
    address: `${hostOf(slice(message, at.givenAddress, 4))}/${bits}`,
    routes: routesOf(options),
    mtu: mtu >= minMtu && mtu <= maxMtu ? mtu : null,
  };
  return { kind, server, settings, leaseSeconds, renewSeconds: Math.max(renewSeconds, minRenewSeconds) };
}

/** Returns the reply in an IPv4 packet, or null if the packet is malformed or does not answer this request. */
export function readReply(packet: Buffer, request: Request): Reply | null {
  try {
    return parseReply(packet, request);
  } catch (error) {
    // Buffer's methods also throw a RangeError when they read past the end.
    if (error instanceof RangeError) return null;
    throw error;
  }
}
