// Enforces the schedule of the approved terms on a hospital's responses: the conditions of each stage, the order of the stages, one
// response for each step, and the maximum numbers. A request that was answered before is not counted again, because the response is a
// function of the request and reveals nothing new. That is what lets a restarted server repeat its last steps.

import type { Failure } from '../../common/base/failure.ts';
import { sumOf } from '../../common/base/sums.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import type { DisclosureKind } from '../../common/schemas/study/disclosures.ts';
import { assumedRows, maxGradients, type ResponseLimits } from '../../common/schemas/study/response-limits.ts';
import { decodeTerms, type StudyTerms } from '../../common/schemas/study/study.ts';
import { responseLimitsOf } from '../../ml/recipe/response-limits.ts';
import { stages, type ResponseJournal, type StudyResponse } from './response-journal.ts';

export const beyondTerms = (what: string): Failure =>
  failureFor('contribution-refused', 'serverBrokeSchedule', { what });

const placeOf = ({ round, stage, index }: StudyResponse): string => `${round} ${stage} ${index}`;

const compare = (left: StudyResponse, right: StudyResponse): number =>
  left.round - right.round || stages.indexOf(left.stage) - stages.indexOf(right.stage) || left.index - right.index;

/** These stages take many different sums at one place. */
const hasManySums = ({ stage }: StudyResponse): boolean => stage === 'linear' || stage === 'selection';

export class StudySchedule {
  readonly #terms: StudyTerms;
  readonly #limits: ResponseLimits;
  readonly #journal: ResponseJournal;
  readonly #byPlace = new Map<string, readonly StudyResponse[]>();
  readonly #byStage = new Map<StudyResponse['stage'], number>();
  readonly #byKind = new Map<DisclosureKind, number>();
  #last: StudyResponse | undefined;
  #linearStage: StudyResponse['linearStage'];
  #batch: StudyResponse['batch'];
  #rollbacks = 0;
  #studyRows = 0;
  /** An honest server goes back only after a restart, which ends the connection. */
  #isNewConnection = true;

  constructor(terms: StudyTerms, journal: ResponseJournal) {
    this.#terms = terms;
    this.#limits = terms.limits ?? responseLimitsOf(terms);
    this.#journal = journal;
    for (const response of journal.earlier) this.#remember(response);
  }

  /** The number of different requests that were answered with each disclosure, including those before a restart. */
  get counts(): ReadonlyMap<DisclosureKind, number> {
    return this.#byKind;
  }

  beginConnection(): void {
    this.#isNewConnection = true;
  }

  /**
   * Checks a response and journals it. It must not be sent before this resolves, and calls must not overlap.
   * @param memberRows The row counts that the hospitals in a step's secure sum have authenticated.
   * @throws Failure contribution-refused, disk-full, no-permission.
   */
  async admit(asked: StudyResponse, memberRows: ReadonlyMap<string, number>): Promise<void> {
    const earlier = this.#byPlace.get(placeOf(asked)) ?? [];
    if (earlier.some((one) => one.request === asked.request && one.contributors === asked.contributors)) return;
    const response: StudyResponse = {
      ...asked,
      ...(asked.kind === 'gradient' && { studyRows: this.#rowsWith(memberRows) }),
      ...(this.#goesBack(asked) && { isRollback: true }),
    };
    const problem = [
      ...this.#conditionProblems(response, earlier),
      ...this.#orderProblems(response),
      ...this.#numberProblems(response, earlier),
    ].find((one) => one !== false);
    if (problem !== undefined) throw beyondTerms(problem);
    await this.#journal.append(response);
    this.#remember(response);
    this.#isNewConnection = false;
  }

  /**
   * The server plans the steps once, for the hospitals that it starts with. Those are all in the first step, so only a hospital that joins
   * later or has no secure aggregation needs to assume row counts.
   */
  #rowsWith(memberRows: ReadonlyMap<string, number>): number {
    const unknown = this.#studyRows > 0 ? [] : this.#terms.hospitals.filter((id) => !memberRows.has(id));
    return Math.max(this.#studyRows, sumOf([...memberRows.values()]) + assumedRows * unknown.length);
  }

  #goesBack(next: StudyResponse): boolean {
    const order = this.#last ? compare(next, this.#last) : 1;
    return order < 0 || (order === 0 && !hasManySums(next) && next.request !== this.#last?.request);
  }

  #conditionProblems(next: StudyResponse, earlier: readonly StudyResponse[]): readonly (string | false)[] {
    const { stage, round, index, linearStage } = next;
    const { rounds, steps, isLinearOnly } = decodeTerms(this.#terms);
    const isOpening = stage === 'linear' || stage === 'count' || stage === 'head';
    const headSteps = steps?.head?.steps ?? 0;
    return [
      round > rounds && `asked for round ${round} of a study with ${rounds} rounds`,
      isOpening && round > 1 && `asked in round ${round} for data that belongs to round 1`,
      stage === 'head' && index >= headSteps && `asked for more than ${headSteps} steps of the classification head`,
      stage === 'linear' && this.#linearStage !== undefined && 'went back to the linear stage after training had begun',
      linearStage !== undefined &&
        linearStage !== (this.#linearStage ?? linearStage) &&
        'treated the linear stage both as completed and as abandoned',
      linearStage === 'fitted' && isLinearOnly && 'asked for fine-tuning in a study that ends with the linear stage',
      stage !== 'test' && this.#byStage.has('test') && 'asked for more training after the test results',
      stage === 'test' &&
        earlier.some(({ request }) => request !== next.request) &&
        'asked for the test results of a second model',
    ];
  }

  #orderProblems({ isRollback, batch }: StudyResponse): readonly (string | false)[] {
    const { rollbacks } = this.#limits;
    if (!isRollback) return [batch !== undefined && batch !== (this.#batch ?? batch) && 'changed the batch size'];
    return [
      !this.#isNewConnection && 'sent a new request for a step or stage that was already over',
      this.#rollbacks >= rollbacks && `went back to an earlier step more than ${rollbacks} times`,
    ];
  }

  #numberProblems(next: StudyResponse, earlier: readonly StudyResponse[]): readonly (string | false)[] {
    const { linearSums, validationSums, repeats } = this.#limits;
    const answered = this.#byStage.get(next.stage) ?? 0;
    const gradients = maxGradients(this.#limits, next.studyRows ?? 0);
    const ofOthers = earlier.map((one) => one.contributors).filter((one) => one !== next.contributors);
    return [
      (hasManySums(next) ? new Set(ofOthers).size : earlier.length) > repeats &&
        `repeated a step or stage more than ${repeats} times`,
      next.kind === 'gradient' && answered >= gradients && `asked for more than ${gradients} gradients`,
      next.stage === 'linear' && answered >= linearSums && `asked for more than ${linearSums} sums in the linear stage`,
      next.stage === 'selection' &&
        earlier.length - ofOthers.length >= validationSums &&
        `asked for more than ${validationSums} sums over the validation set in one round`,
    ];
  }

  #remember(response: StudyResponse): void {
    const [place, { stage, kind }] = [placeOf(response), response];
    this.#byPlace.set(place, [...(this.#byPlace.get(place) ?? []), response]);
    this.#byStage.set(stage, (this.#byStage.get(stage) ?? 0) + 1);
    this.#byKind.set(kind, (this.#byKind.get(kind) ?? 0) + 1);
    this.#last = response;
    // A server that goes back may plan its steps again.
    this.#batch = response.batch ?? (response.isRollback ? undefined : this.#batch);
    this.#linearStage ??= response.linearStage;
    this.#studyRows = response.studyRows ?? this.#studyRows;
    if (response.isRollback) this.#rollbacks++;
  }
}
