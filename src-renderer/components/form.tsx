// A form that calls `onSubmit` instead of sending a request. Native validation is off, because each field shows its own error.

import type { ReactElement, ReactNode } from 'react';

type FormProps = { readonly className?: string; readonly onSubmit: () => void; readonly children: ReactNode };

export function Form({ className = 'stack', onSubmit, children }: FormProps): ReactElement {
  return (
    <form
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
