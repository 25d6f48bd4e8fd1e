// Positions end-of-line labels so that they do not overlap, keep their order, stay inside the plot and lie as close to their lines as
// possible. It uses the pool adjacent violators algorithm, which gives the least-squares solution in one pass.

type LabelRequest = {
  readonly id: string;
  /** The y position of the line's end, in pixels from the top. */
  readonly y: number;
};

type PlacedLabel = { readonly id: string; readonly y: number };

type Block = { readonly members: readonly LabelRequest[]; readonly offsetSum: number };

/** @param gap The minimum distance between the centres of adjacent labels. */
export function placeLabels(
  wishes: readonly LabelRequest[],
  top: number,
  bottom: number,
  gap: number,
): readonly PlacedLabel[] {
  const sorted = [...wishes].sort((left, right) => left.y - right.y);
  // If the labels do not fit at this gap, they move closer together rather than leave the plot.
  const room = sorted.length < 2 ? gap : Math.min(gap, (bottom - top) / (sorted.length - 1));
  const blocks: Block[] = [];
  for (const wish of sorted) {
    let block: Block = { members: [wish], offsetSum: wish.y };
    for (let previous = blocks.at(-1); previous !== undefined; previous = blocks.at(-1)) {
      if (start(previous, room) + previous.members.length * room <= start(block, room)) break;
      blocks.pop();
      block = join(previous, block);
    }
    blocks.push(block);
  }
  return spread(blocks, top, bottom, room);
}

/** Returns the position of a block's first label, such that the block is centred on the mean of its members' preferred positions. */
function start({ members, offsetSum }: Block, gap: number): number {
  return offsetSum / members.length - ((members.length - 1) * gap) / 2;
}

function join(left: Block, right: Block): Block {
  return { members: [...left.members, ...right.members], offsetSum: left.offsetSum + right.offsetSum };
}

/** Moves the labels inside the plot while keeping them `gap` apart. */
function spread(blocks: readonly Block[], top: number, bottom: number, gap: number): readonly PlacedLabel[] {
  const wanted = blocks.flatMap((block) => {
    const first = start(block, gap);
    return block.members.map(({ id }, index) => ({ id, y: first + index * gap }));
  });
  const downwards: PlacedLabel[] = [];
  for (const { id, y } of wanted) {
    const above = downwards.at(-1);
    downwards.push({ id, y: Math.max(y, above === undefined ? top : above.y + gap) });
  }
  const upwards: PlacedLabel[] = [];
  for (const { id, y } of downwards.toReversed()) {
    const below = upwards.at(-1);
    upwards.push({ id, y: Math.min(y, below === undefined ? bottom : below.y - gap) });
  }
  return upwards.toReversed();
}
