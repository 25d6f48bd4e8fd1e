// Lets a steward review de-identification on the terminal: each finding of the identifiers check with a few words of context, and a random
// sample of redacted texts. The text is only displayed and is not stored.

import type { ImportAnswer } from '../../../common/schemas/datasets/import-steps.ts';
import type { FindingsPage, ImportView } from '../../../common/schemas/datasets/import-view.ts';
import { missedIdentifierId, sampleSize, sampleState } from '../../../common/schemas/datasets/text-sample.ts';
import type { Imports } from '../../../data/registry/imports.ts';
import { printable } from '../invocation.ts';
import type { Prompter } from '../prompter.ts';
import type { ImportSession } from './import-session.ts';

type FindingDecisions = ImportAnswer<'identifiers'>['findings'];
type Finding = FindingsPage['findings'][number];

const findingsPerPage = 20;

/** Shows findings one by one until the steward stops. Returns the decisions on individual findings, including earlier ones. */
export async function reviewFindings(
  {
    id,
    classes,
    decided,
  }: { readonly id: string; readonly classes: readonly string[]; readonly decided: FindingDecisions },
  { data, say, signal }: ImportSession,
  prompter: Prompter,
): Promise<FindingDecisions> {
  const singly = { ...decided };
  for (;;) {
    const chosen = await prompter.select(
      'Review the detected identifiers one by one?',
      [{ value: '', name: 'no' }, ...classes.map((name) => ({ value: name, name }))],
      '',
    );
    if (chosen === '') return singly;
    for await (const finding of findingsOf(data.imports, id, chosen, signal)) {
      say([`  … ${printable(finding.before)}»${printable(finding.found)}«${printable(finding.after)} …`]);
      const decision = await prompter.select(
        `${chosen}: what should happen to this identifier?`,
        [
          { value: 'class', name: 'use the decision for its category' },
          { value: 'mask', name: 'redact' },
          { value: 'keep', name: 'keep: it identifies nobody (requires a reason and a second data steward)' },
          { value: 'drop', name: 'exclude this row' },
          { value: 'enough', name: 'stop reviewing' },
        ],
        singly[finding.id] ?? 'class',
      );
      if (decision === 'enough') break;
      if (decision === 'mask' || decision === 'keep' || decision === 'drop') singly[finding.id] = decision;
      else delete singly[finding.id];
    }
  }
}

async function* findingsOf(
  imports: Imports,
  id: string,
  wanted: string,
  signal: AbortSignal,
): AsyncGenerator<Finding, void, undefined> {
  let after: string | null = null;
  for (;;) {
    const page: FindingsPage = await imports.findings(id, { class: wanted, after, most: findingsPerPage }, signal);
    yield* page.findings;
    after = page.findings.at(-1)?.id ?? null;
    if (!page.hasMore || after === null) return;
  }
}

type ReadSample = NonNullable<ImportAnswer<'identifiers'>['sample']>;

/** Shows a random sample of redacted texts, one at a time, until the steward stops. The steward types in any identifier that was missed. */
export async function readSample(
  view: ImportView,
  { data, say, signal }: ImportSession,
  prompter: Prompter,
): Promise<ReadSample | null> {
  const state = sampleState(view);
  const { sample } = view.facts;
  if (state === null || sample === null || (view.facts.reading?.textsWithFindings ?? 0) === 0) return null;
  const before = view.answers.identifiers?.sample ?? null;
  const known = before?.of === sample.of ? before : { of: sample.of, read: 0, left: [] };
  const isWanted = await prompter.confirm(
    `Review a random sample of ${state.wanted} redacted texts? If 60 texts have no missed identifier, fewer than 5% of all texts are likely to have one.`,
    state.read < state.wanted,
  );
  if (!isWanted) return known;
  const { texts } = await data.imports.sample(view.id, { after: known.read, most: sampleSize }, signal);
  let { read } = known;
  const left = [...known.left];
  for (const [index, text] of texts.entries()) {
    say(['', `Text ${text.number + 1}`, printable(text.text)]);
    for (;;) {
      const answer = (
        await prompter.input('Type a missed identifier exactly as shown (Enter if there is none, “stop” to finish)', '')
      ).trim();
      if (answer === 'stop') return { of: sample.of, read, left };
      if (answer === '') break;
      const id = missedIdentifierId(text, answer);
      if (id === null) say(['The text does not contain what you typed. Type the identifier exactly as shown.']);
      else left.push(id);
    }
    // A row may have two texts, and counts as read only after the last one.
    if (texts[index + 1]?.number !== text.number) read = text.number + 1;
  }
  return { of: sample.of, read, left };
}
