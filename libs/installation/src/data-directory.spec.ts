import { spawnSync } from 'node:child_process';
import { chmodSync, mkdirSync, mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { makeDataDirectory, UnusableDataDirectory } from './data-directory';

// oxlint-disable-next-line jointly/no-silenced-test -- files have no modes on Windows
const itOnUnix = process.platform === 'win32' ? it.skip : it;

describe('The data directory', () => {
  const base = mkdtempSync(join(tmpdir(), 'jointly-data-directory-'));
  const file = join(base, 'file');
  beforeAll(() => writeFileSync(file, ''));
  afterAll(() => rmSync(base, { recursive: true }));

  itOnUnix('is created with mode 0700, and keeps it at the next start', () => {
    const directory = join(base, 'a', 'b');
    makeDataDirectory(directory);
    makeDataDirectory(directory);
    expect(statSync(directory).mode & 0o777).toBe(0o700);
  });

  itOnUnix('is changed from mode 0755 to 0700', () => {
    const directory = join(base, 'open');
    mkdirSync(directory);
    chmodSync(directory, 0o755);
    makeDataDirectory(directory);
    expect(statSync(directory).mode & 0o777).toBe(0o700);
  });

  it.each([
    ['a file', file],
    ['inside a file', join(file, 'x')],
  ])('is refused if it is %s, and the error names JOINTLY_DATA_DIR', (_, directory) => {
    expect(() => makeDataDirectory(directory)).toThrow(UnusableDataDirectory);
    expect(() => makeDataDirectory(directory)).toThrow(/^Nothing can be kept in .* set JOINTLY_DATA_DIR to another/);
  });

  itOnUnix.each(['keys', 'bids', 'sign-in', 'first-data'])(
    'is refused if its folder %s is not writable, such as after a command run as root',
    (part) => {
      const directory = join(base, `of-two-${part}`);
      mkdirSync(directory);
      mkdirSync(join(directory, part), 0o500);
      for (const path of [base, directory]) chmodSync(path, 0o777);
      const become = process.getuid?.() === 0 ? 'process.setuid(65534);' : '';
      // The code is loaded first, since the other user may be unable to read the checkout.
      const built = JSON.stringify(resolve('dist/libs/installation/src/data-directory.js'));
      const script = `const { makeDataDirectory } = require(${built}); ${become} makeDataDirectory(process.argv[1])`;
      const { stderr } = spawnSync(process.execPath, ['-e', script, directory], { encoding: 'utf8' });
      expect(stderr).toContain(
        `EACCES: permission denied, access '${join(directory, part)}'. Let the user that the server runs as write all of it`,
      );
    },
  );
});
