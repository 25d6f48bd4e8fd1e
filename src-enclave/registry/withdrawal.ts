// Taking people, datasets or the whole hospital out again. From then on no load gives their rows; what models have learned
// stays learned, and the certificate says so. Who it was is kept as keyed hashes and told to nobody.

import { z } from 'zod';
import { canonicalJson } from '../base/digest.ts';
import { Failure, orFail } from '../base/failure.ts';
import { parseJsonBytes } from '../base/json.ts';
import type { AuditChain } from '../ledger/audit-chain.ts';
import { verifierOf } from '../ledger/device-key.ts';
import type { Withdrawn } from '../protocol/datasets/data-view.ts';
import {
  signedCertificateSchema,
  type Certificate,
  type Retraining,
  type SignedCertificate,
} from '../protocol/datasets/records.ts';
import { trialStudy } from '../protocol/results/trial.ts';
import type { Vault } from '../storage/vault.ts';
import type { DatasetRegistry } from './datasets.ts';
import { eraseWithdrawnLabels } from './given-labels.ts';
import { datasetsWithAccount } from './privacy-account.ts';
import type { Records } from './records.ts';
import { withdrawSecrets } from './run-secrets.ts';
import { voidStates } from './run-traces.ts';
import { keepMarks } from './same-people.ts';
import { datasetsOf, effectOf, type WithdrawalRequest } from './withdrawal-effect.ts';

export type { WithdrawalRequest } from './withdrawal-effect.ts';

type WithdrawalLog = Pick<AuditChain, 'append' | 'entries' | 'chain' | 'publicKey' | 'sign'>;

type WithdrawalOptions = {
  readonly vault: Vault;
  readonly datasets: DatasetRegistry;
  readonly records: Records;
  readonly log: WithdrawalLog;
  readonly hospital: string;
  readonly nowMs: () => number;
};

const mostCertified = 100;

/** @throws Failure option-invalid (no key), dataset-missing, disk-full when it cannot be logged; nothing was done then. */
export async function withdraw(request: WithdrawalRequest, options: WithdrawalOptions): Promise<Withdrawn> {
  const { vault, datasets, records, hospital } = options;
  const isOfPeople = 'keys' in request;
  const { people, rows, runsStopped, runsBarred, notUndone, listed, touched, statesOut, ...found } = await effectOf(
    request,
    options,
  );
  const { unmatched, withoutKeys } = found;
  const first = unmatched.slice(0, mostCertified).map(({ place, near }) => ({ place, nearKeys: near.length }));
  const id = nextCertificate(vault);
  const atMs = options.nowMs();
  const dataset = request.scope === 'hospital' ? null : request.dataset;
  if (!isOfPeople) {
    const accounted = await datasetsWithAccount(options.log);
    for (const name of datasetsOf(request, datasets)) if (accounted.includes(name)) await keepMarks(name, options);
  }
  const signed = await certify(options, 'records.withdrawn', {
    schema: 1,
    id,
    ...(unmatched.length === 0 ? {} : { unmatched: { keys: unmatched.length, first } }),
    ...(withoutKeys.length === 0 ? {} : { notSearched: withoutKeys }),
    hospital,
    scope: request.scope,
    dataset,
    people,
    rows,
    atMs,
    fromNowOn: {
      leftOutOfLoads: true,
      contentErased: !isOfPeople,
      runsStopped: [],
      ...(runsStopped.length > 0 && { runsStopping: [...runsStopped] }),
      ...(statesOut.length > 0 && { hiddenStates: statesOut.map((run) => ({ run, isDeleted: false })) }),
    },
    notUndone: [...notUndone],
    retrained: [],
  });
  // Before anybody can read the certificate: it is confirmed by these being gone.
  for (const use of touched) await voidStates(use);
  vault.database.transaction(() => {
    if (isOfPeople) {
      const sql = 'insert into opt_out values (?, ?, ?, ?) on conflict do nothing';
      for (const { dataset: name, hashes } of listed)
        for (const person of hashes) vault.database.run(sql, [name ?? '', person, atMs, id]);
      eraseWithdrawnLabels(vault);
    } else
      for (const name of datasetsOf(request, datasets)) {
        for (const consent of records.consentsOf(name)) records.withdrawConsent(consent.id, atMs);
        datasets.remove(name);
      }
    for (const run of runsBarred) datasets.stopRun(run, id);
    keepCertificate(vault, signed);
  });
  for (const use of touched) await withdrawSecrets(use, datasets);
  if (!isOfPeople) await datasets.eraseRemoved();
  return { ...found, signed };
}

/** A run was trained again without the rows: the same certificate, signed anew. @throws Failure record-missing. */
export async function certifyRetraining(
  { certificate: id, run }: Retraining,
  by: string,
  options: Pick<WithdrawalOptions, 'vault' | 'log' | 'nowMs'>,
): Promise<SignedCertificate> {
  const { certificate } = certificateOf(options.vault, id);
  const retrained = [...certificate.retrained, { run, by, atMs: options.nowMs() }];
  return await signAnew({ ...certificate, retrained }, options);
}

/** In the place of the one with its number. @throws Failure disk-full when it cannot be logged. */
export async function signAnew(
  { audit: _audit, ...body }: Certificate,
  options: Pick<WithdrawalOptions, 'vault' | 'log'>,
): Promise<SignedCertificate> {
  const signed = await certify(options, 'certificate.issued', body);
  keepCertificate(options.vault, signed);
  return signed;
}

export type Retrainable = { readonly run: string; readonly kind: 'simulate' | 'train'; readonly folder: string };

/**
 * Runs that had used withdrawn rows and that this computer can train again: not parts of studies, and none twice. They are in the
 * order in which they started, so a parent comes before the runs that started from it.
 * @param run Only this one; null: all. @throws Failure record-missing, run-missing where there is none.
 */
export function runsToRetrain(
  { certificate: id, run: asked }: { readonly certificate: string; readonly run: string | null },
  { vault, datasets }: Pick<WithdrawalOptions, 'vault' | 'datasets'>,
): readonly Retrainable[] {
  const { retrained, notUndone } = certificateOf(vault, id).certificate;
  const left = [...new Set(notUndone.map(({ run }) => run))].filter(
    (run) => (asked === null || run === asked) && retrained.every((done) => done.run !== run),
  );
  const uses = datasets.names().flatMap((name) => datasets.usesOf(name));
  const startOf = (run: string): number => uses.find((use) => use.run === run)?.startedAtMs ?? 0;
  const found = left
    .toSorted((one, other) => startOf(one) - startOf(other))
    .flatMap((run) => {
      const { kind, folder, study } = datasets.placeOf(run) ?? { kind: 'join', folder: null, study: null };
      return kind === 'join' || folder === null || study === trialStudy ? [] : [{ run, kind, folder }];
    });
  if (found.length === 0)
    throw new Failure(
      'run-missing',
      `${id} names no such run that this computer can train again. A study between hospitals is trained again by its office.`,
    );
  return found;
}

export function listCertificates(vault: Pick<Vault, 'database'>): readonly SignedCertificate[] {
  return vault.database
    .all('select body from certificate order by id', [], z.object({ body: z.string() }))
    .map(({ body }) => signedCertificateSchema.parse(JSON.parse(body)));
}

/** @throws Failure record-missing. */
export function certificateOf(vault: Pick<Vault, 'database'>, id: string): SignedCertificate {
  const found = listCertificates(vault).find(({ certificate }) => certificate.id === id);
  if (found === undefined) throw new Failure('record-missing', `There is no certificate ${id} on this computer.`);
  return found;
}

/** As a file: in the order of its schema, which begins with what was not found. */
export const certificateText = (signed: SignedCertificate): string =>
  `${JSON.stringify(signedCertificateSchema.parse(signed), null, 2)}\n`;

type CertificateVerdict = {
  readonly isGenuine: boolean;
  readonly certificate: Certificate;
  readonly key: string;
};

/**
 * @param key 64 hexadecimal digits: the key of the hospital that is known from elsewhere; null: the file's own, which then
 * only says that nothing was changed.
 * @throws Failure record-invalid for a file that is no certificate.
 */
export function verifyCertificate(bytes: Uint8Array, key: string | null): CertificateVerdict {
  const signed = orFail('record-invalid', 'This file is no certificate of a withdrawal.', () =>
    signedCertificateSchema.parse(parseJsonBytes(bytes)),
  );
  const { certificate, signature } = signed;
  let isGenuine = false;
  try {
    isGenuine =
      (key === null || key === signature.key) && verifierOf(signature.key)(statementOf(certificate), signature.value);
  } catch {
    // A key that is none signs nothing.
  }
  return { isGenuine, certificate, key: signature.key };
}

async function certify(
  options: Pick<WithdrawalOptions, 'log'>,
  action: 'records.withdrawn' | 'certificate.issued',
  body: Omit<Certificate, 'audit'>,
): Promise<SignedCertificate> {
  const { log } = options;
  const ids = { certificate: body.id };
  const counts = {
    rows: body.rows,
    ...(body.people === null ? {} : { people: body.people }),
    ...(body.unmatched === undefined ? {} : { unmatched: body.unmatched.keys }),
  };
  const object = body.dataset === null ? {} : { object: { kind: 'dataset', id: body.dataset } };
  // What cannot be logged is not done.
  await log.append({
    action,
    role: 'steward',
    outcome: 'done',
    ...object,
    ids,
    counts,
  });
  const issued = await log.append({ action: 'certificate.issued', role: 'system', outcome: 'done', ...object, ids });
  const certificate: Certificate = { ...body, audit: { chain: log.chain, index: issued.index, hash: issued.hash } };
  return { certificate, signature: { key: log.publicKey, value: log.sign(statementOf(certificate)) } };
}

function nextCertificate(vault: Vault): string {
  return `WC-${String(listCertificates(vault).length + 1).padStart(4, '0')}`;
}

function keepCertificate(vault: Vault, signed: SignedCertificate): void {
  vault.database.run('insert into certificate values (?, ?) on conflict do update set body = excluded.body', [
    signed.certificate.id,
    canonicalJson(signedCertificateSchema.parse(signed)),
  ]);
}

/** What is signed: nothing else that the device key signs has this form. */
function statementOf(certificate: Certificate): object {
  return { statement: 'cloister certificate of withdrawal', certificate };
}
