import { execFile } from 'node:child_process';
import { cp, mkdir, mkdtemp, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';

export const root = resolve(__dirname, '../..');

/** A temporary project on which a test runs the linters. It has Jointly's configuration and packages. */
export interface Tree {
  readonly path: string;
  remove(): Promise<void>;
}

/** A lint rule reads the prefixes of ids from this file. */
export const kindTable = 'libs/kernel/src/values/action-kinds.ts';

const configuration = [
  kindTable,
  'package.json',
  'tsconfig.json',
  'scripts/lint-rules.mjs',
  'scripts/lint-idioms.mjs',
  '.oxlintrc.json',
  '.dependency-cruiser.cjs',
];

/** Creates a temporary project with these source files, given by their paths. */
export async function plant(files: Readonly<Record<string, string>>): Promise<Tree> {
  const path = await mkdtemp(join(tmpdir(), 'jointly-architecture-'));
  for (const name of configuration) await cp(join(root, name), join(path, name));
  await symlink(join(root, 'node_modules'), join(path, 'node_modules'), 'junction');
  for (const [name, source] of Object.entries(files)) {
    await mkdir(dirname(join(path, name)), { recursive: true });
    await writeFile(join(path, name), source);
  }
  return { path, remove: () => rm(path, { recursive: true }) };
}

/**
 * Runs a tool from node_modules, and parses the JSON that it prints. Its exit code is ignored, since findings set it.
 */
export async function runTool<Report>(cwd: string, tool: string, ...args: string[]): Promise<Report> {
  const script = join(root, 'node_modules', tool);
  return new Promise((done, fail) => {
    execFile(process.execPath, [script, ...args], { cwd, maxBuffer: 64 << 20 }, (error, stdout, stderr) => {
      try {
        done(JSON.parse(stdout) as Report);
      } catch {
        fail(new Error(`${tool} printed no JSON: ${stderr || (error?.message ?? stdout)}`));
      }
    });
  });
}
