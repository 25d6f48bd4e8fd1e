// Lists the notes on a file that only say what was done as it should be. They are recorded like warnings, but nobody needs to act on them.

const remarkCodes = new Set([
  'annotators-agree',
  'annotators-curated',
  'decoded',
  'deleted',
  'entered-in-error',
  'escapes',
  'file-table',
  'footer-rows',
  'formula-cells',
  'header-again',
  'hidden-rows-read',
  'labels-others',
  'last-layer-left-out',
  'lines-joined',
  'marked-up',
  'notes-joined',
  'offsets-bytes',
  'offsets-graphemes',
  'older-versions',
  'page-heads',
  'page-rows',
  'repeating-forms',
  'responses-excluded',
  'rows-drawn',
  'rows-excluded',
  'rows-on-disk',
  'saved-twice',
]);

export const isReadingRemark = (code: string | undefined): boolean => code !== undefined && remarkCodes.has(code);
