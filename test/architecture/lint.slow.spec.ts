import { kindTable, plant, runTool, type Tree } from './tree';

/** What oxlint reports. */
interface Report {
  readonly number_of_files: number;
  readonly diagnostics: readonly { readonly filename: string; readonly code: string }[];
}

const events = `type Event = { type: 'Opened' } | { type: 'Closed' };\n`;
const aSwitch = (more: string) => `switch (event.type) { case 'Opened': return 1; ${more} }`;

const forbidden: readonly (readonly [risk: string, rule: string, file: string, source: string])[] = [
  ['any', 'typescript(no-explicit-any)', 'apps/api/any.ts', 'export const x: any = 1;'],
  [
    'a promise nobody waits for',
    'typescript(no-floating-promises)',
    'libs/event-store/src/floating.ts',
    'export function f(): void { Promise.resolve(1); }',
  ],
  [
    'a case left out of a union',
    'typescript(switch-exhaustiveness-check)',
    'libs/projections/src/union.ts',
    `${events}export function f(event: Event): number | undefined { ${aSwitch('')} return undefined; }`,
  ],
  ...['AggregateRoot', 'EventPublisher', 'EventBus', 'Saga'].map(
    (name) =>
      [
        `${name} of @nestjs/cqrs`,
        'eslint(no-restricted-imports)',
        `apps/api/${name}.ts`,
        `import { ${name} } from '@nestjs/cqrs';\nexport const x = ${name};`,
      ] as const,
  ),
  ...['kernel', 'domain', 'indicators'].flatMap(
    (pure) =>
      [
        [
          `new Date() in ${pure}`,
          'jointly(no-clock-or-chance)',
          `libs/${pure}/src/date.ts`,
          'export const x = new Date();',
        ],
        [`Date.now in ${pure}`, 'jointly(no-clock-or-chance)', `libs/${pure}/src/now.ts`, 'export const x = Date.now;'],
        [
          `Math.random in ${pure}`,
          'jointly(no-clock-or-chance)',
          `libs/${pure}/src/dice.ts`,
          'export const x = Math.random();',
        ],
        [`node: in ${pure}`, 'eslint(no-restricted-imports)', `libs/${pure}/src/node.ts`, "export * from 'node:path';"],
        [
          `process in ${pure}`,
          'eslint(no-restricted-globals)',
          `libs/${pure}/src/env.ts`,
          'export const x = process.env;',
        ],
      ] as const,
  ),
  ...Object.entries({
    sum: 'lines.reduce((sum, line) => sum + line.row, 0)',
    subtraction: 'lines.toSorted((left, right) => left.row - right.row)',
    comparison: 'lines.toSorted((left, right) => (left.row < right.row ? -1 : 1))',
    set: '[...new Set(lines)]',
  }).map(
    ([name, code]) =>
      [
        code,
        'jointly(no-hand-written-idiom)',
        `apps/api/src/${name}.ts`,
        `export const x = (lines: { row: number }[]): unknown => ${code};`,
      ] as const,
  ),
  ...[
    'bill.dueAt.slice(0, 10)',
    "bill.dueAt.slice(0, 'YYYY-MM'.length)",
    "bill.dueAt.split('T')[0]",
    'new Date(bill.dueAt).toISOString().substring(0, 4)',
    'new Date(bill.dueAt).getUTCFullYear()',
    'new Date(bill.dueAt).toLocaleDateString()',
  ].map(
    (code, index) =>
      [
        code,
        'jointly(no-utc-day)',
        `apps/api/src/day${index}.ts`,
        `export const x = (bill: { dueAt: string }): unknown => ${code};`,
      ] as const,
  ),
  [
    'a non-null assertion',
    'typescript(no-non-null-assertion)',
    'libs/domain/src/asserted.ts',
    'export const first = (rows: number[]): number => rows.at(0)!;',
  ],
  ...['one', 'all = 1', '...other'].map(
    (parameter, index) =>
      [
        `the parameter ${parameter}`,
        'jointly(no-vague-parameter)',
        `test/vague${index}.ts`,
        `export function run(${parameter}): void {}`,
      ] as const,
  ),
  ...['const [a, b] = [1, 2]', 'const a = 1, b = 2'].map(
    (declaration, index) =>
      [declaration, 'jointly(one-variable)', `test/declared${index}.ts`, `export ${declaration};`] as const,
  ),
  [
    'an optional field that is spread by hand',
    'jointly(prefer-if-set)',
    'apps/api/src/optional.ts',
    'export const x = (row?: number): object => ({ ...(row !== undefined && { row }) });',
  ],
  [
    'a default in an evolve function',
    'jointly(no-default-in-evolve)',
    'libs/domain/src/evolve-function.ts',
    `${events}export function evolveTerms(event: Event): number { ${aSwitch('default: return 2;')} }`,
  ],
  [
    'a default in an evolve method',
    'jointly(no-default-in-evolve)',
    'libs/domain/src/evolve-method.ts',
    `${events}export const a = { evolve(event: Event): number { ${aSwitch('default: return 2;')} } };`,
  ],
  [
    'a default in an evolve constant',
    'jointly(no-default-in-evolve)',
    'libs/domain/src/evolve-constant.ts',
    `${events}export const evolve = (event: Event): number => { ${aSwitch('default: return 2;')} };`,
  ],
  [
    'a module of Node with a slash in its name',
    'eslint(no-restricted-imports)',
    'libs/domain/src/files.ts',
    "export * from 'node:fs/promises';",
  ],
  ['a name that a script does not have', 'eslint(no-undef)', 'test/script.cjs', 'module.exports = missing;'],
  [
    'a test that needs an earlier one',
    'jointly(no-state-between-tests)',
    'test/shared.spec.ts',
    "let id = 0;\nit('opens', () => void (id = 1));\nit('closes', () => expect(id).toBe(1));",
  ],
  ...[
    "id.startsWith('sale_')",
    'id.startsWith(`recorded_${id}`)',
    '/^round_/.test(id)',
    '/^(mark|asset|meeting)_/.test(id)',
    '/^(recorded_)?sale_/.test(id)',
    "`${id} GLOB 'campaign_*'`",
  ].map(
    (code, index) =>
      [
        code,
        'jointly(no-hand-written-prefix)',
        `apps/api/src/prefix${index}.ts`,
        `export const x = (id: string): unknown => ${code};`,
      ] as const,
  ),
  ['the console', 'eslint(no-console)', 'apps/api/console.ts', "console.log('x');"],
  ['a file over 300 lines', 'eslint(max-lines)', 'libs/privacy/src/long.ts', 'export {};\n'.repeat(301)],
  [
    'a rule put aside without a reason',
    'jointly(reasoned-disable)',
    'apps/api/mute.ts',
    '// oxlint-disable-next-line no-console\nconsole.log(1);',
  ],
  [
    'the visit given as a prop',
    'jointly(no-visit-as-prop)',
    'apps/console/src/gives.tsx',
    'export const a = <A t={1} />;',
  ],
  [
    'the visit taken as a prop',
    'jointly(no-visit-as-prop)',
    'apps/console/src/takes.tsx',
    'export const A = ({ visit }: { visit: string }) => visit;',
  ],
  ...[
    'it.only',
    'it.skip',
    'test.only',
    'test.skip',
    'describe.only',
    'describe.skip',
    'it.todo',
    'it.only.each([1])',
  ].map(
    (call, at) =>
      [call, 'jointly(no-silenced-test)', `test/silenced${at}.spec.ts`, `${call}('x', () => undefined);`] as const,
  ),
  ...['fit', 'xit', 'fdescribe', 'xdescribe', 'xtest'].map(
    (call) =>
      [call, 'jointly(no-silenced-test)', `libs/kernel/src/${call}.spec.ts`, `${call}('x', () => undefined);`] as const,
  ),
];

const allowed: Readonly<Record<string, string>> = {
  'libs/kernel/src/values/clock.ts': 'export const now = (): number => Date.now();\n',
  'libs/kernel/src/instant.ts': "export const date = new Date('2026-01-01');\n",
  'libs/projections/src/fold.ts': `${events}export const fold = (event: Event): number => { ${aSwitch('default: return 2;')} };\n`,
  'apps/api/injected.ts': `import { Injectable } from '@nestjs/common';\nimport { QueryBus } from '@nestjs/cqrs';\n@Injectable()\nexport class A { constructor(readonly bus: QueryBus) {} }\n`,
  'test/reset.spec.ts':
    "let id = 0;\nbeforeEach(() => void (id = 0));\nit('opens', () => void (id = 1));\nit('is new', () => expect(id).toBe(0));\n",
  'test/asserted.spec.ts': "it('has a row', () => expect([1].at(0)! + 1).toBe(2));\n",
  'libs/kernel/src/head.ts': "export const [head, ...tail] = [...'abc'];\n",
  'apps/api/src/other-prefix.ts': 'export const x = (id: string): boolean => /^(sales|roundInvoice)_/.test(id);\n',
  'apps/cli/print.ts': "console.log('x');\n",
  'apps/api/mute-with-reason.ts':
    '// oxlint-disable-next-line no-console -- the one line before the logger exists\nconsole.log(1);\n',
  'libs/kernel/src/fine.spec.ts':
    "import { join } from 'node:path';\nit('joins', () => expect(join('a', 'b')).toBe('a/b'));\n",
};

describe('The linter', () => {
  const files = { ...Object.fromEntries(forbidden.map(([, , file, source]) => [file, source])), ...allowed };
  let tree: Tree;
  let report: Report;

  beforeAll(async () => {
    tree = await plant(files);
    report = await runTool(tree.path, 'oxlint/bin/oxlint', '--type-aware', '--format', 'json', 'apps', 'libs', 'test');
  });

  afterAll(() => tree.remove());

  const complaints = (file: string) =>
    report.diagnostics.filter(({ filename }) => filename === file).map(({ code }) => code);

  it('checks every sample file', () => {
    expect(report.number_of_files).toBe([kindTable, ...Object.keys(files)].length);
  });

  it.each(forbidden)('refuses %s by the rule %s', (_risk, rule, file) => {
    expect(complaints(file)).toContain(rule);
  });

  it.each(Object.keys(allowed))('accepts the sample file %s', (file) => {
    expect(complaints(file)).toEqual([]);
  });
});
