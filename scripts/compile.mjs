// Compiles each source file into dist/. Only the files that have changed since the last build are compiled again.
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, resolve, sep } from 'node:path';

/** The version of each source file that dist/ was built from. */
const record = 'dist/sources.json';

export const bundleFolder = 'dist/bundles';

const isSource = (path) => /\.(tsx?|json)$/.test(path) && !/(\.spec\.ts|\.d\.ts|tsconfig\.json)$/.test(path);

export const outputOf = (source) => join('dist', source.replace(/\.tsx?$/, '.js'));

function readVersion(path) {
  // An editor may be replacing the file right now.
  const { mtimeMs, size } = statSync(path, { throwIfNoEntry: false }) ?? {};
  return `${mtimeMs} ${size}`;
}

const listSources = (folder) =>
  readdirSync(folder, { recursive: true })
    .filter(isSource)
    .map((path) => join(folder, path).replaceAll(sep, '/'));

export const sourceVersions = (folders) =>
  Object.fromEntries(folders.flatMap(listSources).map((source) => [source, readVersion(source)]));

/** Returns the record of the last build. If settings or packages have changed since, it deletes dist/. */
function resumeOrDiscardBuild() {
  const settings = ['.browserslistrc', '.swcrc', 'package-lock.json', 'scripts/compile.mjs', 'scripts/bundle.mjs']
    .map(readVersion)
    .join();
  const last = existsSync(record) ? JSON.parse(readFileSync(record, 'utf8')) : {};
  if (last.settings === settings) return last;
  rmSync('dist', { recursive: true, force: true });
  return { settings, versions: {} };
}

async function compileFile(source) {
  const output = outputOf(source);
  mkdirSync(dirname(output), { recursive: true });
  if (source.endsWith('.json')) return writeFileSync(output, readFileSync(source));
  const { transformFile } = await import('@swc/core');
  const options = { configFile: resolve('.swcrc'), swcrc: false, outputPath: resolve(output) };
  if (source.startsWith('apps/console/browser/')) {
    const { oldestBrowsers } = await import('./browsers/oldest.mjs');
    options.env = { targets: oldestBrowsers, bugfixes: true };
  }
  const { code, map } = await transformFile(resolve(source), options);
  if (map === undefined) return writeFileSync(output, code);
  writeFileSync(`${output}.map`, map);
  writeFileSync(output, `${code}\n//# sourceMappingURL=${basename(output)}.map`);
}

function removeOutput(source) {
  for (const file of [outputOf(source), `${outputOf(source)}.map`]) rmSync(file, { force: true });
}

/**
 * @param folders where the sources are
 * @param entries the sources whose output is later replaced by a bundle: any change makes that bundle out of date
 */
export async function compile(folders, entries) {
  const { settings, versions } = resumeOrDiscardBuild();
  const present = sourceVersions(folders);
  const removed = Object.keys(versions).filter((source) => !present[source] && !existsSync(source));
  const changed = Object.keys(present).filter((source) => present[source] !== versions[source]);
  if (removed.length + changed.length === 0) return;

  const save = () => writeFileSync(record, JSON.stringify({ settings, versions }));
  // If this build fails halfway, the next one starts from what is certain.
  for (const source of [...removed, ...changed, ...entries]) delete versions[source];
  mkdirSync('dist', { recursive: true });
  save();
  removed.forEach(removeOutput);
  rmSync(bundleFolder, { recursive: true, force: true });
  const results = await Promise.allSettled([...new Set([...changed, ...entries])].map(compileFile));
  const failure = results.find(({ status }) => status === 'rejected');
  if (failure) throw failure.reason;
  Object.assign(versions, present);
  save();
}
