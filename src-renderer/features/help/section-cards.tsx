// Renders help sections as cards, each with a title and a list of lines.

import type { ReactElement } from 'react';
import { Card } from '../../components/card.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import type { HelpSection } from './help-sections.ts';

type SectionCardsProps = {
  readonly sections: readonly HelpSection[];
  /** The ID of the section to show as a numbered list of steps. */
  readonly numbered?: string;
};

export function SectionCards({ sections, numbered }: SectionCardsProps): ReactElement {
  const { say } = useTexts();
  return (
    <div className="help-cards">
      {sections.map(({ id, title, lines }) => {
        const List = id === numbered ? 'ol' : 'ul';
        return (
          <Card key={id} title={say(title)}>
            <List className={id === numbered ? 'help-lines numbered' : 'help-lines'}>
              {lines.map((line) => (
                <li key={line}>{say(line)}</li>
              ))}
            </List>
          </Card>
        );
      })}
    </div>
  );
}
