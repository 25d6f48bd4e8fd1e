// Records the app's actions on runs, models, studies and pad books in this computer's audit log, if that log exists. A failure to write
// these entries blocks nothing, so that trying the sample does not require an intact log. Uses of registered datasets are different: they
// write their own, mandatory entries (registry/dataset-access.ts).

import { existsSync } from 'node:fs';
import { openAuditLog } from '../../security/ledger/audit-log.ts';
import type { AuditAction, AuditEvent } from '../../common/schemas/datasets/audit-event.ts';
import type { Handlers } from '../../common/ipc/contract.ts';
import type { EnclaveContract } from '../../common/ipc/enclave-contract.ts';
import type { RunEvent } from '../../common/schemas/results/run-events.ts';

type NoteActivity = (
  action: AuditAction,
  kind: string,
  id: string,
  more?: Partial<Pick<AuditEvent, 'role' | 'outcome' | 'study' | 'ids' | 'hashes'>>,
) => Promise<void>;

export function openActivity(ledger: string, nowMs: () => number): NoteActivity {
  const log = openAuditLog(ledger, nowMs);
  return async (action, kind, id, more = {}) => {
    // A study always logs what it sends, so its agreement starts the log if there is none.
    if (action !== 'study.joined' && !existsSync(ledger)) return;
    const event: AuditEvent = { action, role: 'researcher', outcome: 'done', object: { kind, id }, ...more };
    await log.append(event).catch(() => undefined);
  };
}

export async function* withRunLogging(
  events: AsyncIterable<RunEvent>,
  { id, isResumed, signal }: { readonly id: string; readonly isResumed: boolean; readonly signal: AbortSignal },
  note: NoteActivity,
): AsyncGenerator<RunEvent, void, void> {
  await note(isResumed ? 'run.resumed' : 'run.started', 'run', id);
  let isDone = false;
  try {
    for await (const event of events) {
      isDone ||= event.kind === 'result';
      yield event;
    }
  } finally {
    const outcome = isDone ? 'done' : signal.aborted ? 'cancelled' : 'failed';
    await note(isDone ? 'run.finished' : 'run.stopped', 'run', id, { outcome });
  }
}

/** Wraps a call so that it is logged after it succeeds. */
const withLogging =
  <Request, Result>(call: (request: Request) => Promise<Result> | Result, note: Noting<Request, Result>) =>
  async (request: Request): Promise<Result> => {
    const result = await call(request);
    await note(request, result);
    return result;
  };
type Noting<Request, Result> = (request: Request, result: Result) => Promise<void>;

/** Wraps the handlers so that the calls that matter for an audit are logged. */
export function withActivity(handlers: Handlers<EnclaveContract>, note: NoteActivity): Handlers<EnclaveContract> {
  const { models, studies, pads, audit } = handlers;
  return {
    ...handlers,
    models: {
      ...models,
      add: withLogging(models.add, async (_, { name }) => await note('model.added', 'model', name)),
      remove: withLogging(models.remove, async ({ name }) => await note('model.removed', 'model', name)),
    },
    studies: {
      ...studies,
      agree: withLogging(studies.agree, async ({ id }, { agreement, terms, termsHash }) => {
        const { registered = null, padBook = null } = agreement ?? {};
        const [dataset] = registered?.dataset.split('@') ?? [];
        const ids = { ...(dataset === undefined ? {} : { dataset }), ...(padBook === null ? {} : { pad: padBook }) };
        await note('study.joined', 'study', id, { study: terms.id, ids, hashes: { terms: termsHash } });
      }),
      approveSoftware: withLogging(
        studies.approveSoftware,
        async ({ id, digest }) => await note('software.approved', 'study', id, { hashes: { software: digest } }),
      ),
      confirmMembers: withLogging(
        studies.confirmMembers,
        async ({ id, code }) => await note(code === 'trust' ? 'office.trusted' : 'members.confirmed', 'study', id),
      ),
      confirmLabels: withLogging(studies.confirmLabels, async ({ id }) => await note('labels.confirmed', 'study', id)),
      setPaused: withLogging(
        studies.setPaused,
        async ({ id, isPaused }) => await note(isPaused ? 'study.paused' : 'study.resumed', 'study', id),
      ),
      leave: withLogging(studies.leave, async ({ id }) => await note('study.left', 'study', id)),
    },
    pads: {
      ...pads,
      add: withLogging(pads.add, async (_, { id }) => await note('pad.added', 'pad', id, { role: 'it' })),
      forget: withLogging(pads.forget, async ({ id }) => await note('pad.forgotten', 'pad', id, { role: 'it' })),
    },
    audit: { ...audit, export: withLogging(audit.export, async () => await note('log.exported', 'log', 'audit')) },
  };
}
