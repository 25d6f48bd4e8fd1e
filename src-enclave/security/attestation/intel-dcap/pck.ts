// Reads Intel's SGX extension from the certificate of a platform's provisioning certification key (PCK). Source: Intel, "SGX PCK
// Certificate and CRL Profile", 1.3.5.

import type { Certificate } from '../certificates.ts';
import { derChildren, derTag, expectTag, integerOf, oidOf, readDer, type Der } from '../der.ts';
import { toHex } from '../bytes.ts';

const sgxExtension = '1.2.840.113741.1.13.1';

export type PckFacts = {
  /** The family, model, stepping, platform and custom SKU, in lower-case hexadecimal. */
  readonly fmspc: string;
  readonly pceId: string;
  /** The platform ID in hexadecimal. Anyone who has seen it before can recognise the machine by it. */
  readonly ppid: string;
  /** The security version numbers of the 16 TCB components. */
  readonly components: readonly number[];
  readonly pceSvn: number;
};

/** Reads the SGX extension. Throws an ordinary error if it is missing or malformed. */
export function readPck({ extensions }: Certificate): PckFacts {
  const bytes = extensions.get(sgxExtension);
  if (bytes === undefined) throw new TypeError('the certificate has no SGX extension, so it is not a PCK certificate');
  const fields = byId(derChildren(readDer(bytes, derTag.sequence)));
  const field = (number: string): Der => {
    const der = fields.get(`${sgxExtension}.${number}`);
    if (der === undefined) throw new TypeError('a field of the SGX extension is missing');
    return der;
  };
  const octets = (number: string): string => toHex(expectTag(field(number), derTag.octetString).value);
  const tcb = byId(derChildren(expectTag(field('2'), derTag.sequence)));
  const svn = (number: number): number => integerOf(tcb.get(`${sgxExtension}.2.${number}`));
  return {
    ppid: octets('1'),
    components: Array.from({ length: 16 }, (_, index) => svn(index + 1)),
    pceSvn: svn(17),
    pceId: octets('3'),
    fmspc: octets('4'),
  };
}

function byId(fields: readonly Der[]): ReadonlyMap<string, Der> {
  return new Map(
    fields.map((field) => {
      const [id, value] = derChildren(expectTag(field, derTag.sequence));
      if (value === undefined) throw new TypeError('a field of the SGX extension has no value');
      return [oidOf(id), value];
    }),
  );
}
