// A stand-in for Electron's default app, which the test runtime lacks: electron [-r MODULE]... [SWITCH]... FOLDER_OR_FILE

const { existsSync, readFileSync, statSync } = require('node:fs');
const Module = require('node:module');
const path = require('node:path');
const { pathToFileURL } = require('node:url');
const { app } = require('electron');

function fail(reason) {
  process.stderr.write(`${reason}\n`);
  app.exit(1);
}

function start(target) {
  const file = path.join(target, 'package.json');
  const description = existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {};
  if (description.name !== undefined) app.setName(description.productName ?? description.name);
  if (description.version !== undefined) app.setVersion(description.version);
  app.setAppPath(statSync(target).isDirectory() ? target : path.dirname(target));
  const main = require.resolve(target);
  if (description.type === 'module' || main.endsWith('.mjs'))
    import(pathToFileURL(main).href).catch((error) => fail(error.stack));
  // oxlint-disable-next-line no-underscore-dangle -- only this function loads a file as the main module
  else Module._load(main, null, true);
}

process.defaultApp = true;
const words = process.argv.slice(1);
while (words[0]?.startsWith('-')) if (['-r', '--require'].includes(words.shift())) require(path.resolve(words.shift()));
if (words[0] === undefined) fail('Name the folder or main file of an app.');
else start(path.resolve(words[0]));
