// The events that may be written to a computer's audit log: ids, counts, hashes, roles and outcomes. No field can hold free text, because
// every string is an enum value or is limited in length and to a narrow alphabet without spaces. Writers must use a listed action, so that
// an export can explain each one, but readers accept any action name.

import { z } from 'zod';

/** The audit actions, named `thing.done`. Adding one does not change the format: a reader that does not know it shows its name. */
export const auditActions = [
  'node.set-up',
  'key.created',
  'settings.changed',
  'policy.changed',
  'role.changed',
  'session.opened',
  'session.closed',
  'dataset.imported',
  'dataset.signed',
  'labelling.begun',
  'dataset.labelled',
  'label.corrected',
  'labels.exported',
  'dataset.removed',
  'file.removed',
  'letters.erased',
  'data.restored',
  'data.reconciled',
  'withdrawal.settled',
  'rows.shown',
  'trial.allowed',
  'trial.deleted',
  'trial.kept',
  'predictions.exported',
  'identifiers.checked',
  'identifiers.overridden',
  'checks.overridden',
  'identifiers.redacted',
  'study.recorded',
  'approval.recorded',
  'agreement.recorded',
  'consent.recorded',
  'consent.withdrawn',
  'decisions.recorded',
  'patient.searched',
  'records.withdrawn',
  'certificate.issued',
  'model.added',
  'model.removed',
  'study.joined',
  'software.approved',
  'members.confirmed',
  'office.trusted',
  'member.forgotten',
  'identity.replaced',
  'labels.confirmed',
  'study.paused',
  'study.resumed',
  'study.left',
  'evidence.checked',
  'accelerator.used',
  'accelerator.refused',
  'pad.created',
  'pad.added',
  'pad.forgotten',
  'pad.burned',
  'run.started',
  'run.paused',
  'run.resumed',
  'run.stopped',
  'run.finished',
  'privacy.limited',
  'privacy.spent',
  'contribution.sent',
  'counts.sent',
  'sum.recorded',
  'responses.counted',
  'model.received',
  'adapter.exported',
  'adapter.continued',
  'egress.counted',
  'egress.mismatched',
  'gate.closed',
  'log.deposited',
  'log.exported',
  'log.verified',
] as const;
export type AuditAction = (typeof auditActions)[number];

/**
 * The scale factors of the counts that hold fractions, because the log stores only integers. registry/privacy-account.ts rounds the noise
 * down and the sampling rate up, so that privacy is never overstated.
 */
export const auditScales = { noise: 1e6, rate: 1e9, epsilon: 1e6, delta: 1e12 } as const;

export const auditRoles = ['steward', 'researcher', 'it', 'auditor', 'operator', 'server', 'system'] as const;
export type AuditRole = (typeof auditRoles)[number];

export const auditOutcomes = ['done', 'refused', 'failed', 'cancelled'] as const;
export type AuditOutcome = (typeof auditOutcomes)[number];

const maxEntries = 16;
const name = z.string().regex(/^[a-z][A-Za-z0-9]{0,31}$/, 'must be a camelCase name such as bytesOut');
export const auditIdSchema = z
  .string()
  .regex(
    /^[A-Za-z0-9][A-Za-z0-9._:-]{0,149}$/,
    'must be an id of at most 150 characters (letters, digits and . _ : -)',
  );
/** Converts an address or another public name to an audit id: `https://hub.example/models` becomes `hub.example:models`. */
export function auditName(text: string): string {
  const plain = text.replace(/^[a-z]+:\/\//, '').replaceAll(/[^A-Za-z0-9._-]+/g, ':');
  return plain.replaceAll(/^[^A-Za-z0-9]+|:$/g, '').slice(0, 150);
}

const hash = z.string().regex(/^[0-9a-f]{64}$/, 'must be a SHA-256 hash in lower-case hexadecimal');

function table<Value extends z.ZodType>(value: Value) {
  return z
    .record(name, value)
    .refine((entries) => Object.keys(entries).length <= maxEntries, `must have at most ${maxEntries} entries`)
    .optional();
}

const common = {
  role: z.enum(auditRoles),
  outcome: z.enum(auditOutcomes),
  /** The id of the study that the event concerns, used for filtering. */
  study: auditIdSchema.optional(),
  /** The object of the action, such as `{ kind: 'dataset', id: … }`. */
  object: z.strictObject({ kind: name, id: auditIdSchema }).optional(),
  ids: table(auditIdSchema),
  counts: table(z.int().nonnegative()),
  hashes: table(hash),
};

export const auditEventSchema = z.strictObject({ action: z.enum(auditActions), ...common });
export type AuditEvent = z.infer<typeof auditEventSchema>;

/** The schema for reading events. It accepts unknown actions, which a newer version of Cloister may have written. */
export const readAuditEventSchema = z.strictObject({
  action: z
    .string()
    .regex(/^[a-z][a-z-]*\.[a-z][a-z-]*$/)
    .max(64),
  ...common,
});
export type ReadAuditEvent = z.infer<typeof readAuditEventSchema>;
