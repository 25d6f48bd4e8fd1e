// Checks a hospital's pad book against the study's terms before any of it is used.

import { readPadBookStatus } from '../../security/channel/pad-book.ts';
import type { HospitalEvent } from '../../common/schemas/study/hospital-events.ts';
import { padUseOf } from '../../common/schemas/study/pad-use.ts';
import { decodeTerms, summedStageOf } from '../../common/schemas/study/study.ts';
import { padBytesNeeded } from '../../ml/recipe/pad-need.ts';
import { formatBytes, formatCount } from '../../reports/format.ts';
import type { Opened } from './open-study-resources.ts';

/** A book of the stated size still counts as large enough after one connection, such as that for the feasibility counts. */
const toleranceBytes = 2e6;

/**
 * Reports how long the pad book will last. If it might not last for the whole study, the hospital declines the linear stage, which would
 * otherwise use up the pads that training needs.
 */
export async function* checkPadSupply({ invitation, job, folder, model }: Opened): AsyncGenerator<HospitalEvent> {
  const { terms, validates } = invitation;
  // A virtual hospital, which is assigned its rows, gets a new book whenever it needs one.
  if (terms.channel !== 'pad' || job.padFolder === null || job.data.rows !== null) return;
  const { send, receive } = (await readPadBookStatus(job.padFolder)).left;
  const left = Math.min(send, receive);
  const { bytes, each } = padUseOf(terms);
  const count = Math.floor(left / bytes);
  if (decodeTerms(terms).mode !== 'split')
    yield {
      kind: 'status',
      message: `The pad book has enough one-time pads for about ${formatCount(count)} ${each}${count === 1 ? '' : 's'} at ${formatBytes(bytes)} in each direction. Each new connection uses about 1 MB more.`,
    };
  if (validates || summedStageOf(terms) === undefined || (await folder.linear.read()) !== null) return;
  const needed = padBytesNeeded(terms, model.train.length);
  if (left + toleranceBytes >= needed) return;
  // Nothing can replace the linear extractor, so its stage is attempted anyway.
  const declines = terms.recipe.form === undefined;
  if (declines) folder.declineLinearStage();
  const outcome = declines
    ? 'This hospital therefore declines the linear stage. If that stage is still to come, the whole study trains without it and may be much less accurate.'
    : 'If it runs out, join again with a new pad book.';
  yield {
    kind: 'warning',
    code: 'pad-book-small',
    message: `The pad book has ${formatBytes(left)} left, but this study may need ${formatBytes(needed)}. ${outcome}`,
  };
}
