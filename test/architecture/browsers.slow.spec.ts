import { execFileSync } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** Calls a function of `npm run browsers` with each input, and returns the faults for each. */
function check(file: string, name: string, inputs: readonly unknown[]): string[][] {
  const code = `import { ${name} } from './scripts/browsers/${file}';
    console.log(JSON.stringify(await Promise.all(${JSON.stringify(inputs)}.map(${name}))));`;
  return JSON.parse(execFileSync(process.execPath, ['--input-type=module'], { input: code, encoding: 'utf8' }));
}

describe('The check for older browsers', () => {
  it('refuses newer styles, except inside @supports', () => {
    const newer = [
      'p:has(a) { color: red }',
      'p { & a { color: red } }',
      'a:hover, a:focus-visible { color: red }',
      'input:user-invalid { color: red }',
      '@layer base { p { color: red } }',
      '@container (min-width: 1rem) { p { color: red } }',
      '@media (width > 1rem) { p { color: red } }',
      'p { height: 100dvh }',
      'p { color: color-mix(in srgb, red, blue) }',
      'p { color: light-dark(red, blue) }',
      'p { rotate: 45deg }',
      'p { justify-content: end }',
    ];
    const sheets = [...newer, 'p:is(.a) { inset: 0 }', '@supports selector(:has(a)) { p:has(a) { color: red } }'];
    const faults = check('styles.mjs', 'findStyleFaults', sheets);
    expect(sheets.filter((_, index) => faults[index]!.length > 0)).toEqual(newer);
  });

  it('refuses newer functions, unless the script can do without them', () => {
    const newer = [
      'new FormData(document.forms[0], null);',
      'document.forms[0]?.requestSubmit();',
      'document.body.ariaBusy = "true";',
      'document.querySelector("dialog").showModal();',
      'document.querySelector("p:has(a)");',
      'const { inert } = document.body;',
      'new OffscreenCanvas(1, 1);',
      'structuredClone(1);',
      'AbortSignal.timeout(1);',
      'Object.hasOwn({}, "a");',
      '[1].at(0);',
      '/(?<=a)b/;',
    ];
    const lines = [...newer, 'document.body.replaceChildren();', 'navigator.locks?.query();', '({ role: 1 }).role;'];
    const folder = mkdtempSync(join(tmpdir(), 'scripts-'));
    writeFileSync(join(folder, 'page.ts'), lines.join('\n'));
    const faults = check('scripts.mjs', 'findScriptFaults', [[folder]]).join();
    expect(lines.filter((_, index) => faults.includes(`page.ts:${index + 1}:`))).toEqual(newer);
  });
});
