// Renders chat templates, the Jinja text that comes with a model and defines how conversations are formatted for it. Rendering is done by
// @huggingface/jinja. Templates are untrusted, so this file limits what they can access.

import { Environment, Interpreter, parse, tokenize } from '@huggingface/jinja';

import { Failure } from '../../../common/base/failure.ts';
import { failureFor, failureMessage } from '../../../common/i18n/failure-messages.ts';

const MAX_TEMPLATE = 1_000_000;
const MAX_RANGE = 10_000;

type ChatMessage = { readonly role: string; readonly content: string };

type TemplateVariables = {
  readonly messages: readonly ChatMessage[];
  /** If true, the text ends with the opening of an assistant turn. */
  readonly add_generation_prompt: boolean;
  readonly bos_token?: string;
  readonly eos_token?: string;
  readonly tools?: unknown;
};

/** The template itself rejected the conversation by calling `raise_exception`. */
export class TemplateRefusal extends Failure {
  readonly reason: string;
  constructor(reason: string) {
    super('model-unsupported', failureMessage('templateUnusable', { reason }));
    this.reason = reason;
  }
}

/** Caches the most recently parsed template, because every row of a dataset uses the same one. */
const parsed = new Map<string, ReturnType<typeof parse>>();

/**
 * Renders a conversation with a template. `strftime_now` is not provided, so the result never depends on the date (fixed-template.ts).
 * @throws Failure model-unsupported if the template cannot be parsed or rejects the conversation.
 */
export function renderChat(template: string, variables: TemplateVariables): string {
  if (template.length > MAX_TEMPLATE) throw unusable('it is too long');
  const environment = new Environment();
  const values = {
    true: true,
    false: false,
    none: null,
    True: true,
    False: false,
    None: null,
    range: boundedRange,
    raise_exception: (message: unknown) => {
      throw new TemplateRefusal(String(message).slice(0, 120));
    },
    ...variables,
  };
  for (const [name, value] of Object.entries(values)) environment.set(name, value);
  try {
    const program = parsed.get(template) ?? parse(tokenize(template, { lstrip_blocks: true, trim_blocks: true }));
    parsed.clear();
    parsed.set(template, program);
    return String(new Interpreter(environment).run(program).value);
  } catch (error) {
    if (error instanceof TemplateRefusal) throw error;
    // The library throws plain errors of every kind for what it cannot render.
    throw unusable(error instanceof Error ? error.message.slice(0, 120) : 'rendering failed', error);
  }
}

function boundedRange(start: number, stop?: number, step = 1): number[] {
  const [from, to] = stop === undefined ? [0, start] : [start, stop];
  const length = Math.max(0, Math.ceil((to - from) / step));
  if (!(length <= MAX_RANGE)) throw new RangeError('a range() in the template is too long');
  return Array.from({ length }, (_, index) => from + index * step);
}

function unusable(reason: string, cause?: unknown): Failure {
  return failureFor('model-unsupported', 'templateUnusable', { reason }, { cause });
}
