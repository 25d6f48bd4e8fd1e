// The standard button. When a rule or role blocks it, it stays visible and focusable, is marked `aria-disabled` and shows the reason, so
// the user learns why it is unavailable.

import { useId, type ReactElement, type ReactNode, type Ref } from 'react';
import { Button as AriaButton } from 'react-aria-components/Button';
import { useTexts } from '../i18n/use-texts.ts';
import { classNames } from './class-names.ts';
import { Icon, type IconName } from './icon.tsx';
import { present } from './present.ts';
import '../styles/button.css';

export type ButtonVariant = 'primary' | 'secondary' | 'quiet' | 'danger';
export type ButtonSize = 'sm' | 'md' | 'lg';

export type ButtonProps = {
  readonly children: ReactNode;
  /** Use at most one primary button per screen. */
  readonly variant?: ButtonVariant | undefined;
  readonly size?: ButtonSize;
  readonly icon?: IconName | undefined;
  readonly onPress?: () => void;
  readonly type?: 'button' | 'submit';
  /** The ID of the form that the button submits, if the button is outside it. */
  readonly form?: string;
  /** True while the button's action is running. The button keeps focus but ignores further presses. */
  readonly isPending?: boolean;
  /** Blocks the button, with a sentence that explains why. */
  readonly blockedReason?: string | undefined;
  readonly reasonPlacement?: 'beside' | 'below' | 'hidden';
  readonly autoFocus?: boolean;
  /** An accessible name that replaces the visible text for screen readers, such as "Remove Discharge letters". */
  readonly label?: string;
  readonly buttonRef?: Ref<HTMLButtonElement>;
};

export function Button(props: ButtonProps): ReactElement {
  const { children, variant = 'secondary', size = 'md', icon, onPress, type = 'button', form } = props;
  const { isPending = false, blockedReason, reasonPlacement = 'beside', autoFocus, label, buttonRef } = props;
  const { t } = useTexts();
  const reasonId = useId();
  const isBlocked = blockedReason !== undefined;
  const button = (
    <AriaButton
      className={classNames('btn', variant, size, isBlocked && 'blocked')}
      // A blocked submit button must not submit.
      type={isBlocked ? 'button' : type}
      isPending={isPending}
      {...present({
        onPress: isBlocked || onPress === undefined ? undefined : () => onPress(),
        autoFocus,
        form,
        ref: buttonRef,
        'aria-label': label,
        'aria-disabled': isBlocked ? true : undefined,
        'aria-describedby': isBlocked ? reasonId : undefined,
      })}
    >
      {icon === undefined ? null : <Icon name={icon} />}
      {children}
      {isPending ? (
        <>
          <span className="dots" aria-hidden="true">
            <i />
            <i />
            <i />
          </span>
          <span className="visually-hidden">{t('components.button.pending')}</span>
        </>
      ) : null}
    </AriaButton>
  );
  if (!isBlocked) return button;
  return (
    <span className={classNames('btn-group', reasonPlacement === 'below' && 'below')}>
      {reasonPlacement === 'below' ? button : null}
      <span className={reasonPlacement === 'hidden' ? 'visually-hidden' : 'reason'} id={reasonId}>
        {blockedReason}
      </span>
      {reasonPlacement === 'below' ? null : button}
    </span>
  );
}
