// The schemas of the types in label-values.ts. They have their own file because `--help` loads that one and must not load zod.

import { z } from 'zod';
import { maxValueLength, valueMeanings } from './label-values.ts';

export const labelValuesSchema = z.record(z.string().min(1).max(maxValueLength), z.enum(valueMeanings));

export const valueQuestionSchema = z.object({ column: z.string(), value: z.string(), rows: z.int().nonnegative() });
