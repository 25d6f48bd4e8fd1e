// The layout of a wizard page: the step list at the side, the current step's content, and a footer with the navigation buttons. It fills
// the content area and leaves the boundary bar visible.

import type { ReactElement, ReactNode } from 'react';
import '../styles/tabs.css';
import { StepList, type Step } from './step-list.tsx';

type WizardFrameProps = {
  /** Small text above the title, such as "New dataset". */
  readonly overline?: string;
  /** The name of what is being created, such as "Discharge letters 2021–24". */
  readonly title: string;
  readonly stepsLabel: string;
  readonly steps: readonly Step[];
  readonly onSelectStep?: ((id: string) => void) | undefined;
  /** A note below the step list, such as "Saved as you go." */
  readonly note?: ReactNode;
  /** The current step's content, including its `PageHeader`. */
  readonly children: ReactNode;
  readonly footStart?: ReactNode;
  readonly footEnd: ReactNode;
};

export function WizardFrame(props: WizardFrameProps): ReactElement {
  const { overline, title, stepsLabel, steps, onSelectStep, note, children, footStart, footEnd } = props;
  return (
    <div className="wizard">
      <aside aria-label={stepsLabel}>
        {overline === undefined ? null : <p className="overline">{overline}</p>}
        <p className="wizard-title">{title}</p>
        <StepList label={stepsLabel} steps={steps} onSelect={onSelectStep} />
        {note === undefined ? null : <div className="aside-note">{note}</div>}
      </aside>
      <section>
        <div className="body">{children}</div>
        <footer>
          {footStart}
          <span className="end">{footEnd}</span>
        </footer>
      </section>
    </div>
  );
}
