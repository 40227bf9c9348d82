// `npm run record-release` writes all that the tests need of a release into test/released/<version>.
import { cpSync, existsSync, mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { freshDirectory } from '../../support/harness/spawned-server';
import { Checkout } from './checkout';
import { recordRelease } from './record-release';

function refuse(message: string): never {
  console.error(message);
  process.exit(1);
}

async function main(): Promise<void> {
  const { values } = parseArgs({ options: { checkout: { type: 'string', default: '.' } } });
  const checkout = new Checkout(values.checkout);
  const target = join('test/released', checkout.version);
  if (existsSync(target))
    refuse(
      `${target} exists, and a release is recorded only once. Raise the version in package.json, and commit that.`,
    );
  const uncommitted = checkout.listUncommittedFiles();
  if (uncommitted)
    refuse(
      `A release is recorded from a commit, but these files are not committed. Commit them first.\n${uncommitted}`,
    );

  checkout.build();
  // The tests take each folder for a release, so it appears only when it is complete.
  const workFolder = freshDirectory();
  const folder = join(workFolder, 'release');
  mkdirSync(folder);
  try {
    await recordRelease({ checkout, folder, workFolder });
    cpSync(folder, target, { recursive: true });
  } finally {
    rmSync(workFolder, { recursive: true });
  }
  console.log(
    `Commit ${checkout.commit} is recorded in ${target}. Run "npx jest test/released", and commit the folder.`,
  );
}

main().catch((error: unknown) => {
  console.error('Nothing was recorded.', error);
  process.exit(1);
});
