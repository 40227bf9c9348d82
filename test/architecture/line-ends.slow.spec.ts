import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

it('A checkout with the line ends of Git for Windows has the same bytes in every file', () => {
  // A repository of its own sees uncommitted files too, and works in a downloaded archive.
  const folder = mkdtempSync(join(tmpdir(), 'jointly-line-ends-'));
  const env = { ...process.env, GIT_DIR: join(folder, 'git'), GIT_WORK_TREE: process.cwd() };
  const git = (...words: string[]) => execFileSync('git', words, { env, encoding: 'utf8' });
  git('init', '--quiet');
  git('-c', 'core.compression=0', 'add', '.');
  git('-c', 'core.autocrlf=true', '-c', 'core.eol=crlf', 'checkout-index', '--all', `--prefix=${folder}/clone/`);

  const files = git('ls-files', '-z').split('\0').filter(Boolean);
  expect(files).toContain('schema.graphql');
  const changed = files.filter((file) => !readFileSync(file).equals(readFileSync(join(folder, 'clone', file))));
  expect(changed.slice(0, 10)).toEqual([]);
});
