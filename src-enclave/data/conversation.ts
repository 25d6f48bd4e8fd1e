// A conversation as one plain text, each turn behind a line that names its role. So it is stored, masked, shown and compared like
// any other text, and becomes messages again only where a chat template writes it down.

export type Role = 'system' | 'user' | 'assistant';
export type Message = {
  readonly role: Role;
  readonly content: string;
  /** An assistant's turn that is read and not learned: `weight: 0` of OpenAI's format. */
  readonly isContext?: true;
};

const roleLine = /(?:^|\n)⟦(system|user|assistant)(, not learned)?⟧(?:\n|$)/gu;

export const isConversation = (text: string): boolean => text.startsWith('⟦') && text.search(roleLine) === 0;

/** Such a content would be read back as several turns. */
export const holdsRoleLine = (content: string): boolean => content.search(roleLine) !== -1;

export function conversationText(messages: readonly Message[]): string {
  return messages
    .map(({ role, content, isContext }) => `⟦${role}${isContext ? ', not learned' : ''}⟧\n${content}`)
    .join('\n');
}

/** A text that does not begin with a role is one turn of the user. */
export function messagesIn(text: string): readonly Message[] {
  if (!isConversation(text)) return [{ role: 'user', content: text }];
  const lines = [...text.matchAll(roleLine)];
  return lines.map(({ 0: line, 1: name, 2: context, index }, turn) => ({
    role: name === 'system' || name === 'assistant' ? name : 'user',
    content: text.slice(index + line.length, lines[turn + 1]?.index),
    ...(context === undefined ? {} : { isContext: true }),
  }));
}

type Span = { readonly start: number; readonly end: number };

/** The parts of spans that lie within turns: whoever masks them leaves who said what as it is. */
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
