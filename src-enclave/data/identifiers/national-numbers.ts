// Validates national ID numbers with stdnum. Each validator is imported from its own file, because the package's entry point loads ninety
// countries, which took a sixth of the start-up time of every process that reads data.

import * as nationalRegister from 'stdnum/lib/cjs/be/nn.js';
import * as insurance from 'stdnum/lib/cjs/ca/sin.js';
import * as ahv from 'stdnum/lib/cjs/ch/ssn.js';
import * as residentId from 'stdnum/lib/cjs/cn/ric.js';
import * as taxId from 'stdnum/lib/cjs/de/idnr.js';
import * as pension from 'stdnum/lib/cjs/de/svnr.js';
import * as dni from 'stdnum/lib/cjs/es/dni.js';
import * as nie from 'stdnum/lib/cjs/es/nie.js';
import * as nir from 'stdnum/lib/cjs/fr/nir.js';
import * as nino from 'stdnum/lib/cjs/gb/nino.js';

const byName = { nationalRegister, insurance, ahv, residentId, taxId, pension, dni, nie, nir, nino };

export const isNational =
  (name: keyof typeof byName) =>
  (text: string): boolean =>
    byName[name].validate(text).isValid;
