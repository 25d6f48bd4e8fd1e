// Writes the date and the reasoning mode into a chat template, so that a prompt is the same on every day and in every program. transformers
// supplies both as variables (`strftime_now` and `enable_thinking`, in utils/chat_template_utils.py and `apply_chat_template`).

import type { ChatSource } from './chat-format.ts';

/** The fields of Python's strftime for 1 January 2026. Stored adapters were trained with this date, so it must never change. */
const dateFields: Readonly<Record<string, string>> = {
  Y: '2026',
  y: '26',
  m: '01',
  '-m': '1',
  B: 'January',
  b: 'Jan',
  d: '01',
  '-d': '1',
  A: 'Thursday',
  a: 'Thu',
  H: '00',
  M: '00',
  S: '00',
  '%': '%',
};

const dateCall = /\bstrftime_now\(\s*(["'])([^"'\\]*)\1\s*\)/g;

const fixedDate = (format: string): string =>
  format.replaceAll(/%(-?.)/g, (whole, field: string) => dateFields[field] ?? whole);

/**
 * Returns the source with a fixed date, if its template needs one, as those of SmolLM3 and Granite 3.3 do. Such a template also reasons only
 * if `isThinking` is set. Any other template is unchanged, because adapters were trained with its defaults: Llama 3 tests for a clock, and
 * has a date of its own.
 */
export function withFixedTemplate(source: ChatSource, isThinking: boolean): ChatSource {
  const { template } = source;
  if (template === null || /\bstrftime_now is (?:not )?defined/.test(template)) return source;
  const dated = template.replaceAll(dateCall, (_call, _quote, format: string) => JSON.stringify(fixedDate(format)));
  if (dated === template) return source;
  const mode = template.includes('enable_thinking') ? `{% set enable_thinking = ${isThinking} %}{{ '' }}` : '';
  return { ...source, template: mode + dated };
}
