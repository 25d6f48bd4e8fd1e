// Installs the product's loader of TypeScript sources. Vitest evaluates a setup file again for each test file, but not what it imports, so
// this indirection installs the loader only once.

import { setSourceMapsSupport } from 'node:module';

// Stripping types keeps every position, so source maps would only cost time.
setSourceMapsSupport(false);
await import('../../bin/strip-types.js');
