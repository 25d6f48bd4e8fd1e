// Represents a conversation as one plain text, in which each turn follows a line that names its role. It can then be stored, redacted,
// shown and compared like any other text, and is parsed into messages again only to apply a chat template.

export type Role = 'system' | 'user' | 'assistant';
export type Message = {
  readonly role: Role;
  readonly content: string;
  /** Marks an assistant turn that serves as context and is not trained on (see readers/chat-marks.ts). */
  readonly isContext?: true;
  /** The reasoning that an assistant turn has apart from its content. In the text, it precedes the turn under the line ⟦reasoning⟧. */
  readonly reasoning?: string;
};

const roleLine = /(?:^|\n)⟦(system|user|assistant|reasoning)(, not learned)?⟧(?:\n|$)/gu;

export const isConversation = (text: string): boolean => text.startsWith('⟦') && text.search(roleLine) === 0;

/** True if a message contains a role line, in which case it would be parsed back as several turns. */
export const holdsRoleLine = (content: string): boolean => content.search(roleLine) !== -1;

export function conversationText(messages: readonly Message[]): string {
  return messages
    .flatMap(({ role, content, isContext, reasoning }) => [
      ...(reasoning === undefined ? [] : [`⟦reasoning⟧\n${reasoning}`]),
      `⟦${role}${isContext ? ', not learned' : ''}⟧\n${content}`,
    ])
    .join('\n');
}

/** Parses a conversation into messages. A text that does not begin with a role line is a single user turn. */
export function messagesIn(text: string): readonly Message[] {
  if (!isConversation(text)) return [{ role: 'user', content: text }];
  const lines = [...text.matchAll(roleLine)];
  const parts = lines.map(({ 0: line, 1: name, 2: context, index }, turn) => ({
    name,
    context,
    content: text.slice(index + line.length, lines[turn + 1]?.index),
  }));
  return parts.flatMap(({ name, context, content }, turn): Message[] => {
    if (name === 'reasoning') return [];
    const before = parts[turn - 1];
    return [
      {
        role: name === 'system' || name === 'assistant' ? name : 'user',
        content,
        ...(context === undefined ? {} : { isContext: true }),
        ...(before?.name === 'reasoning' && { reasoning: before.content }),
      },
    ];
  });
}

/** Returns the text of a row's response, which is a conversation of one turn if it has reasoning. */
export const responseText = (response: Message): string =>
  response.reasoning === undefined || response.content.trim() === '' ? response.content : conversationText([response]);

/** The inverse of `responseText`. */
export function responseIn(text: string): Message {
  const [response, ...others] = text.startsWith('⟦reasoning⟧\n') ? messagesIn(text) : [];
  return response?.role === 'assistant' && others.length === 0 ? response : { role: 'assistant', content: text };
}

type Span = { readonly start: number; readonly end: number };

/** Clips spans to the contents of the turns, so that redacting them leaves the role lines intact. */
export function withinTurns<T extends Span>(text: string, spans: readonly T[]): readonly T[] {
  if (!isConversation(text)) return spans;
  const lines = [...text.matchAll(roleLine)];
  return spans.flatMap((span) =>
    lines
      .map(({ 0: line, index }, turn) => ({
        ...span,
        start: Math.max(span.start, index + line.length),
        end: Math.min(span.end, lines[turn + 1]?.index ?? text.length),
      }))
      .filter(({ start, end }) => start < end),
  );
}

/** Returns the text of all turns, without the lines that name their roles. @param omitted A role whose turns are left out. */
export const saidIn = (text: string, omitted?: Message['role']): string =>
  messagesIn(text)
    .flatMap(({ role, content }) => (role === omitted ? [] : [content]))
    .join('\n\n');
