// Lets the user add patterns for identifiers that are specific to this hospital. Any change reruns the identifier check.

import type { ReactElement } from 'react';
import type { ImportAnswer } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { IconButton } from '../../components/icon-button.tsx';
import { TextField } from '../../components/text-field.tsx';
import { useForgetTyped, useTypedText } from '../../app/typed-text.ts';
import { useTexts } from '../../i18n/use-texts.ts';

type Patterns = ImportAnswer<'identifiers'>['sitePatterns'];

type PatternsCardProps = {
  readonly patterns: Patterns;
  readonly isBusy: boolean;
  readonly onChange: (patterns: Patterns) => void;
};

export function PatternsCard({ patterns, isBusy, onChange }: PatternsCardProps): ReactElement {
  const { t } = useTexts();
  const [name, setName] = useTypedText('pattern.name');
  const [pattern, setPattern] = useTypedText('pattern.pattern');
  const forget = useForgetTyped();
  const isWhole = name.trim() !== '' && pattern !== '';
  const add = (): void => {
    onChange([...patterns, { name: name.trim(), pattern, class: 'other-code' }]);
    forget('pattern.');
  };
  return (
    <Card title={t('importing.identifiers.patterns')}>
      <div className="stack">
        {patterns.length === 0 ? null : (
          <ul className="pattern-list">
            {patterns.map((one) => (
              <li key={one.name}>
                <span>
                  {one.name} <span className="mono t2">{one.pattern}</span>
                </span>
                <IconButton
                  icon="x"
                  size="sm"
                  label={t('importing.identifiers.removePattern', { name: one.name })}
                  onPress={() => onChange(patterns.filter((other) => other !== one))}
                />
              </li>
            ))}
          </ul>
        )}
        <TextField label={t('importing.identifiers.patternName')} value={name} maxLength={60} onChange={setName} />
        <TextField
          label={t('importing.identifiers.pattern')}
          help={t('importing.identifiers.patternsHelp')}
          isMono
          value={pattern}
          maxLength={500}
          onChange={setPattern}
        />
        <div>
          <Button
            size="sm"
            isPending={isBusy}
            onPress={add}
            blockedReason={isWhole ? undefined : t('governance.incomplete')}
            reasonPlacement="hidden"
          >
            {t('importing.identifiers.addPattern')}
          </Button>
        </div>
      </div>
    </Card>
  );
}
