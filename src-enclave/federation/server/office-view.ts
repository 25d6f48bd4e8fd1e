// Builds the study office's view of a study: hospitals, rounds, refusals, and the hospitals that the open round is waiting for.

import type { AnyCoordinator } from '../coordinators/open-coordinator.ts';
import { hasModel, isCancelled } from '../coordinators/coordinator-snapshot.ts';
import { deadlineOf, shortageOf } from '../coordinators/office-orders.ts';
import { describeShortage } from '../coordinators/coordinator-status.ts';
import { lateIn } from '../coordinators/response-times.ts';
import { withHospitalNames } from '../../common/i18n/hospital-names.ts';
import { renderMessage } from '../../common/i18n/sentence.ts';
import { accountOf } from '../../common/schemas/study/account/study-account.ts';
import { endingSentence } from '../../common/schemas/study/standing.ts';
import type { OfficeHospital, OfficeView } from '../../common/schemas/study/office.ts';
import type { PadShortage } from '../../common/schemas/study/pad-use.ts';
import type { StudyTerms } from '../../common/schemas/study/study.ts';
import type { Presence } from './presence.ts';
import type { SavingTrouble } from './saving.ts';
import type { StudyHistory } from './study-history.ts';
import { fineTuningIn, keptRoundIn } from '../../ml/training/linear/published-model.ts';
import { stageRecordOf } from './participation.ts';

type OfficeViewParts = {
  readonly terms: StudyTerms;
  readonly sentence: string;
  readonly coordinator: AnyCoordinator;
  readonly history: StudyHistory;
  readonly presence: Presence;
  readonly trouble: SavingTrouble | null;
  readonly policy: OfficeView['policy'];
  /** All hospitals of the study, in order. `isTaken` is true if a device is enrolled for the hospital. */
  readonly places: readonly {
    readonly hospital: string;
    readonly isTaken: boolean;
    readonly hasLeft: boolean;
    readonly resetAt: string | undefined;
  }[];
  readonly awaited: readonly string[];
  readonly padShortages: ReadonlyMap<string, PadShortage>;
};

const timeOf = (milliseconds: number): string => new Date(milliseconds).toISOString();

export function officeView(parts: OfficeViewParts): OfficeView {
  const { terms, sentence, coordinator, history, presence, trouble, policy, places, awaited } = parts;
  const { state } = coordinator;
  const { round, rounds, steering, isStarted, waitingSinceMs } = state;
  const isFinished = round > rounds || isCancelled(state);
  const { earlyEnd } = state;
  const shortage = shortageOf(state);
  const deadlineMs = isFinished || shortage ? null : deadlineOf(state);
  const completed = [...history.rounds()];
  const fineTuning = isFinished && completed.length > 0 && fineTuningIn(terms, coordinator.adapter);
  const record = stageRecordOf(terms, state, history);
  const waited = new Set(awaited);
  const lateness = lateIn(state.timings);
  const stateOf = ({ hospital, isTaken, hasLeft }: (typeof places)[number]): OfficeHospital['state'] => {
    if (hasLeft) return 'left';
    if (presence.of(hospital) !== undefined) return 'connected';
    if (steering.excused.includes(hospital)) return 'excused';
    return isTaken ? 'away' : 'invited';
  };
  return {
    study: terms.id,
    state: isFinished ? 'finished' : steering.isPaused ? 'paused' : isStarted ? 'running' : 'waiting',
    sentence,
    round,
    rounds,
    waitingSince: timeOf(waitingSinceMs),
    deadline: deadlineMs === null ? null : timeOf(deadlineMs),
    minimum: terms.minimumHospitals,
    ...(shortage && { shortage }),
    ...(earlyEnd && { earlyEnd }),
    hasModel: hasModel(state),
    policy,
    trouble: trouble && { code: trouble.code, since: timeOf(trouble.sinceMs) },
    hospitals: places.map((place) => {
      const heard = presence.heard(place.hospital);
      const late = place.hasLeft ? undefined : lateness.get(place.hospital);
      const pad = place.hasLeft || isFinished ? undefined : parts.padShortages.get(place.hospital);
      return {
        hospital: place.hospital,
        state: stateOf(place),
        isAwaited: waited.has(place.hospital),
        ...(late && { late: { missed: late.missed, state: late.state } }),
        ...(pad && { pad }),
        ...(place.resetAt !== undefined && { resetAt: place.resetAt }),
        lastHeard: heard === undefined ? null : timeOf(heard.atMs),
        progress: heard?.progress ?? null,
      };
    }),
    completed,
    // The open round is left out, because it is in no model yet and changes with every step.
    ...(record && { record: { ...record, entries: record.entries.filter((entry) => entry.round < round) } }),
    ...(fineTuning && { fineTuning, keptRound: keptRoundIn(coordinator.adapter) }),
    refusals: [...history.refusals()],
  };
}

/** Words the office's account of a study that has ended early or has too few hospitals. Returns null if its progress says all. */
export function describeOutcome(terms: StudyTerms, view: OfficeView): string | null {
  const { cause, ending } = accountOf({ party: 'office', terms, view });
  if (cause.kind === 'too-few') return describeShortage(withHospitalNames(terms, cause.shortage));
  if (ending === null || ending.cause === 'completed') return null;
  const ended = `${renderMessage(endingSentence(withHospitalNames(terms, ending)))}.`;
  return cause.kind === 'ended' ? ended : `${ended} ${view.sentence}`;
}
