// Chooses the queue from which the review view takes its letters.

import type { ReactElement } from 'react';
import type { ReviewQueue } from '../../app/places.ts';
import { useApp } from '../../app/use-app.ts';
import { DatasetScreen } from '../data/dataset-screen.tsx';
import { isLabelledInApp } from '../labels/review.ts';
import { FormQueue } from './form-queue.tsx';
import { LabellingQueue } from './labelling-queue.tsx';
import { SecondQueue } from './second-queue.tsx';
import { TableQueue } from './table-queue.tsx';

type ReviewScreenProps = { readonly dataset: string; readonly queue: ReviewQueue | undefined };

export function ReviewScreen({ dataset, queue }: ReviewScreenProps): ReactElement {
  const entry = useApp(({ registered }) => registered?.find(({ card }) => card.dataset === dataset));
  // The dataset's page offers to unlock the vault, or explains what is missing.
  if (entry?.state !== 'ready') return <DatasetScreen name={dataset} tab="details" />;
  if (queue === 'second') return <SecondQueue entry={entry} />;
  if (queue === undefined && entry.card.form) return <FormQueue card={entry.card} />;
  if (queue === undefined && isLabelledInApp(entry.card)) return <LabellingQueue card={entry.card} />;
  return <TableQueue entry={entry} />;
}
