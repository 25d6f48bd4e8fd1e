// Generates the next response of a conversation that the user types. It decodes greedily, as `cloister generate` does by default. Nothing is
// stored.

import { setImmediate } from 'node:timers/promises';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { conversationText, holdsRoleLine, messagesIn, type Message } from '../../../data/rows/conversation.ts';
import { editedAs } from '../../../data/identifiers/default-redaction.ts';
import type { Emit } from '../../../common/ipc/contract.ts';
import type { EnclaveContract } from '../../../common/ipc/enclave-contract.ts';
import type { ChatReply, ChatRequest } from '../../../common/ipc/generation-calls.ts';
import { responds } from '../../../common/schemas/tasks/index.ts';
import { checkIfRestated } from '../../../workflows/runs/predict/check-if-restated.ts';
import { askedText } from '../../../workflows/runs/predict/encode-prompt.ts';
import { defaultResponseTokens } from '../../../ml/training/generation/response-length.ts';
import { streamAnswer } from '../../../ml/training/generation/answers.ts';
import { greedy } from '../../../ml/training/generation/sampling.ts';
import type { OpenedModel } from './opened-models.ts';

/** @throws Failure option-invalid; data-invalid if the conversation is too long for the model; cancelled. */
export async function chat(
  model: OpenedModel,
  { request, side, earlier, text }: ChatRequest,
  emit: Emit<EnclaveContract>,
  signal: AbortSignal,
): Promise<ChatReply> {
  const { checkpoint, session, masking } = model;
  if (!responds(model.task)) throw failureFor('option-invalid', 'notAChatModel');
  if (text.trim() === '' || holdsRoleLine(text)) throw failureFor('option-invalid', 'messageInvalid');
  const turns = earlier.flatMap((turn): Message[] => [
    { role: 'user', content: turn.text },
    { role: 'assistant', content: turn.response },
  ]);
  const typed = turns.length === 0 ? text : conversationText([...turns, { role: 'user', content: text }]);
  // The whole conversation is redacted at once, as in training.
  const prompt = masking === null ? typed : editedAs(masking, typed).text;
  const parameters = side === 'base' ? model.initial : model.parameters;
  const pieces = streamAnswer(
    { session, parameters, tokenizer: checkpoint.tokenizer(), decoding: model.decoding },
    askedText(prompt, checkpoint, model),
    { maxNewTokens: model.maxNewTokens ?? defaultResponseTokens, sampling: greedy, seed: 0 },
    signal,
  );
  let response = '';
  for (;;) {
    const { done, value } = await pieces.next();
    if (done) {
      const whole = response.trimEnd();
      const checked = await checkIfRestated(model, whole, prompt);
      const read = messagesIn(prompt).at(-1)?.content ?? '';
      const { unfinished, isRedrafted } = value;
      return {
        response: whole,
        isCut: unfinished !== null,
        ...(isRedrafted && { isRedrafted }),
        read,
        ...(checked && { checked }),
      };
    }
    response += value;
    emit('models.writing', { request, response });
    // The engine may never yield to the event loop, which delivers notifications and the request to stop.
    await setImmediate();
  }
}
