// The root component. It turns off zod's code generation, which the content security policy forbids, and only then loads the rest of the
// app. Schemas read that setting when they are created, and static imports would create them before this module's body runs.

import { lazy, Suspense, type ReactElement } from 'react';
import { z } from 'zod';

z.config({ jitless: true });

const WindowRoot = lazy(async () => ({ default: (await import('./window-root.tsx')).WindowRoot }));

export function Root(): ReactElement {
  return (
    <Suspense fallback={null}>
      <WindowRoot />
    </Suspense>
  );
}
