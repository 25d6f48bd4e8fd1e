// Finds one patient's decisions, letters and models for a steward. The audit log records that somebody was looked up, but not who.

import { failureFor } from '../../../common/i18n/failure-messages.ts';
import type { PatientLookup, RecordedDecision } from '../../../common/schemas/datasets/patient-consent.ts';
import { shortHash } from '../../../security/storage/person-key.ts';
import { effectOnRuns, runsThatRead } from '../affected-runs.ts';
import { PeopleSearch } from '../find-people.ts';
import { historyUnknownSince } from '../history/stored-history.ts';
import type { Stores } from '../stores.ts';
import { SpellingHashes } from '../key-spellings.ts';
import type { RowMark } from '../row-marks.ts';
import { knownPatients } from './known-patients.ts';
import { byDate } from './register-content.ts';
import type { PatientDecision } from './register.ts';
import { ownHashes } from './row-gate.ts';
import { withInferredNumberings } from '../../../migrations/consent-register.ts';

function recorded(decisions: readonly PatientDecision[]): RecordedDecision[] {
  const all = decisions.map(({ entry: { decision, source, scope, certificate }, ...dates }) => ({
    decision,
    source,
    scope,
    certificate,
    ...dates,
  }));
  return [...new Map(all.map((one) => [JSON.stringify(one), one])).values()].toSorted(byDate);
}

/** @throws Failure option-invalid for a blank ID, or disk-full if the lookup cannot be logged. */
export async function lookUpPatient(data: Stores, id: string): Promise<PatientLookup> {
  const { vault, datasets } = data;
  const search = new PeopleSearch(vault, [id]);
  if (search.positions.length === 0) throw failureFor('option-invalid', 'noIds');
  await data.log.append({ action: 'patient.searched', role: 'steward', outcome: 'done' });
  const known = await knownPatients(data);
  const register = withInferredNumberings(datasets.consent.register, known);
  const decisions: PatientDecision[] = [];
  const found: PatientLookup['datasets'] = [];
  for (const [dataset, imports] of Map.groupBy(known, (one) => one.dataset)) {
    const gate = datasets.consent.gateOf(dataset);
    const spelt = gate.meantBy([...search.hashesAt(0), ...imports.flatMap((one) => search.findIn(one).pairs.flat())]);
    const newest = imports.find((one) => spelt.some((hash) => one.hashes.has(hash)));
    if (newest === undefined) continue;
    const { card, marks, unstored } = newest;
    const own = [...marks, ...unstored].map(ownHashes).filter((both) => both.some((hash) => spelt.includes(hash)));
    const hashes = gate.linkedWith([...new Set([...spelt, ...own.flat()])]);
    const rowsIn = (all: readonly RowMark[]): number[] =>
      all.flatMap((mark, row) => (ownHashes(mark).some((hash) => hashes.includes(hash)) ? row : []));
    const runs = new Map([[dataset, await runsThatRead(data, dataset, (_, all) => rowsIn(all))]]);
    const { notUndone } = await effectOnRuns(data, runs, { isMeant: (name) => name === dataset, stops: () => false });
    const excluded = gate.excludedRows(card, marks);
    const rows = rowsIn(marks);
    // An identifier may belong to several patients, and one's consent must not hide another's refusal.
    const status = own.some((one) => gate.statusUnder(one) === 'refused') ? 'refused' : gate.statusUnder(hashes);
    decisions.push(...gate.decisionsUnder(hashes));
    found.push({
      dataset,
      title: card.title,
      idKind: register.idKindOf(dataset),
      status: status === 'not-recorded' && rows.length === 0 ? 'unknown' : status,
      rowsStored: rows.filter((row) => !marks[row]?.isErased).length,
      rowsInUse: rows.filter((row) => !excluded.has(row)).length,
      runs: notUndone.map(({ run, study, models, buildsOn, isOnlyLogged }) => ({
        run,
        study,
        models,
        buildsOn,
        isOnlyLogged,
      })),
    });
  }
  const spellings = new SpellingHashes(vault);
  for (const hash of [...spellings.same(id), ...(found.length === 0 ? spellings.padded(id) : [])])
    decisions.push(...register.decisionsUnder(shortHash(hash)));
  return { decisions: recorded(decisions), datasets: found, historyUnknownSinceMs: historyUnknownSince(vault) };
}
