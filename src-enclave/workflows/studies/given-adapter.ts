// Sets up a study that only validates an existing adapter (`--validate ADAPTER`). The model, task, labels and text settings are taken from
// the adapter.

import { basename, resolve } from 'node:path';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { canChooseDecoding } from '../../common/options/decoding.ts';
import { plainReading, readingOf, type Reading } from '../../common/options/reading.ts';
import type { CountTerms } from '../../common/schemas/study/count-terms.ts';
import type { StudyRecipe } from '../../common/schemas/study/study.ts';
import { classesOf } from '../../ml/model/model-definition.ts';
import { adapterFolder } from '../../ml/model/adapters/adapter-folder.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import { modelFileNames, packFiles } from '../../federation/counts/model-files.ts';
import { readLineage } from '../runs/provenance/read-lineage.ts';
import { adapterFacts, filesToPassOn } from '../runs/release/adapter-facts.ts';
import { baseModelOf, openAdapter } from '../runs/open-adapter.ts';
import { expectMayTake } from '../../ml/model/adapters/sealed-adapter.ts';

async function factsOf(adapter: string, model: string | null, storeRoot: string) {
  expectMayTake(adapter);
  const { checkpoint, sidecar, definition } = await openAdapter({ adapter, model, weights: 'stored', storeRoot });
  checkpoint.close();
  return { sidecar, classes: classesOf(definition.head) };
}

type Flags = Readonly<Record<string, unknown>>;

/**
 * With --validate, returns the flags with the adapter's model, task and labels filled in.
 * @throws Failure option-invalid, and the failures of opening an adapter.
 */
export async function withGivenFlags<Given extends Flags>(given: Given, storeRoot: string): Promise<Given> {
  const { validate, model: named } = given;
  if (typeof validate !== 'string') return given;
  const model = typeof named === 'string' ? named : null;
  const { sidecar } = await factsOf(validate, model, storeRoot);
  if (sidecar === null && given['task'] === undefined) throw failureFor('option-invalid', 'adapterWithoutTask');
  const labels = sidecar !== null && sidecar.labels.length > 0 && { labels: sidecar.labels.join(',') };
  const own = sidecar && { task: sidecar.task, ...labels };
  return { ...given, ...own, model: await baseModelOf(adapterFolder(validate), model, storeRoot), together: 'rounds' };
}

type GivenTerms = { readonly counts: CountTerms; readonly recipe: StudyRecipe };

/**
 * Returns the terms that follow from the adapter to validate, or null for a study that trains.
 * @param counts Its `given.name` is still the path of the adapter. @throws Failure option-invalid.
 */
export async function givenTerms(
  counts: CountTerms | undefined,
  {
    whole: _whole,
    window: _window,
    statements: _statements,
    tagger: _tagger,
    system: _system,
    question: _question,
    ...recipe
  }: StudyRecipe,
  { model, storeRoot }: { readonly model: string; readonly storeRoot: string },
): Promise<GivenTerms | null> {
  if (counts?.given === undefined) return null;
  const path = counts.given.name;
  const { sidecar, classes } = await factsOf(path, model, storeRoot);
  if (sidecar === null && classes !== recipe.labels.length)
    throw failureFor('option-invalid', 'adapterLabelsNeeded', { labels: String(classes) });
  const reading: Reading = readingOf(sidecar ?? plainReading);
  return {
    counts: { ...counts, given: { name: basename(resolve(path)), ...(sidecar?.masking && { isMasked: true }) } },
    recipe: {
      ...recipe,
      ...reading,
      labels: sidecar?.labels ?? recipe.labels,
      ...(canChooseDecoding({ ...recipe, ...reading }) && { decoding: sidecar?.decoding ?? 'plain' }),
    },
  };
}

/** Packs the files that the hospitals receive, with the provenance record among them. */
export function givenFiles(path: string): NamedTensors {
  const folder = adapterFolder(path);
  const files = filesToPassOn(folder, adapterFacts(folder, readLineage(folder)));
  return packFiles(new Map([...files].filter(([name]) => modelFileNames.some((sent) => sent === name))));
}
