// Opens one connection from a study office to its server. The server passes attestation as it does for a hospital, and the office
// authenticates with its key.

import { failureFor } from '../../common/i18n/failure-messages.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import { officeSecretOf, transferKeyOf } from '../../security/channel/invitation.ts';
import {
  directBytesOf,
  PartialTransfers,
  Slots,
  stallMs,
  TransferTransport,
} from '../../security/channel/transfers.ts';
import {
  officeAnswerSchema,
  type OfficeOrder,
  type OfficeQuestion,
  type OfficeView,
} from '../../common/schemas/study/office.ts';
import { decodeTensorFrame, encodeTensorFrame, largestResultBytes } from '../../common/wire/tensor-frame.ts';
import type { UnlockedFolder } from '../../federation/server/office-folder.ts';
import type { Connect } from '../hospital/hospital-connection.ts';
import { visitServer } from '../hospital/visit-server.ts';
import { routeToStudy } from '../../security/channel/route.ts';

const reattestEveryMs = 30 * 60_000;

export type OfficeLink = {
  readonly view: () => Promise<OfficeView>;
  /** Returns a round's adapter, or one of the deltas that it refers to. @throws Failure option-invalid if the server has none. */
  readonly adapterOf: (round: number, delta?: number) => Promise<NamedTensors>;
  /** @throws Failure option-invalid, policy-refused, disk-full or no-permission if the order cannot be carried out. */
  readonly order: (order: OfficeOrder) => Promise<OfficeView>;
  readonly close: () => void;
};

/** @throws As `visitServer`. */
export async function openOfficeLink(
  { terms, studySecret, office }: UnlockedFolder,
  { server, policy }: { readonly server: string; readonly policy: string },
  connect: Connect,
  signal: AbortSignal,
): Promise<OfficeLink> {
  const enrolmentSecret = officeSecretOf(studySecret, terms.id);
  const { pipe, connection } = await visitServer(
    {
      address: server,
      policy,
      terms,
      route: async (opened) => await routeToStudy(opened, terms),
      key: office,
      claim: { study: terms.id, isOffice: true },
      enrolmentSecret,
      reattestEveryMs,
    },
    connect,
    signal,
  );
  const transport = new TransferTransport(connection, {
    key: transferKeyOf(enrolmentSecret),
    partials: new PartialTransfers(),
    incoming: new Slots(1),
    outgoing: new Slots(1),
    stallMs,
    directBytes: directBytesOf(terms),
  });
  const ask = async (question: OfficeQuestion) => {
    await transport.send(encodeTensorFrame(question, null), 'counts');
    const { message, tensors } = decodeTensorFrame(await transport.receive(signal), largestResultBytes);
    const answer = officeAnswerSchema.parse(message);
    if (answer.kind === 'refused') throw failureFor(answer.code, 'serverReported', { reason: answer.reason });
    return { answer, tensors };
  };
  const viewAfter = async (question: OfficeQuestion): Promise<OfficeView> => {
    const { answer } = await ask(question);
    if (answer.kind === 'view') return answer.view;
    throw failureFor('message-invalid', 'officeResponseUnexpected');
  };
  return {
    view: async () => await viewAfter({ kind: 'view' }),
    order: async (order) => await viewAfter({ kind: 'order', order }),
    adapterOf: async (round, delta) => {
      const { tensors } = await ask({ kind: 'adapter', round, delta });
      if (tensors !== null) return tensors;
      throw failureFor('message-invalid', 'officeAdapterNotSent');
    },
    close: () => {
      transport.close();
      pipe.close();
    },
  };
}
