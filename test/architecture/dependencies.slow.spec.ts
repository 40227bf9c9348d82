import { dirname } from 'node:path/posix';
import { plant, runTool, type Tree } from './tree';

interface Violation {
  readonly from: string;
  readonly to: string;
  readonly rule: { readonly name: string };
}

/** A file that breaks a rule, and the rule. Each library's own rule is broken by importing the room next to it. */
const forbidden: readonly (readonly [rule: string, file: string, source: string])[] = [
  ['kernel-knows-itself', 'libs/kernel/src/a.ts', "import '@jointly/privacy';"],
  ['domain-knows-itself-kernel-indicators', 'libs/domain/src/a.ts', "import '@jointly/event-store';"],
  ['indicators-knows-itself-kernel', 'libs/indicators/src/a.ts', "import '@jointly/domain';"],
  ['event-store-knows-itself-kernel-merkle-sqlite', 'libs/event-store/src/a.ts', "import '@jointly/domain';"],
  ['privacy-knows-itself-kernel-sqlite', 'libs/privacy/src/a.ts', "import '@jointly/event-store';"],
  ['projections-knows-itself-kernel-event-store-sqlite', 'libs/projections/src/a.ts', "import '@jointly/domain';"],
  [
    'processes-knows-itself-kernel-event-store-projections-domain-sqlite',
    'libs/processes/src/a.ts',
    "import '@jointly/indicators';",
  ],
  [
    'read-models-knows-itself-kernel-projections-domain-indicators-languages',
    'libs/read-models/src/a.ts',
    "import type {} from '@jointly/privacy';",
  ],
  [
    'read-models-knows-itself-kernel-projections-domain-indicators-languages-and-in-tests-event-store-sqlite',
    'libs/read-models/src/a.spec.ts',
    "import '@jointly/processes';",
  ],
  ['merkle-knows-itself', 'libs/merkle/src/a.ts', "import '@jointly/kernel';"],
  ['merkle-knows-itself-and-in-tests-kernel', 'libs/merkle/src/a.spec.ts', "import '@jointly/privacy';"],
  [
    'audit-knows-itself-kernel-merkle-domain-indicators-privacy-languages-tables',
    'libs/audit/src/a.ts',
    "import '@jointly/event-store';",
  ],
  ['terminal-knows-itself-event-store-sqlite', 'libs/terminal/src/a.ts', "import '@jointly/kernel';"],
  ['tables-knows-itself-languages', 'libs/tables/src/a.ts', "import '@jointly/kernel';"],
  ['sqlite-knows-itself', 'libs/sqlite/src/a.ts', "import '@jointly/kernel';"],
  ['version-knows-itself', 'libs/version/src/a.ts', "import '@jointly/kernel';"],
  ['sqlite-by-its-library', 'libs/event-store/src/e.ts', "import 'better-sqlite3';"],
  ['contacts-knows-itself', 'libs/contacts/src/a.ts', "import '@jointly/kernel';"],
  ['languages-knows-itself', 'libs/languages/src/a.ts', "import '@jointly/kernel';"],
  ['bank-statements-knows-itself-kernel-domain-tables', 'libs/bank-statements/src/a.ts', "import '@jointly/privacy';"],
  ['messages-knows-itself-kernel-domain', 'libs/messages/src/a.ts', "import '@jointly/privacy';"],
  ['papers-knows-itself-kernel-domain-event-store-privacy', 'libs/papers/src/a.ts', "import '@jointly/indicators';"],
  [
    'backup-knows-itself-kernel-domain-event-store-privacy-papers',
    'libs/backup/src/a.ts',
    "import '@jointly/indicators';",
  ],
  [
    'installation-knows-itself-kernel-domain-event-store-privacy-projections-processes-read-models-messages-papers-backup',
    'libs/installation/src/a.ts',
    "import '@jointly/indicators';",
  ],
  ['library-by-its-index', 'libs/projections/src/b.ts', "import '../../event-store/src/inner';"],
  ['library-by-its-index', 'libs/read-models/src/b.spec.ts', "import '../../domain/src/testing/inner';"],
  ['library-by-its-index-from-outside', 'apps/api/src/b.ts', "import '../../../libs/kernel/src/inner';"],
  ['library-by-its-index-from-outside', 'test/b.ts', "import '../libs/kernel/src/inner';"],
  ['library-by-its-name', 'libs/projections/src/c.ts', "import '../../event-store/src/index';"],
  ['library-by-its-name', 'apps/api/src/c.ts', "import '../../../libs/kernel/src/index';"],
  ['library-not-by-its-own-name', 'libs/projections/src/d.ts', "import '@jointly/projections';"],
  ['no-app-knows-an-app', 'apps/cli/src/a.ts', "import '../../api/src/inner';"],
  [
    'console-contract-knows-itself-languages-tables-messages',
    'libs/console-contract/src/a.ts',
    "import '@jointly/kernel';",
  ],
  ['core-without-features', 'apps/api/src/core/a.ts', "import type {} from '../features/upper/inner';"],
  ['feature-without-the-application', 'apps/api/src/features/root/a.ts', "import '../../inner';"],
  ['proposals-without-shared-assets', 'apps/api/src/features/proposals/a.ts', "import '../shared-asset/inner';"],
  // No file is in a cycle here, only the two folders.
  ['no-cycle-between-features', 'apps/api/src/features/one/a.ts', "import '../other/inner';"],
  ['components-without-parts', 'apps/console/src/components/a.ts', "import '../parts/inner';"],
  ['parts-without-pages', 'apps/console/src/parts/a.ts', "import '../pages/money/inner';"],
  ['pages-within-their-folder', 'apps/console/src/pages/home/a.ts', "import '../money/inner';"],
  ['no-page-without-a-folder', 'apps/console/src/pages/a.ts', "import '../parts/inner';"],
  ['framework-in-apps-only', 'libs/projections/src/e.ts', "import '@nestjs/common';"],
  ['framework-in-apps-only', 'libs/privacy/src/e.ts', "import type {} from 'graphql';"],
  ['domain-without-the-machine', 'libs/kernel/src/e.ts', "import 'node:crypto';"],
  ['domain-without-the-machine', 'libs/domain/src/e.ts', "import 'fs';"],
  ['domain-with-pure-packages-only', 'libs/indicators/src/e.ts', "import 'better-sqlite3';"],
  ['framework-knows-itself', 'libs/domain/src/framework/a.ts', "import type {} from '../parts/tax';"],
  ['nothing-below-knows-a-kind', 'libs/domain/src/parts/a.ts', "import type {} from '../kinds/kind/refusals';"],
  ['no-kind-knows-a-kind', 'libs/domain/src/kinds/other/a.ts', "import '../kind/refusals';"],
  ['no-higher-folder-than-parts', 'libs/domain/src/parts/b.ts', "import type {} from '../party-states/b';"],
  ['no-higher-folder-than-party-states', 'libs/domain/src/party-states/b.ts', "import '../book-owner/b';"],
  ['no-higher-folder-than-book-owner', 'libs/domain/src/book-owner/b.ts', "import '../authority/b';"],
  ['no-higher-folder-than-authority', 'libs/domain/src/authority/b.ts', "import '../lists/b';"],
  ['no-higher-folder-than-lists', 'libs/domain/src/lists/b.ts', "import '../joint-action/b';"],
  ['no-higher-folder-than-joint-action', 'libs/domain/src/joint-action/b.ts', "import '../programme/b';"],
  ['no-higher-folder-than-programme', 'libs/domain/src/programme/b.ts', "import '../accounts/b';"],
  ['no-higher-folder-than-accounts', 'libs/domain/src/accounts/b.ts', "import '../parties/b';"],
  ['no-higher-folder-than-parties', 'libs/domain/src/parties/b.ts', "import '../invoices/b';"],
  ['no-higher-folder-than-invoices', 'libs/domain/src/invoices/b.ts', "import '../billing/b';"],
  ['no-higher-folder-than-billing', 'libs/domain/src/billing/b.ts', "import '../dispute/b';"],
  ['no-higher-folder-than-dispute', 'libs/domain/src/dispute/b.ts', "import '../funding/b';"],
  ['no-higher-folder-than-funding', 'libs/domain/src/funding/b.ts', "import '../sharing-out/b';"],
  ['no-higher-folder-than-sharing-out', 'libs/domain/src/sharing-out/b.ts', "import '../suggestion/b';"],
  ['no-higher-folder-than-suggestion', 'libs/domain/src/suggestion/b.ts', "import '../dismissals/b';"],
  ['no-higher-folder-than-authority', 'libs/domain/src/authority/deep/b.ts', "import '../../sharing-out/b';"],
  ['no-import-by-an-unlisted-folder', 'libs/domain/src/unlisted/a.ts', "import '../parts/tax';"],
  ['no-import-of-an-unlisted-folder', 'libs/domain/src/kinds/kind/b.ts', "import '../../unlisted/inner';"],
  ['no-higher-floor-than-events', 'libs/domain/src/kinds/kind/events/a.ts', "import '../state/a';"],
  ['no-higher-floor-than-state', 'libs/domain/src/kinds/kind/state/a.ts', "import '../rules/a';"],
  ['no-higher-floor-than-rules', 'libs/domain/src/kinds/kind/rules/a.ts', "import '../commands/a';"],
  ['no-higher-floor-than-commands', 'libs/domain/src/kinds/kind/commands/a.ts', "import '../aggregate';"],
  ['no-cycle', 'libs/kernel/src/f.ts', "import './g';"],
  ['product-without-tests', 'libs/kernel/src/h.ts', "import './h.spec';"],
  ['product-without-tests', 'libs/read-models/src/h.ts', "import '@jointly/domain/testing';"],
  ['product-without-tests', 'apps/api/src/h.ts', "import '../../../test/inner';"],
  ['product-without-development-packages', 'apps/api/src/i.ts', "import 'fast-check';"],
  ['declared-packages-only', 'apps/api/src/j.ts', "import 'light-my-request';"],
  ['nothing-missing', 'apps/api/src/k.ts', "import './nowhere';"],
];

const allowed: Readonly<Record<string, string>> = {
  'libs/read-models/src/fine.ts':
    "import '@jointly/kernel'; import '@jointly/projections'; import '@jointly/domain'; import '@jointly/indicators';",
  'libs/read-models/src/fine.spec.ts':
    "import './fine'; import '@jointly/event-store'; import '@jointly/domain/testing';",
  'libs/read-models/src/testing/fine.ts': "import '@jointly/event-store';",
  'libs/processes/src/fine.ts':
    "import '@jointly/kernel'; import '@jointly/event-store'; import '@jointly/projections'; import '@jointly/domain';",
  'libs/event-store/src/fine.ts': "import './inner'; import 'node:fs'; import '@jointly/sqlite';",
  'libs/sqlite/src/fine.ts': "import 'better-sqlite3';",
  'libs/domain/src/events.ts': "export type Own = typeof import('./events');",
  'libs/kernel/src/fine.ts': "import './inner'; import 'decimal.js';",
  'libs/kernel/src/fine.spec.ts': "import './fine'; import 'node:fs'; import 'fast-check';",
  'libs/domain/src/kinds/kind/rules/fine.ts': "import '../state/fine'; import '../refusals';",
  'libs/domain/src/sharing-out/fine.ts': "import './b'; import '../funding/b'; import '../parts/tax';",
  'libs/domain/src/parts/fine.spec.ts': "import '../sharing-out/b'; import '../testing/inner';",
  'libs/domain/src/catalogue/fine.ts': "import '../kinds/kind/aggregate'; import '../parts/tax';",
  'apps/api/src/fine.ts': "import '@jointly/kernel'; import '@jointly/read-models'; import '@nestjs/common';",
  'apps/api/src/features/upper/fine.ts': "import '../lower/inner'; import '../../core/inner';",
  'apps/console/src/pages/money/bank/fine.ts': "import '../inner'; import '../../../parts/inner';",
  'apps/console/src/pages/index.ts': "import './money/inner';",
  'test/fine.ts': "import '@jointly/event-store'; import 'fast-check';",
};

/** What the broken files above lean on. */
const props: Readonly<Record<string, string>> = {
  'libs/kernel/src/g.ts': "import type {} from './f';",
  'apps/api/src/core/inner.ts': 'export const inner = 1;',
  'apps/api/src/features/upper/inner.ts': 'export const inner = 1;',
  'apps/api/src/features/shared-asset/inner.ts': 'export const inner = 1;',
  'apps/api/src/features/lower/inner.ts': 'export const inner = 1;',
  'apps/api/src/features/one/inner.ts': 'export const inner = 1;',
  'apps/api/src/features/other/inner.ts': "import '../one/inner';",
  'apps/console/src/parts/inner.ts': 'export const inner = 1;',
  'apps/console/src/pages/money/inner.ts': 'export const inner = 1;',
  'libs/kernel/src/h.spec.ts': 'export {};',
  'libs/domain/src/parts/tax.ts': 'export const tax = 1;',
  'libs/domain/src/dismissals/b.ts': 'export const highest = 1;',
  'libs/domain/src/unlisted/inner.ts': 'export const inner = 1;',
  'libs/domain/src/kinds/kind/refusals.ts': 'export const no = 1;',
  'libs/domain/src/kinds/kind/aggregate.ts': 'export const kind = 1;',
  'libs/domain/src/kinds/kind/state/fine.ts': 'export const state = 1;',
  'libs/domain/src/testing/index.ts': 'export const story = 1;',
  'libs/domain/src/testing/inner.ts': 'export const inner = 1;',
};

const libraries = 'kernel domain indicators event-store privacy projections processes read-models sqlite'.split(' ');
const rooms = Object.fromEntries(
  [...libraries.map((name) => `libs/${name}/src`), 'apps/api/src', 'test'].flatMap((room) => [
    [`${room}/index.ts`, 'export const room = 1;'],
    [`${room}/inner.ts`, 'export const inner = 1;'],
  ]),
);

describe('Among the import rules of dependency-cruiser', () => {
  let tree: Tree;
  let violations: readonly Violation[];

  beforeAll(async () => {
    const broken = Object.fromEntries(forbidden.map(([, file, source]) => [file, source]));
    tree = await plant({ ...rooms, ...broken, ...allowed, ...props });
    const report = await runTool<{ summary: { violations: Violation[] } }>(
      tree.path,
      'dependency-cruiser/bin/dependency-cruiser.mjs',
      ...['--config', '.dependency-cruiser.cjs', '--output-type', 'json', 'apps', 'libs', 'test'],
    );
    violations = report.summary.violations;
  });

  afterAll(() => tree.remove());

  // A rule about folders names the file's folder.
  const rulesBrokenBy = (file: string) =>
    violations.filter(({ from }) => from === file || from === dirname(file)).map(({ rule }) => rule.name);

  it.each(forbidden)('the rule %s reports the sample file %s', (rule, file) => {
    expect(rulesBrokenBy(file)).toContain(rule);
  });

  it.each(Object.keys(allowed))('no rule reports the allowed sample file %s', (file) => {
    expect(rulesBrokenBy(file)).toEqual([]);
  });

  it('every rule has a sample file that breaks it', () => {
    // eslint-disable-next-line @typescript-eslint/no-require-imports -- the tool's configuration is CommonJS
    const { forbidden: rules } = require('../../.dependency-cruiser.cjs') as { forbidden: { name: string }[] };
    expect([...new Set(forbidden.map(([rule]) => rule))].sort()).toEqual(rules.map(({ name }) => name).sort());
  });
});
