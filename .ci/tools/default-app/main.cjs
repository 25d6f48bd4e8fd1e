// A stand-in for Electron's default app, which the test runtime lacks: electron [-r MODULE]... [SWITCH]... APP_FOLDER

const { readFileSync } = require('node:fs');
const Module = require('node:module');
const path = require('node:path');
const { pathToFileURL } = require('node:url');
const { app } = require('electron');

function fail(reason) {
  process.stderr.write(`${reason}\n`);
  app.exit(1);
}

function start(folder) {
  const description = JSON.parse(readFileSync(path.join(folder, 'package.json'), 'utf8'));
  app.setName(description.productName ?? description.name);
  app.setVersion(description.version);
  app.setAppPath(folder);
  const main = require.resolve(folder);
  if (description.type === 'module') import(pathToFileURL(main).href).catch((error) => fail(error.stack));
  // oxlint-disable-next-line no-underscore-dangle -- only this function loads a file as the main module
  else Module._load(main, null, true);
}

process.defaultApp = true;
const words = process.argv.slice(1);
while (words[0]?.startsWith('-')) if (['-r', '--require'].includes(words.shift())) require(path.resolve(words.shift()));
if (words[0] === undefined) fail('Name the folder of an app.');
else start(path.resolve(words[0]));
