// The account of a study: its state, the cause of that state, whose rows are in the model, and what this party can do now.

import type { NamingTerms } from '../../../i18n/hospital-names.ts';
import type { Participation } from '../../results/stage-record.ts';
import type { CountView } from '../counts.ts';
import type { PadWanted } from '../pad-use.ts';
import type { Shortage } from '../shortage.ts';
import type { Ending, OpenUse } from '../standing.ts';
import type { StudyProgress } from '../study-record.ts';
import type { WaitNote } from '../study.ts';

/** A `blocked` study has lost too many hospitals, and continues only if its office replaces one. */
export type AccountState =
  | 'invited'
  | 'connecting'
  | 'offline'
  | 'waiting'
  | 'running'
  | 'paused'
  | 'blocked'
  | 'failed'
  | 'left'
  | 'finished'
  | 'ended-early'
  | 'cancelled';

type SharedCause =
  | { readonly kind: 'connecting' | 'offline' | 'locked' | 'failed' | 'office-pause' | 'ended' }
  | { readonly kind: 'too-few'; readonly shortage: Shortage }
  /** The study is adding up counts, or consists of nothing else. */
  | { readonly kind: 'count'; readonly count: CountView }
  | ({ readonly kind: 'waits' } & Pick<WaitNote, 'hospitals' | 'others' | 'sinceMs'>);

export type OfficeCause =
  | SharedCause
  /** `decision`: the office has the feasibility counts, and decides whether to train. `busy`: no hospital is awaited. */
  | { readonly kind: 'disconnected' | 'disk-full' | 'decision' | 'not-begun' | 'busy' };

export type HospitalCause =
  | SharedCause
  | { readonly kind: 'invited' | 'left' | 'own-pause' | 'refused' | 'restarting' | 'preparing' }
  /** `elsewhere`: the app shows a study that `cloister join` is running. `quiet`: the training process reports nothing. */
  | { readonly kind: 'elsewhere' | 'quiet' }
  | { readonly kind: 'pad-wanted'; readonly pad: PadWanted }
  | { readonly kind: 'outside-hours' | 'members-code' | 'awaits-model' | 'testing' }
  /** The hospitals so far are known from an earlier study, and these known ones have sent no key yet. */
  | { readonly kind: 'members-awaited'; readonly hospitals: readonly string[] }
  | { readonly kind: 'training' | 'computing-states' | 'sending-states' | 'server-training' }
  | { readonly kind: 'waiting-result' | 'waiting-round' }
  | { readonly kind: 'work'; readonly work: NonNullable<StudyProgress['work']> };

/** What happens if a hospital stays missing. A deadline has an effect only if `minimum` other hospitals are taking part. */
export type Deadline =
  | { readonly kind: 'needs-all' | 'none' }
  | { readonly kind: 'at'; readonly atMs: number; readonly minimum: number }
  | { readonly kind: 'each-step'; readonly seconds: number; readonly isMeasured: boolean; readonly minimum: number };

export type Action =
  | { readonly kind: 'start' | 'pause' | 'resume' | 'deadline' | 'invite' | 'retry' | 'remove' }
  /** `without` stops waiting for one of these hospitals, and `reset` lets one of them join from a new computer. */
  | { readonly kind: 'without' | 'reset'; readonly hospitals: readonly string[] }
  /** `result` is the round whose model becomes the result, `partial` for an unfinished first round, or `cancel` without a model. */
  | { readonly kind: 'end'; readonly result: number | 'partial' | 'cancel' }
  /** Starts a further study of the remaining hospitals from the last model, for the rounds that remain. */
  | { readonly kind: 'continue'; readonly hospitals: readonly string[]; readonly rounds: number }
  /** `prevents` says what the other hospitals could no longer do. It is null if nothing of the study remains to be done. */
  | { readonly kind: 'leave'; readonly prevents: 'training' | 'results' | 'none' | null };

export type OfficeStep =
  | 'officeFailed'
  | 'officeLocked'
  | 'reconnect'
  | 'serve'
  | 'start'
  | 'resumeAll'
  | 'shortage'
  | 'send';
/** `confirm`: the members' code needs confirmation but no comparison, because known hospitals are only missing. */
export type HospitalStep = 'invited' | 'resume' | 'unlock' | 'compare' | 'confirm' | 'failed';

export type RowsInModel = {
  /** The server's record of the latest published model. Null if there is no model, or the study has no stage record. */
  readonly participation: Participation | null;
  /** This hospital's part in that model. Null for a study office. */
  readonly own: { readonly isInLinearStage: boolean; readonly steps: number; readonly rounds: number } | null;
  /** The use of this hospital's rows after that model, if there was or may have been any. */
  readonly open: OpenUse | null;
  /** True if any shared model was, or may have been, trained on this hospital's rows. */
  readonly isUsed: boolean;
};

type Account<Party, Cause, Step> = NamingTerms & {
  readonly party: Party;
  readonly state: AccountState;
  readonly cause: Cause;
  /** `done` does not count a round that was cut short. `planned` is the number in the terms. */
  readonly rounds: { readonly current: number; readonly done: number; readonly planned: number };
  /** How training ended. Null until then. The test results may still be pending. */
  readonly ending: Ending | null;
  readonly model: RowsInModel;
  readonly deadline: Deadline;
  readonly actions: readonly Action[];
  /** What the study needs from this user, if anything. */
  readonly next: Step | null;
};

export type OfficeAccount = Account<'office', OfficeCause, OfficeStep>;
export type HospitalAccount = Account<'hospital', HospitalCause, HospitalStep>;
export type StudyAccount = OfficeAccount | HospitalAccount;
