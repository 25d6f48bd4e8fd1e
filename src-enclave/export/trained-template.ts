// Builds a chat template that makes other programs produce the prompts that an adapter was trained on. It is written in Jinja for llama.cpp
// and transformers, and in Go's syntax for Ollama, which does not read Jinja (see its docs/modelfile.mdx and docs/template.mdx).

import { templateOf } from '../model/tokenizer/chat-conversation.ts';
import type { ChatFormat } from '../model/tokenizer/chat-format.ts';
import { readChatSource } from '../model/tokenizer/chat-source.ts';
import { renderChat, TemplateRefusal } from '../model/tokenizer/chat-template.ts';
import { ggufChatSource } from '../model/tokenizer/gguf-tokenizer.ts';
import { specOf } from '../protocol/tasks/index.ts';
import { ggufMetadata } from './base-files.ts';
import type { Trained } from './export-parts.ts';

export type TrainedTemplate = {
  readonly jinja: string;
  /** Renders the prompt for a conversation with these roles, with `mark` as the content of each message. */
  readonly prompt: (...roles: readonly string[]) => string;
  /** The tokenizer's beginning-of-sequence token. Null if there is none, or if the training texts did not begin with it. */
  readonly start: { readonly id: number; readonly text: string } | null;
  /** The ids of the stop tokens. The token that ends a response in training comes first. */
  readonly endIds: readonly number[];
};

const mark = 'SAID7f3a';
/** Quotes text for a template. A JSON string literal is also valid in Jinja and in Go. */
const literal = (text: string): string => (text === '' ? '' : `{{ ${JSON.stringify(text)} }}`);

export function trainedTemplate({ checkpoint, sidecar }: Pick<Trained, 'checkpoint' | 'sidecar'>): TrainedTemplate {
  const tokenizer = checkpoint.tokenizer();
  const metadata = ggufMetadata(checkpoint);
  const source = metadata === null ? readChatSource(checkpoint.path) : ggufChatSource(metadata);
  const render = (template: string, roles: readonly string[]): string =>
    renderChat(template, {
      messages: roles.map((role) => ({ role, content: mark })),
      add_generation_prompt: true,
      bos_token: source.bosToken,
      eos_token: source.eosToken,
    });
  // Training gives the template no current date, so Llama 3.2 uses a fixed one. The exported template must do the same.
  let jinja = templateOf(source, (token) => tokenizer.tokenId(token) !== null).replaceAll(
    'strftime_now is defined',
    'false',
  );
  const format = tokenizer.chat();
  const input = sidecar && specOf(sidecar.task).input;
  if (sidecar?.system !== undefined) jinja = withSystem(jinja, sidecar.system);
  else if (input === 'question' && render(jinja, ['user']) !== format.before + mark + format.between)
    jinja = templateFromFormat(format);
  const [id] = tokenizer.encode('', { addSpecialTokens: true }).ids;
  const [first] = tokenizer.encode(render(jinja, ['user']), { addSpecialTokens: false }).ids;
  return {
    jinja,
    prompt: (...roles) => render(jinja, roles),
    start:
      id !== undefined && (id === first || input === 'text')
        ? { id, text: tokenizer.decode([id], { keepSpecial: true }) }
        : null,
    endIds: [...new Set([format.endId ?? [], checkpoint.config.eosTokenIds].flat())],
  };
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

/**
 * Derives Ollama's template from the text that the Jinja template puts between turns. The start token is omitted, because Ollama adds it.
 */
export function ollamaTemplate({ prompt, start }: TrainedTemplate): string {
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
  return (
    `{{ if .System }}${system[0]}{{ .System }}${system[1]}{{ else }}${opening}{{ end }}` +
    '{{ range $i, $turn := .Messages }}{{ $isLast := eq (len (slice $.Messages $i)) 1 }}' +
    `{{ if eq .Role "user" }}{{ .Content }}{{ if $isLast }}${inviting}{{ else }}${toAnswer}{{ end }}` +
    `{{ else if eq .Role "assistant" }}{{ .Content }}{{ if not $isLast }}${toQuestion}{{ end }}{{ end }}{{ end }}`
  );
}
