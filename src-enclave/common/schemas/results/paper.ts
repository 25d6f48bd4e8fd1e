// The blocks of a report for a journal, which the editor, the HTML file and the Word file all render. They are the part of
// reports/render/blocks.ts that is sent to the app, and hold counts, metrics, settings and what the authors typed, but no record text.

import { z } from 'zod';

/** The texts that the authors can edit. The ids are stored, so they must not be renamed. */
export const paperFields = [
  'title',
  'authors',
  'abstract',
  'background',
  'objectives',
  'data',
  'outcome',
  'annotation',
  'sampleSize',
  'model',
  'analysis',
  'fairness',
  'ethics',
  'participants',
  'interpretation',
  'limitations',
  'funding',
  'registration',
  'availability',
  'involvement',
] as const;
export const paperFieldSchema = z.enum(paperFields);
export type PaperField = z.infer<typeof paperFieldSchema>;

export const maxPaperTextLength = 20_000;

/** The authors' texts by field. A field without an entry shows its generated text. */
export type PaperTexts = Readonly<Record<string, string>>;

/** A change to one field. A null `text` restores the generated text. */
export const paperEditSchema = z.object({
  field: paperFieldSchema,
  text: z.string().max(maxPaperTextLength).nullable(),
});
export type PaperEdit = z.infer<typeof paperEditSchema>;

/** `label` is the word for "Table" or "Figure" in the report's language. */
const captioned = { label: z.string(), number: z.int().positive(), caption: z.string() };

const blockSchema = z.discriminatedUnion('kind', [
  /** A `notice` says that the results are not those of a real study. A `reference` is an entry of the reference list. */
  z.object({ kind: z.enum(['paragraph', 'notice', 'reference']), text: z.string() }),
  z.object({
    kind: z.literal('field'),
    field: paperFieldSchema,
    label: z.string(),
    /** What the reporting checklist expects in this field. */
    hint: z.string(),
    generated: z.string(),
    /** What the authors typed, or null if they have not changed the generated text. */
    typed: z.string().nullable(),
    /** What an exported file shows if the field is empty. */
    placeholder: z.string(),
  }),
  z.object({
    kind: z.literal('table'),
    ...captioned,
    head: z.array(z.string()),
    /** The first cell of each row is its header. */
    rows: z.array(z.array(z.string())),
    /** The number of columns at the left that hold words. The others hold numbers. */
    textColumns: z.int().positive(),
    note: z.string(),
  }),
  z.object({ kind: z.literal('figure'), ...captioned, fileName: z.string(), svg: z.string() }),
]);
export type PaperBlock = z.infer<typeof blockSchema>;
export type BlockOf<Kind extends PaperBlock['kind']> = Extract<PaperBlock, { kind: Kind }>;

export const paperSchema = z.object({
  /** The title, the authors and any notice. */
  front: z.array(blockSchema),
  sections: z.array(
    z.object({
      heading: z.string(),
      /** A part without a heading continues directly under the section's heading. */
      parts: z.array(z.object({ heading: z.string().nullable(), blocks: z.array(blockSchema) })),
    }),
  ),
});
export type Paper = z.infer<typeof paperSchema>;

export const paperFormats = ['word', 'html'] as const;
export type PaperFormat = (typeof paperFormats)[number];
