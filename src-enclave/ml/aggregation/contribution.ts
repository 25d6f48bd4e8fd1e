// Defines a hospital's contribution to a round, and the checks that all aggregation rules share. Contributions are sorted by participant
// id, so the order of arrival cannot change the result.

import { elementCount, type NamedTensors } from '../../common/base/named-tensors.ts';

export type Contribution = {
  readonly participant: string;
  /** The number of training examples behind these tensors, which is the contribution's weight. It must be a positive integer. */
  readonly examples: number;
  /** This may be a getter that reads from disk on every access, so read it only once per pass. */
  readonly tensors: NamedTensors;
};

/**
 * Thrown if contributions cannot be aggregated: tensor names or shapes differ, an id occurs twice, or an example count is not a positive
 * integer.
 */
export class AggregationError extends Error {
  override readonly name = 'AggregationError';
  readonly participant: string;

  constructor(participant: string, message: string) {
    super(message);
    this.participant = participant;
  }
}

/**
 * Validates the contributions and sorts them by id. Ids are compared by code unit, so the order is the same on every machine.
 * @throws AggregationError; RangeError for an empty list.
 */
export function inOrderOfIds(contributions: readonly Contribution[]): readonly Contribution[] {
  const ordered = [...contributions].sort((left, right) => (left.participant < right.participant ? -1 : 1));
  if (ordered.length === 0) throw new RangeError('there are no contributions to aggregate');
  for (const [index, { participant, examples }] of ordered.entries()) {
    if (participant === ordered[index - 1]?.participant)
      throw new AggregationError(participant, `${participant} sent two contributions`);
    if (!Number.isSafeInteger(examples) || examples < 1)
      throw new AggregationError(participant, `${participant} reported an invalid number of examples: ${examples}`);
  }
  return ordered;
}

/** @throws AggregationError unless each tensor has as many values as its shape requires, and the names and shapes match `first`. */
export function expectTensorsAs(
  first: ReadonlyMap<string, { readonly shape: readonly number[] }>,
  { participant, tensors }: { readonly participant: string; readonly tensors: NamedTensors },
): void {
  const refuse = (message: string): AggregationError => new AggregationError(participant, message);
  for (const [name, { shape, values }] of tensors)
    if (elementCount(shape) !== values.length)
      throw refuse(
        `tensor ${name} from ${participant} has ${values.length} values, but its shape is ${shape.join(' x ')}`,
      );
  if (tensors.size !== first.size)
    throw refuse(`the tensor names from ${participant} differ from those of the other participants`);
  for (const [name, { shape }] of first) {
    const own = tensors.get(name);
    if (own === undefined)
      throw refuse(`the tensor names from ${participant} differ from those of the other participants`);
    if (own.shape.length !== shape.length || own.shape.some((size, axis) => size !== shape[axis]))
      throw refuse(`tensor ${name} from ${participant} has a different shape than in the other contributions`);
  }
}
