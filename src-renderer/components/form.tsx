// A form that calls `onSubmit` instead of sending a request. Native validation is off, because each field shows its own error.

import type { ReactElement, ReactNode } from 'react';

type FormProps = {
  /** Lets a submit button outside the form, such as in a dialog's footer, refer to it. */
  readonly id?: string;
  readonly className?: string;
  readonly onSubmit: () => void;
  readonly children: ReactNode;
};

export function Form({ id, className = 'stack', onSubmit, children }: FormProps): ReactElement {
  return (
    <form
      id={id}
      className={className}
      noValidate
      onSubmit={(event) => {
        event.preventDefault();
        onSubmit();
      }}
    >
      {children}
    </form>
  );
}
