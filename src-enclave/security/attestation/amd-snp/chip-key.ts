// Reads the product, firmware version and chip ID from AMD's certificate for a chip's key (VCEK) or a cloud provider's key (VLEK). Source:
// AMD, "Versioned Chip Endorsement Key Certificate and KDS Interface Specification", table 8.

import type { Certificate } from '../certificates.ts';
import type { TcbParts } from '../context.ts';
import { derTag, integerOf, readDer } from '../der.ts';

const prefix = '1.3.6.1.4.1.3704.1';

type SnpProduct = 'Milan' | 'Genoa' | 'Turin';

export type Tcb = Required<Omit<TcbParts, 'fmc'>> & { readonly fmc?: number };

export type ChipKey = {
  readonly product: SnpProduct;
  readonly tcb: Tcb;
  /** The chip's hardware ID. Null for a cloud provider's key (VLEK). */
  readonly hwId: Uint8Array | null;
  /** The cloud provider's ID in a VLEK certificate. Null if the certificate has none. */
  readonly cspId: string | null;
};

const products: readonly SnpProduct[] = ['Milan', 'Genoa', 'Turin'];

/** Reads AMD's extensions from a certificate. Throws an ordinary error if a required one is missing or malformed. */
export function readChipKey({ extensions }: Certificate): ChipKey {
  const text = (id: string): string | null => {
    const bytes = extensions.get(`${prefix}.${id}`);
    return bytes === undefined ? null : Buffer.from(readDer(bytes).value).toString('latin1');
  };
  const svn = (id: string): number => integerOf(readDer(extensions.get(`${prefix}.3.${id}`) ?? new Uint8Array()));
  // Product names look like `Milan-B0` or `Genoa`. Siena and Bergamo use Genoa's keys.
  const name = text('2') ?? '';
  const product = products.find((one) => name.startsWith(one));
  if (product === undefined) throw new TypeError('the certificate names an unknown AMD product');
  const shared = { bl: svn('1'), tee: svn('2'), snp: svn('3'), ucode: svn('8') };
  return {
    product,
    tcb: product === 'Turin' ? { fmc: svn('9'), ...shared } : shared,
    hwId: octetsOf(extensions.get(`${prefix}.4`)),
    cspId: text('5'),
  };
}

/** Returns the hardware ID, which is stored either as 64 raw bytes (8 on Turin) or wrapped in a DER octet string. */
function octetsOf(bytes: Uint8Array | undefined): Uint8Array | null {
  if (bytes === undefined) return null;
  return bytes.length === 64 || bytes.length === 8 ? bytes : readDer(bytes, derTag.octetString).value;
}

/** Splits an 8-byte TCB (trusted computing base) version into its components. Their order depends on the processor generation. */
export function tcbOf(bytes: Uint8Array, product: SnpProduct): Tcb {
  const at = (index: number): number => bytes[index] ?? 0;
  return product === 'Turin'
    ? { fmc: at(0), bl: at(1), tee: at(2), snp: at(3), ucode: at(7) }
    : { bl: at(0), tee: at(1), snp: at(6), ucode: at(7) };
}

export function sameTcb(a: Tcb, b: Tcb): boolean {
  return a.fmc === b.fmc && a.bl === b.bl && a.tee === b.tee && a.snp === b.snp && a.ucode === b.ucode;
}

/** Returns true if every component of `has` is at least as new as the given minimum. An absent minimum counts as 0. */
export function reachesTcb(has: Tcb, { fmc = 0, bl = 0, tee = 0, snp = 0, ucode = 0 }: TcbParts): boolean {
  return (has.fmc ?? 0) >= fmc && has.bl >= bl && has.tee >= tee && has.snp >= snp && has.ucode >= ucode;
}
