// Reads `--meanings` and decides which descriptions a head starts from under differential privacy (training/dp/described-head.ts).
// `train`, `simulate` and `study` all set the initial adapter here, so hospitals and servers need to know nothing about descriptions.

import { Failure } from '../base/failure.ts';
import type { Checkpoint } from '../model/checkpoint.ts';
import type { ModelDefinition } from '../model/model-definition.ts';
import { acceptsDescriptions } from '../protocol/dp/noise-costs.ts';
import { affirmativeLabel } from '../protocol/results/decision.ts';
import { hasLabelSets, type Task } from '../protocol/tasks/index.ts';
import { describeHead } from '../training/dp/described-head.ts';
import { isLinearProbe } from '../training/head-first/frozen-model.ts';
import { withPlainSession } from '../local/open-model.ts';

/** Parses `--meanings "yes=has it; no=has not"`. @throws Failure option-invalid. */
export function meaningsOf(text: string, labels: readonly string[]): Record<string, string> {
  const parts = text.split(';').filter((part) => part.trim() !== '');
  return Object.fromEntries(
    parts.map((part) => {
      const [label = '', ...rest] = part.split('=');
      const meaning = rest.join('=').trim();
      if (labels.includes(label.trim()) && meaning !== '') return [label.trim(), meaning];
      throw new Failure(
        'option-invalid',
        `--meanings must be LABEL=DESCRIPTION pairs separated by semicolons, not “${part.trim()}”. The labels are ${labels.join(', ') || 'not specified'}.`,
      );
    }),
  );
}

type Start = {
  readonly checkpoint: Checkpoint;
  readonly definition: ModelDefinition;
  readonly task: Task;
  readonly labels: readonly string[];
  /** The parameters that training starts from. They are changed in place. */
  readonly initial: Float32Array;
};

/** Returns the labels whose descriptions were used, or null if this model and task can use none of them. */
export async function startFromDescriptions(
  meanings: Readonly<Record<string, string>>,
  { checkpoint, definition, task, labels, initial }: Start,
): Promise<string[] | null> {
  if (!acceptsDescriptions({ task, adapter: definition.adapterConfig.kind }) || !isLinearProbe(definition)) return null;
  // In a yes/no task only the description of "yes" is used. A description of "no", such as "no thrombosis" or "all others", resembles
  // either the positive texts or nothing in particular.
  const affirmative = hasLabelSets(task) ? null : affirmativeLabel(labels);
  const given = new Map(Object.entries(meanings));
  const descriptions = new Map<number, string>();
  for (const [index, label] of labels.entries()) {
    const description = given.get(label);
    if (description !== undefined && (affirmative ?? index) === index) descriptions.set(index, description);
  }
  if (descriptions.size === 0) return null;
  await withPlainSession(checkpoint, definition, (session) =>
    describeHead(session, checkpoint.tokenizer(), descriptions, initial),
  );
  return labels.filter((_, index) => descriptions.has(index));
}

/**
 * Applies the `--meanings` of a run. A study also shows descriptions in its terms, but a run has no other use for them.
 * @throws Failure option-invalid if they cannot be used.
 */
export async function startRunFromDescriptions(meanings: string, start: Start): Promise<string[]> {
  const described = await startFromDescriptions(meaningsOf(meanings, start.labels), start);
  if (described !== null) return described;
  throw new Failure(
    'option-invalid',
    '--meanings initialises a new classification head. It needs --task classification or multi-label, an encoder with --adapter head (the default with --epsilon), and a description of the positive label.',
  );
}
