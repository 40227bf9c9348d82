// Builds the page that verifies an export offline: one HTML file with the code of libs/audit.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, resolve } from 'node:path';
import { build } from 'esbuild';
import { oldestBrowsers } from './browsers/oldest.mjs';

/** A browser has no modules of Node.js. Of the libraries that need them, the verifier takes only one file each. */
const alias = {
  'node:crypto': './apps/verifier/src/without-node/crypto.ts',
  'node:fs': './apps/verifier/src/without-node/language-files.ts',
  'node:path': './apps/verifier/src/without-node/language-files.ts',
  '@jointly/backup': './libs/backup/src/passphrase.ts',
  '@jointly/papers': './libs/papers/src/paper-types.ts',
  '@jointly/privacy': './libs/privacy/src/sealing/envelope.ts',
  '@jointly/tables': './libs/tables/src/csv.ts',
};

async function bundleForBrowser(entry, options) {
  const [{ jsc }] = JSON.parse(readFileSync('.swcrc', 'utf8'));
  const { outputFiles } = await build({
    entryPoints: [entry],
    bundle: true,
    write: false,
    target: Object.entries(oldestBrowsers).map(([name, version]) => name + version),
    // A newer pattern, such as a lookbehind, can't be compiled, and would stop the whole script in the browser.
    logOverride: { 'unsupported-regexp': 'error' },
    // All these browsers know `\p{…}`. esbuild doubts it, because they lack the newest version of Unicode.
    supported: { 'regexp-unicode-property-escapes': true },
    // Names stay, so that an auditor can read the code.
    minifyWhitespace: true,
    lineLimit: 200,
    tsconfigRaw: { compilerOptions: { baseUrl: '.', paths: jsc.paths, useDefineForClassFields: false } },
    logLevel: 'warning',
    ...options,
  });
  return outputFiles[0].text;
}

/** Needs the compiled sources in dist/. */
export async function buildVerifier(file) {
  const worker = await bundleForBrowser('apps/verifier/src/worker.ts', {
    alias,
    define: { __dirname: '""' },
    jsx: 'automatic',
    jsxImportSource: 'preact',
    inject: ['apps/verifier/src/without-node/buffer.ts'],
  });
  const page = await bundleForBrowser('apps/verifier/browser/page.ts');
  const { verifierHtml } = createRequire(import.meta.url)(resolve('dist/apps/verifier/src/html.js'));
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, verifierHtml({ page, worker }, JSON.parse(readFileSync('package.json', 'utf8')).version));
}
