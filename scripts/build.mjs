// Builds the product into dist/. `node scripts/build.mjs test` also compiles the programs in test/, such as the benches.
import { chmodSync, statSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { compile } from './compile.mjs';

/** Each of these sources is bundled with all that it imports. */
const entries = [
  'apps/api/src/main.ts',
  'libs/event-store/src/sqlite/writer.worker.ts',
  'libs/installation/src/projections.worker.ts',
  'apps/console/src/respond.tsx',
  'apps/cli/src/main.ts',
  'apps/cli/src/audit/rules.worker.ts',
];

const { values, positionals } = parseArgs({ options: { 'no-bundle': { type: 'boolean' } }, allowPositionals: true });

// The benches measure a server that is bundled like the one that ships.
if (positionals.includes('test')) entries.push('test/bench/servers/jointly.ts');

await compile(['apps', 'libs', ...positionals], entries).catch((error) => {
  // The compiler's message shows the place in the source.
  console.error(error.message);
  process.exit(1);
});
chmodSync('dist/apps/cli/src/main.js', 0o755);

// Builds for tests and for development only make sure that the verifier exists. Its own test builds it again.
const verifier = 'dist/apps/verifier/jointly-verifier.html';
const builtAt = statSync(verifier, { throwIfNoEntry: false })?.mtimeMs ?? 0;
const isFullBuild = !values['no-bundle'];
const isVerifierOutdated = () => builtAt < statSync('dist/sources.json').mtimeMs;
if (builtAt === 0 || (isFullBuild && isVerifierOutdated())) {
  const { buildVerifier } = await import('./verifier.mjs');
  await buildVerifier(verifier);
}

if (isFullBuild) {
  const { bundle } = await import('./bundle.mjs');
  await Promise.all(entries.map(bundle));
}
