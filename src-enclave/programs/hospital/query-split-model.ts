// Lets a hospital query the model that the server of a split study keeps. The front layers process the question locally, the server's
// enclave continues from their hidden states, and the response is assembled here. No dataset is read.

import { expectDefined } from '../../common/base/expect.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { readInvitation } from '../../security/channel/invitation.ts';
import { expectPrimitives } from '../../security/channel/self-test.ts';
import type { Transport } from '../../security/channel/transport.ts';
import type { ServerAnswer } from '../../common/schemas/study/hospital-events.ts';
import type { AskingJob } from '../../common/schemas/study/hospital-job.ts';
import { encodeSplitMessage } from '../../common/wire/split-messages.ts';
import { decodeTerms, type DecodedTerms, type StudyRecipe, type TermsIn } from '../../common/schemas/study/study.ts';
import { askedText } from '../../workflows/runs/predict/encode-prompt.ts';
import { capturing } from '../../common/base/capturing.ts';
import { streamAnswer, type Streamed } from '../../ml/training/generation/answers.ts';
import { checkIfRestated } from '../../workflows/runs/predict/check-if-restated.ts';
import type { AnsweringModel } from '../../ml/training/model-session.ts';
import { frontModel, type Ask } from '../../ml/training/activations/front-model.ts';
import { markedUp } from '../../common/schemas/tasks/spans/offsets.ts';
import { hasPair, isGenerative } from '../../common/schemas/tasks/index.ts';
import { encodeExamples, deciderOf } from '../../ml/tasks/index.ts';
import { gateWithoutRows } from './disclosure-gate.ts';
import type { HospitalSurroundings } from './hospital-enclave.ts';
import { HospitalFolder } from './hospital-folder.ts';
import { hospitalLink, toHospitalEvent } from './hospital-link.ts';
import { openStudyModel, type StudyModel } from './hospital-model.ts';
import { HospitalConnection } from './hospital-connection.ts';
import { readSplitMessage } from './split-part.ts';

/**
 * @throws Failure option-invalid, server-failed, or any other failure that needs the user's attention; the signal's reason if it is
 * stopped.
 */
export async function askServer(
  job: AskingJob,
  { connect, emit, log, signal }: Pick<HospitalSurroundings, 'connect' | 'emit' | 'log' | 'signal'>,
  tell: (answer: ServerAnswer) => void,
): Promise<void> {
  expectPrimitives();
  const checked = readInvitation(Buffer.from(job.invitation, 'utf8'), job.officeKey);
  const { invitation } = checked;
  const { terms } = invitation;
  const { recipe, split, linear } = expectKeptModel(decodeTerms(terms));
  const folder = await HospitalFolder.open(job.folder, checked, new Date(), { key: null, needsSecrets: false });
  try {
    const model = await openStudyModel(terms, { ...job, weights: 'stored' });
    try {
      const initial = await model.initial();
      /**
       * The number of response characters already passed to the caller. After a lost connection the server sends the response from the
       * start, and these characters are skipped.
       */
      let told = 0;
      const connection = new HospitalConnection<never, void>({
        ...hospitalLink(invitation, job, folder, { connect }),
        gate: gateWithoutRows(invitation, log),
        takePart: async function* (transport, ended) {
          yield* [];
          const ask = asking(transport, tell);
          const front = frontModel(model.session(), model.executor(), split.cut, initial, ask, linear);
          let written = 0;
          for await (const answer of answersOf(model, front, recipe, job, ended)) {
            const from = Math.max(0, told - written);
            written += answer.kind === 'wrote' ? answer.text.length : 0;
            if (answer.kind !== 'wrote') tell(answer);
            else if (written > told) tell({ kind: 'wrote', text: answer.text.slice(from) });
            told = Math.max(told, written);
          }
        },
      });
      for await (const event of connection.run(signal))
        if (event.kind === 'verified' || event.kind === 'offline' || event.kind === 'refused')
          emit(toHospitalEvent(event), Date.now());
    } finally {
      await model.close();
    }
  } finally {
    await folder.close();
  }
}

function expectKeptModel(terms: DecodedTerms): TermsIn<'split'> {
  if (terms.mode === 'split' && terms.keepsModel) return terms;
  throw failureFor('option-invalid', 'serverHostsNoModel');
}

function asking(transport: Transport, tell: (answer: ServerAnswer) => void): Ask {
  return async (question, tensors, signal) => {
    await transport.send(encodeSplitMessage(question, tensors), 'activations');
    for (;;) {
      const answer = readSplitMessage(await transport.receive(signal));
      const { message } = answer;
      if (message.kind === 'failed') throw failureFor('server-failed', 'serverReported', { reason: message.reason });
      if (message.kind === 'busy') tell(message);
      if (message.kind === 'predicted' || message.kind === 'next') return answer;
    }
  };
}

async function* answersOf(
  { checkpoint }: StudyModel,
  front: AnsweringModel,
  recipe: StudyRecipe,
  { question, pair, maxNewTokens, temperature, topP, seed }: AskingJob,
  signal: AbortSignal,
): AsyncGenerator<ServerAnswer, void, void> {
  const { task, labels } = recipe;
  const tokenizer = checkpoint.tokenizer();
  // No parameters are needed here, because the server has the trained ones.
  const parameters = new Float32Array();
  if (isGenerative(task)) {
    const writer = { session: front, tokenizer, parameters };
    const sampling = { temperature, topP };
    const pieces = streamAnswer(
      writer,
      askedText(question, checkpoint, recipe),
      { maxNewTokens, sampling, seed },
      signal,
    );
    const outcome: { result: Streamed | null } = { result: null };
    for await (const text of capturing(pieces, outcome)) yield { kind: 'wrote', text };
    const { response = '', unfinished } = outcome.result ?? {};
    if (unfinished) yield { kind: 'unfinished', why: unfinished };
    const checked = await checkIfRestated({ task, profile: null }, response, question);
    if (checked) yield { kind: 'checked', checked };
    return;
  }
  const isPair = hasPair(task);
  if (isPair !== (pair !== null)) throw failureFor('option-invalid', isPair ? 'queryNeedsPair' : 'queryTakesOneText');
  const example = { row: 0, first: question, second: pair, label: 0, answer: null };
  const { texts, truncated } = encodeExamples([example], tokenizer, checkpoint.config, recipe);
  if (truncated > 0) yield { kind: 'cut', tokens: recipe.maxTokens };
  const encoded = expectDefined(texts[0], 'text');
  const { logits } = await front.predictor(parameters, signal)([encoded], 1);
  // The server has already applied the model's calibration.
  const said = deciderOf(task)({ checkpoint, labels, decision: null }, { text: question, encoded }, logits);
  if (said.kind === 'spans') {
    yield { kind: 'wrote', text: markedUp(question, said.spans) };
    return;
  }
  const shares = said.probabilities;
  yield { kind: 'classified', classes: labels.map((label, index) => ({ label, share: shares[index] ?? 0 })) };
}
