// The help topic on the threat model. It gives equal space to what this version protects against and what it does not, summarising
// docs/security.md for users.

import type { ReactElement } from 'react';
import { Card } from '../../components/card.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { helpSections } from './help-sections.ts';

export function ThreatsTopic(): ReactElement {
  const { t } = useTexts();
  return (
    <div className="page">
      <p className="t2 sm">{t('help.threats.intro')}</p>
      <div className="split even">
        <Card title={t('help.threats.holds')} help={t('help.threats.holdsHelp')}>
          <Statements tree="holds" />
        </Card>
        <Card title={t('help.threats.not')} help={t('help.threats.notHelp')}>
          <Statements tree="notHolds" />
        </Card>
      </div>
    </div>
  );
}

function Statements({ tree }: { readonly tree: 'holds' | 'notHolds' }): ReactElement {
  const { say } = useTexts();
  return (
    <dl className="help-statements">
      {helpSections(tree).map(({ id, title, lines }) => (
        <div key={id}>
          <dt>{say(title)}</dt>
          {lines.map((line) => (
            <dd key={line}>{say(line)}</dd>
          ))}
        </div>
      ))}
    </dl>
  );
}
