// Serves the study office's requests: the study's status, the adapters of completed rounds, and orders. The office authenticates with its
// key in the handshake, as a hospital does.

import { asFailure, Failure, type FailureCode } from '../../common/base/failure.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import {
  PartialTransfers,
  TransferTransport,
  type Messages,
  type TransferOptions,
} from '../../security/channel/transfers.ts';
import { accountOf, can } from '../../common/schemas/study/account/study-account.ts';
import { pendingCount } from '../../common/schemas/study/counts.ts';
import type { StudyTerms } from '../../common/schemas/study/study.ts';
import {
  officeQuestionSchema,
  type OfficeAnswer,
  type OfficeOrder,
  type OfficeView,
} from '../../common/schemas/study/office.ts';
import {
  decodeTensorFrame,
  encodeTensorFrame,
  largestResultBytes,
  FrameError,
} from '../../common/wire/tensor-frame.ts';
import type { DeltaFiles } from '../shared/sparse-deltas.ts';

type OfficeDeskWork = {
  readonly view: () => Promise<OfficeView>;
  /** Returns the adapter of a round, or null if the server has none. */
  readonly adapterOf: (round: number) => NamedTensors | null;
  readonly deltas: DeltaFiles;
  /** @throws Failure for an order that cannot be carried out. */
  readonly applyOrder: (order: OfficeOrder) => void;
};

/** The size limit for a request from the office, which is a query, an order or a policy. */
const maxRequestBytes = 4_000_000;

/** Answers requests until the connection ends. @throws ChannelError or Failure with the reason why it ended. */
export async function serveOffice(
  connection: Messages,
  options: Omit<TransferOptions, 'partials'>,
  work: OfficeDeskWork,
): Promise<never> {
  const partials = new PartialTransfers();
  const transport = new TransferTransport(connection, { ...options, partials, largestBytes: maxRequestBytes });
  try {
    for (;;) {
      const [answer, tensors] = await answerTo(await transport.receive(), work);
      await transport.send(encodeTensorFrame(answer, tensors, false, largestResultBytes));
    }
  } finally {
    transport.close();
  }
}

/** @throws Failure option-invalid for an order that would be confirmed, but could not have its effect. */
export function expectOffered(order: OfficeOrder, terms: StudyTerms, view: OfficeView): void {
  const account = accountOf({ party: 'office', terms, view });
  const isHeld = pendingCount(view.counts)?.training === 'held';
  if (order.kind === 'wait' && account.ending === null && !isHeld && !can(account, 'deadline'))
    throw failureFor('option-invalid', 'deadlineWithoutEffect');
  if (order.kind === 'resume' && isHeld && account.state === 'blocked')
    throw failureFor('option-invalid', 'tooFewToStart');
}

const refused = (reason: string, code: FailureCode = 'option-invalid'): [OfficeAnswer, null] => [
  { kind: 'refused', code, reason },
  null,
];

async function answerTo(
  frame: Uint8Array,
  { view, adapterOf, deltas, applyOrder }: OfficeDeskWork,
): Promise<[OfficeAnswer, NamedTensors | null]> {
  try {
    const parsed = officeQuestionSchema.safeParse(decodeTensorFrame(frame).message);
    if (!parsed.success)
      return refused(
        'The server does not recognise this request. Use the same version of Cloister at the study office and on the server.',
      );
    const asked = parsed.data;
    if (asked.kind === 'adapter') {
      const adapter = adapterOf(asked.round);
      if (adapter === null) return refused(`The server has no adapter for round ${asked.round}.`);
      return [asked, asked.delta === undefined ? adapter : deltas.toSend(adapter, asked.delta)];
    }
    if (asked.kind === 'order') applyOrder(asked.order);
    return [{ kind: 'view', view: await view() }, null];
  } catch (thrown) {
    const error = asFailure(thrown, 'saving the study’s state', 'try again');
    if (error instanceof Failure) return refused(error.message, error.code);
    if (error instanceof FrameError)
      return refused(
        'The server cannot read this request. Use the same version of Cloister at the study office and on the server.',
      );
    throw error;
  }
}
