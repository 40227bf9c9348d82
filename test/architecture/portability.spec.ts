// `npm test` must pass on macOS and Windows, with no program but Node.js.
import { readdirSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { groupBy } from 'es-toolkit';

interface Habit {
  readonly habit: string;
  readonly pattern: RegExp;
  readonly example: string;
  /** A file with this text has thought of other systems. */
  readonly unless?: string;
}

const habits: readonly Habit[] = [
  {
    habit: 'starts a program other than process.execPath',
    pattern: /(?<![.\w])(exec|execFile|spawn)(Sync)?\(\s*['`]|promisify\(exec\)/,
    example: "execFileSync('openssl', [])",
  },
  {
    habit: 'relies on Unix modes without an exception for win32',
    pattern: /\.mode & |\bch(mod|own)(Sync)?\(/,
    example: 'statSync(file).mode & 0o777',
    unless: "'win32'",
  },
  {
    habit: 'looks for slashes in listed paths without replacing path.sep',
    pattern: /readdirSync\([^;]*recursive: true[^;]*(\\\/|With\('[^']*\/)/,
    example: "readdirSync('.', { recursive: true }).filter((path) => path.startsWith('core/'))",
    unless: 'replaceAll(sep',
  },
  {
    habit: 'makes a link other than a junction, which only an administrator of Windows may do',
    pattern: /\bsymlink(Sync)?\((?![^;]*'junction')/,
    example: "symlinkSync(from, to, 'dir')",
  },
  {
    habit: 'names a folder or a loopback address that not every system has',
    pattern: /Sync\(['`]\/(proc|dev|tmp|etc|usr|var)\b|\b127\.0\.0\.[2-9]/,
    example: "readFileSync('/proc/self/stat')",
  },
  {
    habit: 'sends a signal that Windows lacks',
    pattern: /kill\([^)]*'SIG(?!TERM|KILL|INT)/,
    example: "child.kill('SIGSTOP')",
  },
  {
    habit: 'imports a path without pathToFileURL',
    pattern: /\bimport\((join|resolve)\(/,
    example: "import(resolve('main.js'))",
  },
];

const paths = ['apps', 'libs', 'test', 'docs', 'scripts']
  .flatMap((top) => readdirSync(top, { recursive: true, encoding: 'utf8' }).map((path) => join(top, path)))
  .map((path) => path.replaceAll(sep, '/'))
  .filter((path) => !path.includes('node_modules'));

const sources = paths
  .filter((path) => /((?<!\.slow|\.long|portability)\.spec|\.fixture|\/(testing|harness)\/[\w-]+)\.tsx?$/.test(path))
  .map((path) => ({ path, text: readFileSync(path, 'utf8') }));

it.each(habits)('No quick spec or fixture $habit', ({ pattern, example, unless }) => {
  const hasHabit = (text: string) => pattern.test(text) && !(unless && text.includes(unless));
  expect(hasHabit(example)).toBe(true);
  expect(sources.length).toBeGreaterThan(500);
  expect(sources.filter(({ text }) => hasHabit(text)).map(({ path }) => path)).toEqual([]);
});

it('Windows accepts the name of every file, and each path leaves half of its 260 characters to the clone', () => {
  const refused = /[<>:"|?*\\]|[. ]$|\/(con|prn|aux|nul|com\d|lpt\d)(\.|$)/i;
  expect(paths.filter((path) => refused.test(path) || path.length > 130)).toEqual([]);
});

it('No two paths differ only in letter case', () => {
  const alike = Object.values(groupBy(paths, (path) => path.toLowerCase()));
  expect(alike.filter(({ length }) => length > 1)).toEqual([]);
});

it('Each locked binary for Linux has its like for macOS and Windows', () => {
  const names = Object.keys(JSON.parse(readFileSync('package-lock.json', 'utf8')).packages);
  const needed = names
    .filter((name) => name.includes('linux-x64'))
    .flatMap((name) => ['darwin-arm64', 'darwin-x64', 'win32-x64'].map((system) => name.replace(/linux.*/, system)));
  expect(needed).not.toEqual([]);
  expect(needed.filter((start) => !names.some((name) => name.startsWith(start)))).toEqual([]);
});

it.each(['/jointly/libs/kernel/src/index.ts', '/jointly/node_modules/jose/index.js', '/jointly/test/demo/figures.ts'])(
  'Jest loads %s in the same way on Windows',
  (path) => {
    const { projects } = jest.requireActual<{ projects: { transform: object }[] }>('../../jest.config.cjs');
    const patterns = projects.flatMap(({ transform }) => Object.keys(transform));
    const listMatches = (file: string) => patterns.filter((pattern) => new RegExp(pattern).test(file));
    expect(listMatches(`C:${path.replaceAll('/', '\\')}`)).toEqual(listMatches(path));
  },
);

it('No npm script needs a Unix shell', () => {
  const scripts = Object.values<string>(JSON.parse(readFileSync('package.json', 'utf8')).scripts);
  const commands = scripts.flatMap((script) => script.split(' && '));
  expect(commands.filter((command) => /^(\w+=|\.|(sh|bash|rm|cp|mv|cat) )|['$;`]/.test(command))).toEqual([]);
});
