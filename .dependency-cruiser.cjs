// Who may know whom. test/architecture/dependencies.slow.spec.ts has seen every rule here red.

/** The libraries of ours that each library may import. Apps and test/ compose them all. */
const mayImport = {
  kernel: [],
  merkle: [],
  sqlite: [],
  version: [],
  domain: ['kernel', 'indicators'],
  indicators: ['kernel'],
  'event-store': ['kernel', 'merkle', 'sqlite'],
  privacy: ['kernel', 'sqlite'],
  projections: ['kernel', 'event-store', 'sqlite'],
  processes: ['kernel', 'event-store', 'projections', 'domain', 'sqlite'],
  'read-models': ['kernel', 'projections', 'domain', 'indicators', 'languages'],
  audit: ['kernel', 'merkle', 'domain', 'indicators', 'privacy', 'languages', 'tables'],
  terminal: ['event-store', 'sqlite'],
  contacts: [],
  tables: ['languages'],
  languages: [],
  'bank-statements': ['kernel', 'domain', 'tables'],
  messages: ['kernel', 'domain'],
  papers: ['kernel', 'domain', 'event-store', 'privacy'],
  backup: ['kernel', 'domain', 'event-store', 'privacy', 'papers'],
  'console-contract': ['languages', 'tables', 'messages'],
  installation: [
    'kernel',
    'domain',
    'event-store',
    'privacy',
    'projections',
    'processes',
    'read-models',
    'messages',
    'papers',
    'backup',
  ],
};

/** And their tests: events to hash, a log in memory to fold from, keys to seal a story with. */
const testsMayAlsoImport = { merkle: ['kernel'], 'read-models': ['event-store', 'sqlite'] };

const spec = '\\.spec\\.ts$';
const fixture = '\\.fixture\\.ts$';
const pure = '^libs/(kernel|domain|indicators)/';
/** Other libraries import a library by its index. Some parts have an index of their own: stories for tests, the kernel without schemas, and read models without storage. */
const index = '^libs/[^/]+/src/((testing/)?index|without-schemas|without-storage)\\.ts$';
const purePackages = [
  '@sinclair/typebox',
  '@noble/hashes',
  'decimal\\.js',
  'currency-codes',
  'es-toolkit',
  'fflate',
  'immutable',
  'uuid',
  'temporal-polyfill',
];
const frameworks = ['@nestjs', 'graphql', 'mercurius', 'fastify', 'class-validator', 'class-transformer', 'rxjs'];

const package_ = (names) => `(^|/)node_modules/(${names.join('|')})(/|$)`;

const tests = [spec, '/testing/', fixture];

const knows = (library, known, name, from) => ({
  name,
  severity: 'error',
  from: { path: `^libs/${library}/`, ...from },
  to: { path: '^(libs|apps|test)/', pathNot: `^libs/(${[library, ...known].join('|')})/` },
});

const libraryRules = Object.entries(mayImport).flatMap(([library, known]) => {
  const name = `${library}-knows-${['itself', ...known].join('-')}`;
  const more = testsMayAlsoImport[library];
  if (!more) return [knows(library, known, name)];
  const inTests = { path: tests.map((part) => `^libs/${library}/.*${part}`) };
  return [
    knows(library, known, name, { pathNot: tests }),
    knows(library, [...known, ...more], `${name}-and-in-tests-${more.join('-')}`, inTests),
  ];
});

/** The floors of a kind of joint action, lowest first, and what is made of them all. */
const floors = ['events/', 'state/', 'rules/', 'commands/', '(facts|deadlines|settlement|aggregate|index)'];

const floorRules = floors.slice(0, -1).map((floor, index) => ({
  name: `no-higher-floor-than-${floor.slice(0, -1)}`,
  severity: 'error',
  from: { path: `^libs/domain/src/(kinds/[^/]+|accounts)/${floor}`, pathNot: spec },
  to: { path: floors.slice(index + 1).map((higher) => `^libs/domain/src/$1/${higher}`) },
}));

/** The folders that the kinds share, lowest first. None imports a later one, and a new folder needs a place here. */
const sharedFolders = `parts party-states book-owner authority lists joint-action programme
  accounts parties invoices billing dispute funding sharing-out suggestion dismissals`.split(/\s+/);

const domainFolders = ['framework', ...sharedFolders, 'kinds', 'catalogue', 'testing'];
const unlistedFolder = `^libs/domain/src/(?!(?:${domainFolders.join('|')})/)[^/]+/`;

const sharedFolderRules = sharedFolders.slice(0, -1).map((folder, index) => ({
  name: `no-higher-folder-than-${folder}`,
  severity: 'error',
  from: { path: `^libs/domain/src/${folder}/`, pathNot: tests },
  to: { path: sharedFolders.slice(index + 1).map((higher) => `^libs/domain/src/${higher}/`) },
}));

/** The floors of the domain, lowest first: the framework, what kinds share, the kinds, the catalogue of them all. */
const domainRules = [
  ...sharedFolderRules,
  { name: 'no-import-by-an-unlisted-folder', severity: 'error', from: { path: unlistedFolder }, to: {} },
  { name: 'no-import-of-an-unlisted-folder', severity: 'error', from: {}, to: { path: unlistedFolder } },
  {
    name: 'framework-knows-itself',
    severity: 'error',
    from: { path: '^libs/domain/src/framework/', pathNot: tests },
    to: { path: '^libs/domain/src/', pathNot: '^libs/domain/src/framework/' },
  },
  {
    name: 'nothing-below-knows-a-kind',
    comment: 'What the shared code needs of a kind moves down, as the owner of a book did.',
    severity: 'error',
    from: { path: '^libs/domain/src/(?!kinds/|catalogue/)[^/]+/', pathNot: tests },
    to: { path: '^libs/domain/src/(kinds|catalogue)/' },
  },
  {
    name: 'no-kind-knows-a-kind',
    severity: 'error',
    from: { path: '^libs/domain/src/kinds/([^/]+)/', pathNot: tests },
    to: { path: '^libs/domain/src/(kinds|catalogue)/', pathNot: '^libs/domain/src/kinds/$1/' },
  },
];

/** @type {import('dependency-cruiser').IConfiguration} */
module.exports = {
  forbidden: [
    ...libraryRules,
    ...domainRules,
    ...floorRules,
    {
      name: 'library-by-its-index',
      comment: 'What is not exported is free to change.',
      severity: 'error',
      from: { path: '^libs/([^/]+)/' },
      to: { path: '^libs/', pathNot: ['^libs/$1/', index] },
    },
    {
      name: 'library-by-its-index-from-outside',
      severity: 'error',
      from: { path: '^(apps|test)/' },
      to: { path: '^libs/', pathNot: index },
    },
    {
      name: 'library-by-its-name',
      comment: '@jointly/<library> across rooms, a relative path within one.',
      severity: 'error',
      from: { path: '^(?:apps|test|libs)/([^/]+)/' },
      to: { path: index, pathNot: '^libs/$1/', dependencyTypesNot: ['aliased'] },
    },
    {
      name: 'library-not-by-its-own-name',
      severity: 'error',
      from: { path: '^libs/([^/]+)/' },
      to: { path: '^libs/$1/', dependencyTypes: ['aliased'] },
    },
    {
      name: 'no-app-knows-an-app',
      severity: 'error',
      from: { path: '^apps/([^/]+)/' },
      to: { path: '^apps/', pathNot: '^apps/$1/' },
    },
    {
      name: 'core-without-features',
      comment: 'A feature registers with the core what the core needs to know of it.',
      severity: 'error',
      from: { path: '^apps/api/src/core/', pathNot: spec },
      to: { path: '^apps/api/src/', pathNot: '^apps/api/src/core/' },
    },
    {
      name: 'feature-without-the-application',
      severity: 'error',
      from: { path: '^apps/api/src/features/', pathNot: spec },
      to: { path: '^apps/api/src/', pathNot: '^apps/api/src/(core|features)/' },
    },
    {
      name: 'proposals-without-shared-assets',
      comment: 'A kind adds its own fields to a proposal, as shared-asset does with the corrected use.',
      severity: 'error',
      from: { path: '^apps/api/src/features/proposals/' },
      to: { path: '^apps/api/src/features/shared-asset/' },
    },
    {
      name: 'no-cycle-between-features',
      comment: 'What two features need of each other belongs in one of them, or is registered.',
      severity: 'error',
      scope: 'folder',
      from: { path: '^apps/api/src/features/[^/]+$' },
      to: { path: '^apps/api/src/features/[^/]+$', circular: true },
    },
    {
      name: 'components-without-parts',
      severity: 'error',
      from: { path: '^apps/console/src/(components|forms)/', pathNot: tests },
      to: { path: '^apps/console/src/(parts|pages)/' },
    },
    {
      name: 'parts-without-pages',
      severity: 'error',
      from: { path: '^apps/console/src/(parts|messages)/', pathNot: tests },
      to: { path: '^apps/console/src/pages/' },
    },
    {
      name: 'pages-within-their-folder',
      comment: 'What two folders of pages share belongs in parts/. Only the table of pages knows them all.',
      severity: 'error',
      from: { path: '^apps/console/src/pages/([^/]+)/', pathNot: tests },
      to: { path: '^apps/console/src/pages/', pathNot: '^apps/console/src/pages/$1/' },
    },
    {
      name: 'no-page-without-a-folder',
      severity: 'error',
      from: { path: '^apps/console/src/pages/(?!index\\.)[^/]+$' },
      to: {},
    },
    {
      name: 'framework-in-apps-only',
      severity: 'error',
      from: { path: '^libs/' },
      to: { path: package_(frameworks) },
    },
    {
      name: 'sqlite-by-its-library',
      comment: '@jointly/sqlite loads the package, and says what to do if it has no binary for this machine.',
      severity: 'error',
      from: { path: '^(apps|libs|test)/', pathNot: '^libs/sqlite/' },
      to: { path: package_(['better-sqlite3']) },
    },
    {
      name: 'domain-without-the-machine',
      comment: 'A decision taken again anywhere, at any time, is the same decision.',
      severity: 'error',
      from: { path: pure, pathNot: spec },
      to: { dependencyTypes: ['core'] },
    },
    {
      name: 'domain-with-pure-packages-only',
      severity: 'error',
      from: { path: pure, pathNot: [spec, fixture] },
      to: { path: 'node_modules/', pathNot: package_(purePackages) },
    },
    {
      name: 'no-cycle',
      comment: "A file of events may name its own exports in a type: typeof import('./events').",
      severity: 'error',
      from: {},
      to: { circular: true, dependencyTypesNot: ['type-import'] },
    },
    {
      name: 'product-without-tests',
      severity: 'error',
      from: { path: '^(apps|libs)/', pathNot: tests },
      to: { path: ['^test/', ...tests] },
    },
    {
      name: 'product-without-development-packages',
      comment:
        'The build puts the packages of the verifier into its one file, so they need not be installed. Generators run only in development.',
      severity: 'error',
      from: {
        path: '^(apps|libs)/',
        pathNot: [...tests, '^apps/verifier/src/without-node/', '^apps/console/(write|find)-'],
      },
      to: { dependencyTypes: ['npm-dev'], dependencyTypesNot: ['type-only'] },
    },
    {
      name: 'declared-packages-only',
      comment: 'A package that another one happens to bring may be gone after the next install.',
      severity: 'error',
      from: { path: '^(apps|libs|test)/' },
      to: { dependencyTypes: ['npm-no-pkg', 'npm-unknown'] },
    },
    {
      name: 'nothing-missing',
      severity: 'error',
      from: { path: '^(apps|libs|test)/' },
      // What child processes of tests load is built; before the first build it is not there.
      to: { couldNotResolve: true, pathNot: '/dist/' },
    },
  ],
  options: {
    doNotFollow: { path: 'node_modules' },
    exclude: { path: '^dist/' },
    tsConfig: { fileName: 'tsconfig.json' },
    tsPreCompilationDeps: true,
    enhancedResolveOptions: {
      exportsFields: ['exports'],
      conditionNames: ['import', 'require', 'node', 'default', 'types'],
    },
  },
};
