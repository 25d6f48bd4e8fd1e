// Prints the size of each party's bundle: node build/bundle-sizes.ts

import { bundleContents } from './bundle-contents.ts';
import { imageConfig, partyConfig, stagingFolder } from './configs.ts';

const bundles = {
  'server image': imageConfig('server', stagingFolder),
  'full image': imageConfig('full', stagingFolder),
  'hospital process': partyConfig('hospital'),
  'office process': partyConfig('office'),
};

for (const [name, config] of Object.entries(bundles)) {
  const { files, lines, packages } = await bundleContents(config);
  const sizes = `${lines.toLocaleString('en')} lines in ${files.length} files, ${packages.length} npm packages`;
  process.stdout.write(`${name.padEnd(18)}${sizes}\n`);
}
