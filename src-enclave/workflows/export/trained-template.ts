// Builds a chat template that makes other programs produce the prompts that an adapter was trained on. It is written in Jinja for llama.cpp
// and transformers, and in Go's syntax for Ollama, which does not read Jinja (see its docs/modelfile.mdx and docs/template.mdx).

import { isDeepStrictEqual } from 'node:util';

import { failureFor } from '../../common/i18n/failure-messages.ts';
import { completionStart } from '../../ml/model/objectives/next-token.ts';
import { templateOf } from '../../ml/model/tokenizer/chat-conversation.ts';
import type { ChatFormat, ChatSource } from '../../ml/model/tokenizer/chat-format.ts';
import { readChatSource } from '../../ml/model/tokenizer/chat-source.ts';
import { renderChat, TemplateRefusal } from '../../ml/model/tokenizer/chat-template.ts';
import { withFixedTemplate } from '../../ml/model/tokenizer/fixed-template.ts';
import { ggufChatSource } from '../../ml/model/tokenizer/gguf-tokenizer.ts';
import { specOf } from '../../common/schemas/tasks/index.ts';
import { askedText } from '../runs/predict/encode-prompt.ts';
import { ggufMetadata } from './base-files.ts';
import type { Trained } from './export-parts.ts';

export type TrainedTemplate = {
  readonly jinja: string;
  /** Renders the prompt for a conversation with these roles, with `mark` as the content of each message. */
  readonly prompt: (...roles: readonly string[]) => string;
  /** True if the template removes the white space around a message. */
  readonly trims: boolean;
  /** The tokenizer's beginning-of-sequence token. Null if there is none, or if the training texts did not begin with it. */
  readonly start: { readonly id: number; readonly text: string } | null;
  /** The ids of the stop tokens. The token that ends a response in training comes first. */
  readonly endIds: readonly number[];
};

const mark = 'SAID7f3a';
const responseMark = 'RESPONSE7f3a';
/** Quotes text for a template. A JSON string literal is also valid in Jinja and in Go. */
const literal = (text: string): string => (text === '' ? '' : `{{ ${JSON.stringify(text)} }}`);

export function trainedTemplate({ checkpoint, sidecar }: Pick<Trained, 'checkpoint' | 'sidecar'>): TrainedTemplate {
  const tokenizer = checkpoint.tokenizer();
  const metadata = ggufMetadata(checkpoint);
  const stored = metadata === null ? readChatSource(checkpoint.path) : ggufChatSource(metadata);
  const source = withFixedTemplate(stored, sidecar?.thinking === true);
  const render = (template: string, roles: readonly string[], content = mark): string =>
    renderChat(template, {
      messages: roles.map((role) => ({ role, content })),
      add_generation_prompt: true,
      bos_token: source.bosToken,
      eos_token: source.eosToken,
    });
  const idsOf = (text: string): readonly number[] => tokenizer.encode(text, { addSpecialTokens: false }).ids;
  const [id] = tokenizer.encode('', { addSpecialTokens: true }).ids;
  const start = id === undefined ? null : { id, text: tokenizer.decode([id], { keepSpecial: true }) };
  const format = tokenizer.chat();
  const published = selfContained(
    templateOf(source, (token) => tokenizer.tokenId(token) !== null),
    source,
  );

  /** Returns the first template whose prompt has the token ids that Cloister itself gives the model. */
  function matching(trained: NonNullable<typeof sidecar>): string {
    const { input } = specOf(trained.task);
    if (input === 'text') return plainTextTemplate(start?.text ?? '');
    const asked = askedText(mark, checkpoint, trained);
    const isTrained = (prompt: string): boolean =>
      isDeepStrictEqual(idsOf(prompt), Array.from(asked.ids).slice(0, completionStart(asked)));
    const own = trained.system === undefined ? published : withSystem(published, trained.system);
    if (isTrained(render(own, ['user']))) return own;
    // The text before a response can end with a space or an empty reasoning block that the model writes itself.
    const whole = render(upToResponse(own, ''), ['user']);
    for (let end = whole.length; end >= whole.lastIndexOf(mark) + mark.length; end--)
      if (isTrained(whole.slice(0, end))) return upToResponse(own, whole.slice(end));
    const rebuilt = templateFromFormat(trained.thinking ? format.reasoning.format : format);
    if (isTrained(render(rebuilt, ['user']))) return rebuilt;
    throw failureFor('model-unsupported', 'exportTemplateDiffers');
  }

  const jinja = sidecar === null ? published : matching(sidecar);
  return {
    jinja,
    prompt: (...roles) => render(jinja, roles),
    trims: render(jinja, ['user'], ` ${mark}\n`) === render(jinja, ['user']),
    start: id === idsOf(render(jinja, ['user']))[0] ? start : null,
    endIds: [...new Set([format.endId ?? [], checkpoint.config.eosTokenIds].flat())],
  };
}

/**
 * Fixes the values that a server would supply differently from training. Training gives no current date, so Llama 3.1 and 3.2 use a fixed
 * one, and llama.cpp substitutes its own tokens for `bos_token` and `eos_token`.
 */
function selfContained(template: string, { bosToken, eosToken }: ChatSource): string {
  const tokens = Object.entries({ bos_token: bosToken, eos_token: eosToken })
    .filter(([name]) => template.includes(name))
    .map(([name, token]) => `{% set ${name} = ${JSON.stringify(token)} %}{{ '' }}`);
  return tokens.join('') + template.replaceAll(/\b(?:strftime_now|date_string) is defined/g, 'false');
}

/** The template of a model that continues plain text, which passes the messages through. */
const plainTextTemplate = (start: string): string =>
  `${literal(start)}{% for message in messages %}{% if not loop.first %}${literal('\n\n')}{% endif %}{{ message['content'] }}{% endfor %}`;

/**
 * Returns a template whose prompt is the text that `template` writes before a response, less `omitted` at its end. Training uses that text,
 * which can differ from the template's own generation prompt: Qwen3's lacks the empty reasoning block, and DeepSeek-R1's opens a block.
 */
function upToResponse(template: string, omitted: string): string {
  const response = `{'role': 'assistant', 'content': '${responseMark}'}`;
  return (
    `{% if add_generation_prompt %}{% set messages = messages + [${response}] %}{% endif %}{% set add_generation_prompt = false %}` +
    `{% set rendered %}{{ '' }}${template.replace(/\n$/, '')}{{ '' }}{% endset %}` +
    `{{ rendered.split(${JSON.stringify(omitted + responseMark)})[0] }}`
  );
}

/** Returns a template that adds the system prompt to conversations that do not have their own. */
function withSystem(template: string, system: string): string {
  const turn = `{'role': 'system', 'content': ${JSON.stringify(system)} }`;
  return `{% if messages[0]['role'] != 'system' %}{% set messages = [${turn}] + messages %}{% endif %}{{ '' }}${template}`;
}

/**
 * Builds a template from the chat format. Single questions are trained without the default system turn that some templates add (see
 * chat-format.ts).
 */
function templateFromFormat({ before, between, lead, after }: ChatFormat): string {
  const said = (opening: string, closing: string): string =>
    `${literal(opening)}{{ message['content'] }}${literal(closing)}`;
  const isChatMl = before.startsWith('<|im_start|>user');
  const [closing, inviting] = between.startsWith(after) ? [after, between.slice(after.length)] : ['', between];
  return (
    "{% for message in messages %}{% if message['role'] == 'system' %}" +
    (isChatMl ? said('<|im_start|>system\n', after) : said('', '\n\n')) +
    `{% elif message['role'] == 'assistant' %}${said(inviting + lead, after)}{% else %}${said(before, closing)}` +
    `{% endif %}{% endfor %}{% if add_generation_prompt %}${literal(inviting)}{% endif %}`
  );
}

/** Ollama's templates have no function that trims a text, so this one removes the white space at either end, one byte at a time. */
const trimInGo =
  '{{ define "trim" }}{{ if . }}{{ $last := len (slice . 1) }}{{ if le (index . 0) 32 }}{{ template "trim" (slice . 1) }}' +
  '{{ else if le (index . $last) 32 }}{{ template "trim" (slice . 0 $last) }}{{ else }}{{ . }}{{ end }}{{ end }}{{ end }}';

/**
 * Derives Ollama's template from the text that the Jinja template puts between turns. The start token is omitted, because Ollama adds it.
 */
export function ollamaTemplate({ prompt, start, trims }: TrainedTemplate): string {
  const around = (...roles: readonly string[]): readonly string[] => {
    const text = prompt(...roles);
    return (start && text.startsWith(start.text) ? text.slice(start.text.length) : text).split(mark).map(literal);
  };
  const [opening, toAnswer, toQuestion, inviting] = around('user', 'assistant', 'user');
  let system = [opening, literal('\n\n')];
  try {
    const found = around('system', 'user');
    if (found.length === 3) system = [...found];
  } catch (error) {
    // If the model does not support system turns, the system text goes before the first question.
    if (!(error instanceof TemplateRefusal)) throw error;
  }
  const content = trims ? '{{ template "trim" .Content }}' : '{{ .Content }}';
  return (
    (trims ? trimInGo : '') +
    `{{ if .System }}${system[0]}{{ .System }}${system[1]}{{ else }}${opening}{{ end }}` +
    '{{ range $i, $turn := .Messages }}{{ $isLast := eq (len (slice $.Messages $i)) 1 }}' +
    `{{ if eq .Role "user" }}${content}{{ if $isLast }}${inviting}{{ else }}${toAnswer}{{ end }}` +
    `{{ else if eq .Role "assistant" }}${content}{{ if not $isLast }}${toQuestion}{{ end }}{{ end }}{{ end }}`
  );
}
