// As true-sentences.ts, of what goes on: a run in one of its rounds, and how a study's server has proved itself.

import type { RunRecord, StudyView } from '../../../src-main/contract/index.ts';
import { bytes, count, moment, ofRows } from './true-sentences.ts';

const clock = (ms: number): string => new Date(ms).toTimeString().slice(0, 8);
const seconds = (milliseconds: number): string => `${Math.round(milliseconds / 1000)} s`;

/** Where no earlier round was shorter or longer than the others by a second. */
function usualOf(rounds: readonly number[]): string {
  const [least, most] = [Math.min(...rounds), Math.max(...rounds)].map((taken) => seconds(taken * 1000));
  return `Rounds have taken ${least === most ? most : `${least} to ${most}`}.`;
}

/** @param who Names of the hospitals, in their order. */
export function sentencesOfWork(
  { summary, plan, now, roundRows, points }: RunRecord,
  who: readonly string[],
  nowMs: number,
): readonly string[] {
  const started = now?.roundStartedAtMs ?? null;
  if (plan === null || now === null || started === null) throw new TypeError('only of a run in a round');
  const rows = plan.data.train + plan.data.validation + plan.data.test;
  const place = `ound ${now.round} of ${summary.rounds}`;
  const index = now.hospitals.findIndex(({ state }) => state === 'training');
  const { step = 0, steps = 0 } = now.hospitals[index] ?? {};
  const sent = now.hospitals.filter(({ sentAtMs }) => sentAtMs !== null).length;
  const combined = points.findLast(({ hospital, split }) => hospital === null && split === 'validation');
  if (combined === undefined) throw new TypeError('only of a run with a complete round');
  // As the hospitals get on, the whole round will be little longer than the longest before.
  const done = now.hospitals.reduce(
    (sum, hospital) => sum + (hospital.sentAtMs !== null ? 1 : hospital.steps > 0 ? hospital.step / hospital.steps : 0),
    0,
  );
  const expected = ((nowMs - started) / 1000) * (now.hospitals.length / done);
  const isOnTime = expected <= 1.2 * Math.max(...roundRows.map((row) => row.seconds));
  return [
    `R${place} · Federated · LoRA rank ${plan.recipe.rank} on ${plan.model.name} · ${count(rows)} rows · started ${clock(summary.createdAtMs).slice(0, 5)}`,
    `${isOnTime ? 'On schedule. ' : ''}${who[index]} is training, step ${step} of ${steps}; r${place}.`,
    `About ${Math.ceil(((now.ends?.latestMs ?? 0) - nowMs) / 60_000)} min left. Hospitals take turns on this computer: ${sent} of ${summary.hospitals} have sent their update. Round started ${clock(started)} (${seconds(nowMs - started)}). ${usualOf(roundRows.map((row) => row.seconds))}`,
    `${ofRows(combined.metrics)} after round ${combined.round}`,
    `step ${step}/${steps}`,
  ];
}

/** What the diagram of hospitals and server says about a simulation. */
export function sentencesOfDiagram({ summary, plan, links }: RunRecord): readonly string[] {
  return [
    ...(plan?.federation?.hospitals ?? []).map(({ examples }) => `${count(examples)} rows`),
    ...(links?.hospitals ?? []).flatMap(({ bytesUp, bytesDown, pad }) => [
      `${bytes(bytesUp)} sent`,
      `${bytes(bytesDown)} received`,
      bytes(pad?.leftBytes ?? 0),
    ]),
    links
      ? `Traffic is encrypted with pre-shared one-time pads. Disclosures checked: ${links.disclosures}.`
      : `This run skips the study protocol, with its attestation and encryption. ${bytes(summary.exchangedBytes)} exchanged in memory.`,
  ];
}

const checkNames: Readonly<Record<string, string>> = {
  root: 'Manufacturer’s root key',
  certificate: 'Chip certificate',
  report: 'Attestation report',
  settings: 'Security settings',
  firmware: 'Firmware',
  software: 'Software',
  connection: 'This connection',
};

/** What Trust says of the server of a study that goes on. */
export function sentencesOfServer({ progress, agreement, bytesOut, bytesIn }: StudyView): readonly string[] {
  const { proof } = progress;
  if (proof === null || agreement === null) throw new TypeError('only of a server that has proved itself');
  const proved = proof.checks.filter(({ verdict }) => verdict === 'proved');
  const out = bytes(bytesOut);
  return [
    `Attestation checks signed evidence of the hardware and software that a server runs on. Checked ${clock(proof.atMs)} on this computer, for this connection: ${proved.length} checks passed.`,
    `sent ${out} · received ${bytes(bytesIn ?? 0)}`,
    `No rows sent · ${out} total traffic out`,
    ...(proof.validUntilMs === null ? [] : [moment(proof.validUntilMs)]),
    ...Object.values(proof.facts).map((fact) => (typeof fact === 'string' ? fact : JSON.stringify(fact))),
    ...proved.map(({ id }, index) => `${index + 1} ${checkNames[id]}`),
    `${agreement.trainRows} training rows · isolated process running`,
    'Connected to 1 server . Show data sent',
  ];
}
