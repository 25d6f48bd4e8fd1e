// Records every message that a hospital sends in each mode, and compares it with the approved terms and with the audit log. A new message or
// field fails here until it is added to the list of its mode, and the gate refuses it until it is declared.

import { expect, it } from 'vitest';
import { z } from 'zod';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { describeFullTerms } from '../../src-enclave/programs/cli/study/describe-terms.ts';
import { countFrameBody } from '../../src-enclave/common/wire/count-messages.ts';
import { disclosuresOf, type DisclosureKind } from '../../src-enclave/common/schemas/study/disclosures.ts';
import { readFrameHeader } from '../../src-enclave/common/wire/tensor-frame.ts';
import { renderMessage } from '../../src-enclave/common/i18n/sentence.ts';
import { areSealedRecords } from '../../src-enclave/security/storage/sealed-records.ts';
import { recordStudy } from '../support/federation/recorded-study.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { wardNotes } from '../support/ward-notes.ts';

/** Fields that say who sends and what is being answered. */
const addressing = new Set('kind participant planHash round step attempt sum topic answer gives'.split(' '));

/** Returns the kind of a message with the names of its other fields. A loss of 0 stands for none. */
function outline(frame: Uint8Array): string {
  if (areSealedRecords(frame)) return 'sealed-part';
  const { message, hasTensors } = expectDefined(readFrameHeader(countFrameBody(frame) ?? frame), 'frame');
  const fields = z.looseObject({ kind: z.string(), topic: z.string().optional() }).parse(message);
  const names = Object.keys(fields).filter((name) => !addressing.has(name) && fields[name] !== 0);
  const kind = fields.topic === undefined ? fields.kind : `${fields.topic}/${fields.kind}`;
  const contents = [...names.toSorted(), ...(hasTensors ? ['tensors'] : [])];
  return contents.length === 0 ? kind : `${kind}(${contents.join()})`;
}

type Mode = {
  readonly flags: string;
  /** The hospital that is looked at, and changes to the job of `ash`. */
  readonly hospital?: string;
  readonly ash?: object;
  readonly messages: string;
  readonly disclosed: readonly DisclosureKind[];
  /** The terms allow these, but this run has no occasion for them. */
  readonly unused?: readonly DisclosureKind[];
};

const [one, two, three] = ['--hospitals ash', '--hospitals ash,birch', '--hospitals ash,birch,cedar'];
const steps = '--together steps --rounds 1 --epochs 1';
const rounds = '--together rounds --rounds 1';
const linear = ['linear-sums', 'score-histograms', 'word-sums'] as const;
const summedCounts = (topic: string): string => `${topic}/offer ${topic}/answer ${topic}/answer(tensors)`;

const modes: Readonly<Record<string, Mode>> = {
  'synchronous training': {
    flags: `${two} ${steps}`,
    messages: 'join(labels,linear,rows) linear-answer(tensors) gradient(examples,isQuantised,loss,tensors) farewell',
    disclosed: ['row-count', 'label-counts', 'gradient', ...linear],
    unused: ['head-gradient'],
  },
  'synchronous training with secure aggregation': {
    flags: `${three} ${steps} --secure-aggregation`,
    messages: 'join(linear,member) linear-answer(tensors) masked-gradient(tensors) farewell',
    disclosed: ['row-count', 'gradient', ...linear],
    unused: ['label-counts', 'head-gradient'],
  },
  'synchronous training with differential privacy': {
    flags: `${three} ${steps} --epsilon 8`,
    messages: 'join(member) masked-gradient(tensors) farewell',
    disclosed: ['gradient'],
  },
  rounds: {
    flags: `${two} ${rounds} --aggregate adjusted`,
    messages: 'join(linear) linear-answer(tensors) progress(steps) contribute(examples,labels,loss,tensors) farewell',
    disclosed: ['row-count', 'label-counts', 'training-loss', 'adapter', ...linear],
  },
  'rounds in which one hospital chooses differential privacy': {
    flags: `${two} ${rounds}`,
    ash: { privacy: { epsilon: 8, delta: 1e-5 } },
    messages: 'join progress(steps) contribute(examples,tensors) farewell',
    disclosed: ['row-count', 'adapter'],
  },
  'rounds with secure aggregation': {
    flags: `${three} ${rounds} --secure-aggregation`,
    messages: 'join(linear) linear-answer(tensors) trained sum-answer sum-answer(tensors) farewell',
    disclosed: ['adapter', ...linear],
  },
  'rounds with secure aggregation and differential privacy': {
    flags: `${three} ${rounds} --secure-aggregation --epsilon 8`,
    messages: 'join trained sum-answer sum-answer(tensors) farewell',
    disclosed: ['adapter'],
  },
  'split training': {
    flags: `${two} --cut 1 --rounds 1 --epochs 1`,
    messages: 'offer(key,parts) sealed-part',
    disclosed: ['hidden-states', 'text-words'],
  },
  'split training with --no-words': {
    flags: `${one} --cut 1 --rounds 1 --epochs 1 --no-words`,
    messages: 'offer(key,parts) sealed-part',
    disclosed: ['hidden-states'],
  },
  'split training with --noise 0.5': {
    flags: `${one} --cut 1 --rounds 1 --epochs 1 --noise 0.5`,
    messages: 'offer(key,parts) sealed-part',
    disclosed: ['hidden-states'],
  },
  'split training with differential privacy and a model that the server keeps': {
    flags: `${two} --cut 1 --rounds 1 --epsilon 8 --keep-model`,
    messages: 'offer(key,parts) sealed-part',
    disclosed: ['hidden-states'],
    unused: ['question-states'],
  },
  'rounds on Flower': {
    flags: `${one} ${rounds} --flower app.fab`,
    messages: 'flower-reply(loss,num-examples,tensors) flower-reply(accuracy,loss,num-examples)',
    disclosed: ['row-count', 'training-loss', 'adapter', 'validation-metrics'],
  },
  'rounds on Flower with differential privacy': {
    flags: `${one} ${rounds} --flower app.fab --epsilon 8`,
    messages: 'flower-reply(num-examples,tensors) flower-reply',
    disclosed: ['row-count', 'adapter'],
  },
  'synchronous training on Flower': {
    flags: `${three} ${steps} --flower app.fab --secure-aggregation --learning-rate 0.001 --batch 64`,
    messages: 'node-proof(hospital,proof) join(member) masked-gradient(tensors)',
    disclosed: ['row-count', 'label-counts', 'gradient'],
  },
  'feasibility and results by hospital': {
    flags: `--hospitals ash,birch,cedar,dahlia ${rounds} --secure-aggregation --feasibility --results by-hospital`,
    ash: { showsOwn: true },
    messages: `${summedCounts('feasibility')} join(linear) linear-answer(tensors) trained sum-answer sum-answer(tensors) farewell ${summedCounts('results')} results/own(tensors)`,
    disclosed: ['adapter', 'feasibility-counts', 'test-counts', 'own-test-counts', ...linear],
  },
  validation: {
    flags: `${two} ${rounds} --validators elm,fir,gum`,
    hospital: 'elm',
    messages: `model-wanted ${summedCounts('validation')}`,
    disclosed: ['test-counts'],
  },
};

it.each(Object.entries(modes))('%s sends only what its terms disclose', async (_, mode) => {
  const { flags, hospital = 'ash', ash, messages, disclosed, unused = [] } = mode;
  const study = await recordStudy({
    folder: temporaryFolder(),
    flags,
    rowsOf: (name) => wardNotes(name, 120),
    ...(ash && { ash }),
  });
  const { frames, logged } = expectDefined(study.hospitals.get(hospital), hospital);
  const outlines = new Set(frames.map(outline));
  expect(outlines.delete('own-key(connection,own)')).toBe(/--secure-aggregation|steps.*--epsilon/.test(flags));
  // A hospital that connects after the others have made their secret has nobody to pass it to.
  if (study.terms.ownKeys) outlines.delete('secret-boxes(boxes)');
  expect(outlines).toEqual(new Set(messages.split(' ')));
  expect(new Set(logged.map(({ kind }) => kind))).toEqual(new Set(disclosed));

  const { terms } = study;
  const reader = { hospital, ...(!terms.hospitals.includes(hospital) && { validates: true as const }) };
  const hasOwnNoise = ash !== undefined && 'privacy' in ash;
  const approved = disclosuresOf(terms, { ...reader, hasNoise: hasOwnNoise || terms.recipe.privacy !== undefined });
  expect(new Set(approved.map(({ kind }) => kind))).toEqual(new Set(['presence', ...disclosed, ...unused]));
  for (const { round: _round, topic: _topic, responses: _responses, ...entry } of logged)
    expect(approved).toContainEqual(expect.objectContaining(entry));
  const printed = describeFullTerms(terms, reader).join('\n');
  // A line states this condition once, before all the items that depend on it.
  const condition = 'the following is sent only if the linear stage is abandoned: ';
  const conditional = printed
    .split('\n')
    .flatMap((line) => line.split(condition).slice(1))
    .join('\n');
  for (const content of approved.map((entry) => renderMessage(entry.content)))
    expect(content.startsWith(condition) ? conditional : printed).toContain(content.replace(condition, ''));
});
