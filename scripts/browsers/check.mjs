// Checks scripts and styles against the browsers in .browserslistrc.
import { createRequire } from 'node:module';
import { findScriptFaults } from './scripts.mjs';
import { findStyleFaults } from './styles.mjs';

const require = createRequire(import.meta.url);

const scriptFolders = ['apps/console/browser', 'apps/verifier/browser', 'docs/examples/member-app'];
const styleFiles = [
  'apps/console/src/look/style.ts',
  'apps/demo/src/start-page/style.ts',
  'apps/verifier/src/style.ts',
];

const faults = findScriptFaults(scriptFolders);
for (const file of styleFiles) {
  const styleFaults = await findStyleFaults(require(`../../${file}`).style);
  faults.push(...styleFaults.map((fault) => `${file}: ${fault}`));
}

if (faults.length > 0) {
  console.error(`${faults.join('\n')}\nUse an older feature, or see "Older browsers" in docs/writing-a-page.md.`);
  process.exitCode = 1;
}
