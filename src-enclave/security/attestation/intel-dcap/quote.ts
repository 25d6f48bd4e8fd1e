// Parses Intel DCAP quotes: version 3 (SGX), version 4 (SGX and TDX) and version 5 (TDX). Multi-byte numbers are little-endian. Source:
// Intel, "TDX DCAP: Quote Generation Library and Quote Verification Library", appendix A.

import { Bytes, toHex } from '../bytes.ts';

const maxQuoteBytes = 1 << 20;
const intelQeVendor = '939a7233f79c4ca9940a0db3957f0607';
const headerBytes = 48;
const ecdsaP256 = 2;
const qeReportCertification = 6;
const pckChain = 5;

/** The report of an SGX enclave, 384 bytes. */
export type SgxReport = {
  readonly bytes: Uint8Array;
  readonly miscSelect: Uint8Array;
  readonly attributes: Uint8Array;
  readonly mrEnclave: Uint8Array;
  readonly mrSigner: Uint8Array;
  readonly isvProdId: number;
  readonly isvSvn: number;
  readonly reportData: Uint8Array;
};

/** The report of a TDX guest, 584 bytes (1.0), 648 (1.5) or 885 (1.5, extended). */
export type TdReport = {
  readonly bytes: Uint8Array;
  readonly teeTcbSvn: Uint8Array;
  readonly mrSignerSeam: Uint8Array;
  readonly seamAttributes: Uint8Array;
  readonly tdAttributes: Uint8Array;
  readonly mrTd: Uint8Array;
  readonly rtmrs: readonly Uint8Array[];
  readonly reportData: Uint8Array;
  /** The fields that TDX 1.5 added. Null for a TDX 1.0 report. */
  readonly later: {
    /**
     * The current firmware version. The outer `teeTcbSvn` is the version at the guest's launch; a host can update the firmware while the
     * guest runs.
     */
    readonly teeTcbSvn: Uint8Array;
    /** The hash of the service TDs bound to this guest, which may migrate it to another machine. All zeros if there are none. */
    readonly mrServiceTd: Uint8Array;
    /** The hashes of the service TD at the guest's launch and now. Only an extended report has them. */
    readonly furtherServiceTds: readonly Uint8Array[];
  } | null;
};

export type QuoteBody =
  | { readonly tee: 'sgx'; readonly report: SgxReport }
  | { readonly tee: 'tdx'; readonly report: TdReport };

export type Quote = {
  readonly version: number;
  readonly body: QuoteBody;
  /** The header and body, which the attestation key signs. */
  readonly signed: Uint8Array;
  /** The ECDSA signature as r ‖ s. */
  readonly signature: Uint8Array;
  /** The public key as x ‖ y on P-256. */
  readonly attestationKey: Uint8Array;
  readonly qeReport: SgxReport;
  readonly qeReportSignature: Uint8Array;
  readonly qeAuthData: Uint8Array;
  /** The PCK certificate chain as PEM. Null if the quote does not contain it. */
  readonly certificates: Uint8Array | null;
};

function readSgxReport(bytes: Uint8Array): SgxReport {
  const at = (start: number, end: number): Uint8Array => bytes.subarray(start, end);
  if (bytes.length !== 384) throw new RangeError('an SGX report must have 384 bytes');
  const tail = new Bytes(at(256, 260));
  return {
    bytes,
    miscSelect: at(16, 20),
    attributes: at(48, 64),
    mrEnclave: at(64, 96),
    mrSigner: at(128, 160),
    isvProdId: tail.u16(),
    isvSvn: tail.u16(),
    reportData: at(320, 384),
  };
}

function readTdReport(bytes: Uint8Array): TdReport {
  const at = (start: number, end: number): Uint8Array => bytes.subarray(start, end);
  return {
    bytes,
    teeTcbSvn: at(0, 16),
    mrSignerSeam: at(64, 112),
    seamAttributes: at(112, 120),
    tdAttributes: at(120, 128),
    mrTd: at(136, 184),
    rtmrs: [at(328, 376), at(376, 424), at(424, 472), at(472, 520)],
    reportData: at(520, 584),
    later:
      bytes.length < 648
        ? null
        : {
            teeTcbSvn: at(584, 600),
            mrServiceTd: at(600, 648),
            furtherServiceTds: bytes.length < 885 ? [] : [at(729, 777), at(829, 877)],
          },
  };
}

/** The size of each body type: TDX 1.0, TDX 1.5, and `sgx_report2_body_v1_5_ex_t` (Intel DCAP 1.25, sgx_quote_5.h). */
const tdReportBytes = new Map([
  [2, 584],
  [3, 648],
  [4, 885],
]);

type Tee = 'sgx' | 'tdx';

function readBody(reader: Bytes, version: number, teeType: number): QuoteBody {
  const tee: Tee | undefined = teeType === 0 ? 'sgx' : teeType === 0x81 ? 'tdx' : undefined;
  if (tee === undefined || (version === 3 && tee !== 'sgx'))
    throw new TypeError('the quote has an unsupported TEE type');
  if (version < 5)
    return tee === 'sgx'
      ? { tee, report: readSgxReport(reader.take(384)) }
      : { tee, report: readTdReport(reader.take(584)) };
  const bodyType = reader.u16();
  const bodyBytes = reader.u32();
  if (tee !== 'tdx' || tdReportBytes.get(bodyType) !== bodyBytes)
    throw new TypeError('the quote’s body is not a TDX report');
  return { tee, report: readTdReport(reader.take(bodyBytes)) };
}

/** Parses a quote, ignoring bytes after its declared length. Throws an ordinary error if the bytes are not a supported quote. */
export function readQuote(bytes: Uint8Array): Quote {
  if (bytes.length > maxQuoteBytes) throw new RangeError('the quote is too large');
  const reader = new Bytes(bytes);
  const version = reader.u16();
  const keyType = reader.u16();
  const teeType = reader.u32();
  reader.take(4);
  const vendor = toHex(reader.take(16));
  reader.take(20);
  if (![3, 4, 5].includes(version) || keyType !== ecdsaP256 || vendor !== intelQeVendor)
    throw new TypeError('the quote has an unsupported version, key type or vendor');
  // Version 3 has reserved bytes in place of the TEE type.
  const body = readBody(reader, version, version === 3 ? 0 : teeType);
  const signedBytes = bytes.length - reader.left;
  const data = new Bytes(reader.take(reader.u32()));
  const signature = data.take(64);
  const attestationKey = data.take(64);
  const certified = version === 3 ? data : insideOf(data, qeReportCertification);
  const qeReport = readSgxReport(certified.take(384));
  const qeReportSignature = certified.take(64);
  const qeAuthData = certified.take(certified.u16());
  const certificateType = certified.u16();
  const certificateData = certified.take(certified.u32());
  return {
    version,
    body,
    signed: bytes.subarray(0, Math.max(headerBytes, signedBytes)),
    signature,
    attestationKey,
    qeReport,
    qeReportSignature,
    qeAuthData,
    certificates: certificateType === pckChain ? certificateData : null,
  };
}

function insideOf(data: Bytes, type: number): Bytes {
  if (data.u16() !== type) throw new TypeError('the quote has an unsupported type of certification data');
  return new Bytes(data.take(data.u32()));
}
