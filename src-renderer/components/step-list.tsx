// A wizard's vertical list of completed, current and upcoming steps. It has room for long titles, and the user can return to a completed
// step.

import type { ReactElement, ReactNode } from 'react';
import { Button as AriaButton } from 'react-aria-components/Button';
import { useTexts } from '../i18n/use-texts.ts';
import { Icon } from './icon.tsx';
import '../styles/tabs.css';

export type Step = {
  readonly id: string;
  readonly title: string;
  /** A summary of what was decided in the step, such as "2 of 11 columns". */
  readonly detail?: string | undefined;
  readonly state: 'done' | 'now' | 'todo';
};

type StepListProps = {
  readonly label: string;
  readonly steps: readonly Step[];
  /** If set, completed steps become buttons that call this. */
  readonly onSelect?: ((id: string) => void) | undefined;
};

export function StepList({ label, steps, onSelect }: StepListProps): ReactElement {
  const { t } = useTexts();
  return (
    <ol className="steps" aria-label={label}>
      {steps.map(({ id, title, detail, state }, index) => {
        const content: ReactNode = (
          <>
            <span className="number" aria-hidden="true">
              {state === 'done' ? <Icon name="check" /> : index + 1}
            </span>
            <span>
              <span className="step-title">
                {title}
                <span className="visually-hidden"> {t(`components.steps.${state}`)}</span>
              </span>
              {detail === undefined ? null : <span className="detail">{detail}</span>}
            </span>
          </>
        );
        return (
          <li key={id} className={state} {...(state === 'now' ? { 'aria-current': 'step' } : {})}>
            {state === 'done' && onSelect !== undefined ? (
              <AriaButton className="step" onPress={() => onSelect(id)}>
                {content}
              </AriaButton>
            ) : (
              <div className="step">{content}</div>
            )}
          </li>
        );
      })}
    </ol>
  );
}
