// Secure aggregation number for number as Flower's SecAgg+ has it: each building block, then whole rounds with and without a drop-out.
// Shares and integers are the product's own; keys, framing and masks are Flower's, for this test: its masks are too weak to hide anything.

import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { createPemPair, seal, sharedKeyOf, unseal } from '../support/flower-secagg/keys.ts';
import { frameShares, readShares } from '../support/flower-secagg/framing.ts';
import { flowerMask, foldedSeed, maskedPart, withMask } from '../support/flower-secagg/sum.ts';
import { dequantise, quantise } from '../../src-enclave/security/secagg/quantise.ts';
import { combineShares, shareSecret } from '../../src-enclave/security/secagg/shamir.ts';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { goldenJson, goldenNames } from '../support/golden.ts';

const hex = z.string().transform((text) => new Uint8Array(Buffer.from(text, 'hex')));
const numbers = z.array(z.number());
const dtype = z.enum(['float32', 'float64']);

const casesOf = <T extends z.ZodType>(name: string, schema: T): z.output<T>[] =>
  z.object({ cases: z.array(schema).min(1) }).parse(goldenJson('secagg', name)).cases;
const inOrder = (draws: readonly Uint8Array[]): (() => Uint8Array) => {
  const left = [...draws];
  return () => expectDefined(left.shift(), 'draw');
};
const uniform = (draws: readonly number[]): (() => number) => {
  const left = [...draws];
  return () => expectDefined(left.shift(), 'draw');
};
const typed = (kind: z.infer<typeof dtype>, values: readonly number[]): Float32Array | Float64Array =>
  kind === 'float32' ? Float32Array.from(values) : Float64Array.from(values);
/** A scalar, or numbers in lists in lists. */
const flat = (values: unknown): number[] => [values].flat(Infinity).map(Number);

it('derives shared keys and encrypts as Flower does', () => {
  const pem = {
    private_a_pem: z.string(),
    public_a_pem: z.string(),
    private_b_pem: z.string(),
    public_b_pem: z.string(),
  };
  const fernet = z.object({ plaintext_hex: hex, time: z.number(), iv_hex: hex, token: z.string() });
  for (const found of casesOf('key_agreement.json', z.object({ ...pem, shared_key_base64url: z.string(), fernet }))) {
    const key = sharedKeyOf(found.private_a_pem, found.public_b_pem);
    expect(key).toBe(found.shared_key_base64url);
    expect(sharedKeyOf(found.private_b_pem, found.public_a_pem)).toBe(key);
    const { plaintext_hex: plain, time: seconds, iv_hex: iv, token } = found.fernet;
    expect(seal(key, plain, { seconds, iv })).toBe(token);
    expect(unseal(key, token)).toEqual(plain);
  }
  const [one, other] = [createPemPair(), createPemPair()];
  const key = sharedKeyOf(one.privatePem, other.publicPem);
  expect(unseal(sharedKeyOf(other.privatePem, one.publicPem), seal(key, Uint8Array.of(1, 2)))).toEqual(
    Uint8Array.of(1, 2),
  );
});

it('splits secrets into shares and reconstructs them', () => {
  const schema = z.object({
    secret_hex: hex,
    threshold: z.number(),
    num: z.number(),
    random_draws_hex: z.array(hex),
    shares_hex: z.array(hex),
    combine_from: numbers,
  });
  for (const found of casesOf('shamir.json', schema)) {
    const shares = shareSecret(found.secret_hex, {
      threshold: found.threshold,
      shares: found.num,
      draw: inOrder(found.random_draws_hex),
    });
    expect(shares).toEqual(found.shares_hex);
    expect(combineShares(found.combine_from.map((index) => expectDefined(shares[index], 'share')))).toEqual(
      found.secret_hex,
    );
  }
});

it('draws the masks that NumPy draws', () => {
  const schema = z.object({
    seed_hex: hex,
    num_range: z.number(),
    dims: z.array(numbers),
    seed32: z.number(),
    outputs: z.array(z.unknown()),
  });
  for (const found of casesOf('prg.json', schema)) {
    expect(foldedSeed(found.seed_hex)).toBe(found.seed32);
    const lengths = found.dims.map((shape) => shape.reduce((count, size) => count * size, 1));
    expect(flowerMask(found.seed_hex, found.num_range, lengths).map((mask) => [...mask])).toEqual(
      found.outputs.map(flat),
    );
  }
});

it('quantises to integers and back', () => {
  const schema = z.object({
    dtype,
    clipping_range: z.number(),
    target_range: z.number(),
    input: z.unknown().transform(flat),
    uniform: z.unknown().transform(flat),
    quantized: z.unknown().transform(flat),
    dequantized: z.unknown().transform(flat),
  });
  for (const found of casesOf('quantization.json', schema)) {
    const grid = { range: found.clipping_range, levels: found.target_range };
    const integers = quantise(typed(found.dtype, found.input), grid, uniform(found.uniform));
    expect([...integers]).toEqual(found.quantized);
    expect([...dequantise(integers, grid)]).toEqual(found.dequantized);
  }
});

it('frames shares', () => {
  const id = z.string().transform(BigInt);
  const schema = z.object({ src: id, dst: id, b_share_hex: hex, sk_share_hex: hex, bytes_hex: hex });
  for (const found of casesOf('framing.json', schema)) {
    const shares = { from: found.src, to: found.dst, ofSeed: found.b_share_hex, ofKey: found.sk_share_hex };
    expect(frameShares(shares)).toEqual(found.bytes_hex);
    expect(readShares(found.bytes_hex)).toEqual(shares);
  }
});

const clientSchema = z.object({
  sk1_pem: z.string(),
  pk1_pem: z.string(),
  rd_seed_hex: hex,
  num_examples: z.number(),
  params: z.array(z.unknown().transform(flat)).optional(),
  share_draws_hex: z.array(hex),
  rd_seed_share_kept_hex: hex,
  sk1_share_kept_hex: hex,
  quantize_uniform: z.array(z.unknown().transform(flat)).optional(),
  masked: z.array(z.unknown().transform(flat)).optional(),
});
const roundSchema = z.object({
  node_ids: z.array(z.string()),
  dropped: z.array(z.string()),
  threshold: z.number(),
  clipping_range: z.number(),
  target_range: z.number(),
  mod_range: z.number(),
  max_weight: z.number(),
  params_dtype: dtype,
  clients: z.record(z.string(), clientSchema),
  masked_sum_mod: z.array(z.unknown().transform(flat)),
  total_factor: z.number(),
  unmasked: z.array(z.unknown().transform(flat)),
  result: z.array(z.unknown().transform(flat)),
});
const rounds = goldenNames('secagg').filter((name) => name.startsWith('round_'));

it('there are rounds to check', () => {
  expect(rounds.length).toBeGreaterThan(1);
});

describe.each(rounds)('%s', (name) => {
  const round = roundSchema.parse(goldenJson('secagg', name));
  const { node_ids: ids, dropped, threshold, mod_range: modulus } = round;
  const client = (id: string) => expectDefined(round.clients[id], id);
  const alive = ids.filter((id) => !dropped.includes(id));
  const grid = { range: round.clipping_range, levels: round.target_range };
  const shared = (id: string, other: string) => sharedKeyOf(client(id).sk1_pem, client(other).pk1_pem);
  /** By owner: the shares of its seed and of its key, one for each node in turn. */
  const shares = new Map(
    ids.map((id) => {
      const { rd_seed_hex: seed, sk1_pem: key, share_draws_hex: draws } = client(id);
      const sharing = { threshold, shares: ids.length, draw: inOrder(draws) };
      return [id, { ofSeed: shareSecret(seed, sharing), ofKey: shareSecret(Buffer.from(key), sharing) }];
    }),
  );
  const sharesOf = (id: string) => expectDefined(shares.get(id), id);

  it('creates the reference shares of the seed and the key', () => {
    for (const [index, id] of ids.entries()) {
      expect(sharesOf(id).ofSeed[index]).toEqual(client(id).rd_seed_share_kept_hex);
      expect(sharesOf(id).ofKey[index]).toEqual(client(id).sk1_share_kept_hex);
    }
  });

  it('masks, adds up and unmasks', () => {
    const masked = alive.map((id) => {
      const { params = [], num_examples: examples, rd_seed_hex: ownSeed, quantize_uniform: draws = [] } = client(id);
      const neighbours = ids
        .filter((other) => other !== id)
        .map((other) => ({ id: BigInt(other), sharedKey: shared(id, other) }));
      const part = maskedPart(
        { examples, arrays: params.map((values) => typed(round.params_dtype, values)) },
        { id: BigInt(id), ownSeed, neighbours },
        { ...grid, modulus, mostExamples: round.max_weight },
        uniform(draws.flat()),
      );
      expect(part.map((values) => [...values])).toEqual(client(id).masked);
      return part;
    });
    const lengths = expectDefined(masked[0], 'part').map(({ length }) => length);
    let sum = masked.reduce((left, right) => withMask(left, right, true, modulus));
    expect(sum.map((values) => [...values])).toEqual(round.masked_sum_mod);
    const holders = ids.flatMap((id, index) => (alive.includes(id) ? [index] : [])).slice(-threshold);
    const recovered = (list: readonly Uint8Array[]) =>
      combineShares(holders.map((index) => expectDefined(list[index], 'share')));
    for (const id of alive)
      sum = withMask(sum, flowerMask(recovered(sharesOf(id).ofSeed), modulus, lengths), false, modulus);
    for (const id of dropped) {
      const key = Buffer.from(recovered(sharesOf(id).ofKey)).toString();
      for (const other of alive) {
        const mask = flowerMask(Buffer.from(sharedKeyOf(key, client(other).pk1_pem)), modulus, lengths);
        sum = withMask(sum, mask, BigInt(id) > BigInt(other), modulus);
      }
    }
    const [weight, ...values] = sum;
    expect([...expectDefined(weight, 'weight')]).toEqual([round.total_factor]);
    expect(values.map((array) => [...array])).toEqual(round.unmasked);
    const means = values.map((array) =>
      [...dequantise(array, grid, alive.length)].map((value) => value / (round.total_factor / round.target_range)),
    );
    for (const [index, mean] of means.entries())
      for (const [place, value] of mean.entries())
        expect(value).toBeCloseTo(expectDefined(round.result[index]?.[place], 'value'), 11);
  });
});
