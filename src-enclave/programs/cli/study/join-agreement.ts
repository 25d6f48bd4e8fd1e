// Turns the flags of `cloister join` into the agreement that the app also uses, or takes the stored one for `--resume`.

import { basename, resolve } from 'node:path';
import { Failure } from '../../../common/base/failure.ts';
import { isNetworkAccelerator } from '../../../common/base/accelerator-address.ts';
import type { Agreement } from '../../../workflows/runs/study-folder.ts';
import { choicesOfHospital } from '../../../common/options/combinations/choices.ts';
import { expectCombination, reasonText } from '../../../common/options/combinations/refusals.ts';
import { flagOf } from '../../../common/options/option.ts';
import { linearForm } from '../../../common/options/reading.ts';
import type { TrainOptions } from '../../../common/options/run-options.ts';
import { fileChoiceNames, fileChoicesOf, type HospitalJob } from '../../../common/schemas/study/hospital-job.ts';
import { expectRegistered } from '../../../data/registry/permission.ts';
import type { GivenFlags, Invocation } from '../invocation.ts';
import { permissionFlagNames } from '../data/permission-flags.ts';
import { hoursFlag } from './join-hours.ts';
import { membersCodeFlag } from './join-members.ts';
import type { JoinedStudy } from './joined-study.ts';
import { parseTrainOptions } from '../train/parse-options.ts';
import { optionalText, wholeNumber } from '../read-flags.ts';
import type { WithDatasets } from '../train/run-datasets.ts';

const placeFlags = ['threads', 'weights', 'engine', 'arithmetic', 'epsilon', 'delta'] as const;
const shieldingFlags = ['shielded', 'masks', 'accelerator'] as const;
const signingFlags = ['sign', 'secondSign', ...permissionFlagNames] as const;
const otherAgreedFlags = ['dataset', 'study', ...signingFlags, 'map', 'showOwn'] as const;

/**
 * Resolves `--engine` to a concrete engine. `gpu` means the first GPU engine that computes correctly on this computer.
 * @throws Failure engine-failed.
 */
async function engineNamed({ engine, storeRoot }: TrainOptions): Promise<HospitalJob['engine']> {
  const { resolveComputing } = await import('../../../ml/engine/choose-engine.ts');
  return (await resolveComputing({ engine, storeRoot, arithmetic: 'float32' })).engine;
}

/** Parses `--map` into a mapping from the file's labels to the study's labels. @throws Failure option-invalid. */
function labelMap(given: GivenFlags, labels: readonly string[]): Record<string, string> {
  const pairs = (optionalText(given, 'map') ?? '').split(',').filter((pair) => pair.trim() !== '');
  return Object.fromEntries(
    pairs.map((pair) => {
      const [from = '', to = ''] = pair.split('=').map((label) => label.trim());
      if (from !== '' && (labels.includes(to) || pair.trim() === `${from}=`)) return [from, to];
      throw new Failure(
        'option-invalid',
        `--map must be a comma-separated list of YOUR_LABEL=STUDY_LABEL. The study’s labels are ${labels.join(', ')}.`,
      );
    }),
  );
}

/** Returns the settings that any start of the command may change. */
async function changeable({ checked, terms, link, stored, folder }: JoinedStudy, given: GivenFlags) {
  const hasLeft = stored !== null && given['alone'] !== true && (await folder.leftAtMs()) !== null;
  if (hasLeft && (await folder.invitation()).invitation.nonce === checked.invitation.nonce)
    throw new Failure('not-approved', 'This hospital has left the study. Ask the study office for a new invitation.');
  const pad = link.padFolder === null ? null : { book: null, folder: resolve(link.padFolder) };
  return {
    hours: stored?.hours,
    ...hoursFlag(given, terms),
    ...membersCodeFlag(given, checked.invitation),
    confirmsLabels: given['confirmLabels'] === true ? true : stored?.confirmsLabels,
    pad: stored?.pad && stored.pad.folder === pad?.folder ? stored.pad : pad,
    isPaused: true,
    command: { server: link.server, reattestEveryMs: link.reattestEveryMs },
  };
}

/** @throws Failure not-approved, option-invalid. */
export async function resumedAgreement(joined: JoinedStudy, given: GivenFlags): Promise<Agreement> {
  const { stored, folder, checked } = joined;
  if (stored === null || (await folder.invitation()).officeKey !== checked.officeKey)
    throw new Failure(
      'not-approved',
      `${folder.path} holds no approval of this invitation. Join once without --resume, or pass the study’s folder with --state.`,
    );
  const agreed = [...fileChoiceNames, ...placeFlags, ...shieldingFlags, ...otherAgreedFlags];
  const fixed = agreed.find((name) => name !== 'threads' && given[name] !== undefined);
  if (fixed !== undefined)
    throw new Failure(
      'option-invalid',
      `--resume uses the stored settings, so it cannot be combined with ${flagOf(fixed)}. To change them, give the full command without --resume.`,
    );
  const changed = await changeable(joined, given);
  const threads = wholeNumber(given, 'threads', 1024) ?? stored.command?.threads;
  return {
    ...stored,
    ...changed,
    command: { ...stored.command, ...changed.command, threads },
  };
}

/** @throws Failure option-invalid, not-permitted, not-approved. */
export async function agreementOfFlags(
  joined: JoinedStudy,
  store: WithDatasets['store'],
  asked: Invocation,
): Promise<Agreement> {
  const { given, context, tell } = asked;
  const { checked, terms, stored } = joined;
  const { termsHash } = checked;
  const { validates } = checked.invitation;
  const { task, labels, extractor } = terms.recipe;
  const isComparing = given['alone'] === true;
  const changed = await changeable(joined, given);
  // The linear extractor has no products to outsource, so a hospital that always shields can still join its study.
  const skipsShielding = given['shielded'] === true && linearForm(terms.recipe) !== undefined;
  if (skipsShielding) {
    const message = `--shielded is ignored. ${reasonText('linearReadsWords')}`;
    tell({ kind: 'warning', message }, message);
  }
  const ownFlags = Object.fromEntries(
    [...fileChoiceNames, ...placeFlags, ...(skipsShielding ? [] : shieldingFlags)].flatMap((name) =>
      given[name] === undefined ? [] : [[name, given[name]]],
    ),
  );
  const hasData = ownFlags['data'] !== undefined;
  const dataset = optionalText(given, 'dataset');
  if (dataset !== null && hasData) throw new Failure('option-invalid', '--data cannot be combined with --dataset.');
  const unused = dataset === null ? signingFlags.find((name) => name in given) : undefined;
  if (unused !== undefined)
    throw new Failure('option-invalid', `${flagOf(unused)} requires --dataset, or --data with --sign.`);
  if (dataset === null && !hasData && stored?.data)
    throw new Failure(
      'option-invalid',
      'This hospital joined the study with its own data. Pass --resume to continue with that data.',
    );
  const described = {
    task,
    ...(extractor && { model: terms.model.name }),
    ...(labels.length > 0 ? { labels: labels.join(',') } : {}),
  };
  const ofTerms = terms.shielded && !validates && !isComparing && { shielded: true };
  const options = parseTrainOptions({ ...ofTerms, ...ownFlags, ...(hasData ? described : {}) }, context);
  expectRegistered(terms, dataset);
  const { shielding: masks, threads } = options;
  expectCombination(choicesOfHospital(terms, { shielded: masks !== null, weights: options.weights }));
  if (given['showOwn'] === true && terms.counts?.results !== 'by-hospital')
    throw new Failure('option-invalid', 'This study’s terms do not include per-hospital results. Remove --show-own.');
  const studyOf = async (name: string): Promise<string> =>
    await (await import('./join-records.ts')).studyToJoin(await store(), name, checked, asked);
  // Paths are stored in full, because the app and a service start in other folders.
  const { data: path, labelTable, split, ...reading } = fileChoicesOf(options);
  const file = path === null ? null : { path: resolve(path), fileName: basename(path) };
  return {
    ...changed,
    schema: 1,
    termsHash,
    atMs: stored?.atMs ?? context.nowMs(),
    data: dataset === null ? file : { dataset, study: await studyOf(dataset) },
    reading: {
      ...reading,
      labelTable: labelTable && resolve(labelTable),
      split: split?.kind === 'file' ? { ...split, path: resolve(split.path) } : split,
    },
    labelMap: labelMap(given, labels),
    // The study process counts the rows before it stores the agreement.
    trainRows: 0,
    testRows: 0,
    accelerator: masks && { address: options.accelerator.find(isNetworkAccelerator) ?? null },
    ...(options.epsilon !== null && { epsilon: options.epsilon, delta: options.delta ?? undefined }),
    ...(given['showOwn'] === true && { showsOwn: true }),
    weights: options.weights,
    command: {
      ...changed.command,
      ...(given['threads'] !== undefined && { threads }),
      ...(options.arithmetic !== 'auto' && { arithmetic: options.arithmetic }),
      ...(options.engine !== 'auto' && { engine: await engineNamed(options) }),
      ...(masks && { shielding: { masks, named: [...options.accelerator] } }),
    },
  };
}

/** Returns the accelerators that an agreement asks for, or null. */
export function shieldingOf({ accelerator, command }: Agreement) {
  return accelerator && (command?.shielding ?? { masks: 'book' as const, named: [accelerator.address ?? []].flat() });
}

/** Returns the agreement as it is stored. It names the dataset's current version, so that later imports do not change a resumed study. */
export async function agreementText(agreement: Agreement, store: WithDatasets['store']): Promise<string> {
  const { data } = agreement;
  if (data === null || !('dataset' in data)) return JSON.stringify(agreement);
  const { dataset, version } = (await import('../../../data/registry/dataset-access.ts')).findDataset(
    await store(),
    data.dataset,
  );
  return JSON.stringify({ ...agreement, data: { ...data, dataset: `${dataset}@${version}` } });
}
