import { BackupFailed, findPublicKey, newSecret, readSecret } from '@jointly/backup';
import { Failure } from '@jointly/terminal';
import { readUnseen } from './ask-secret';

const tries = 3;

/**
 * Shows a new secret, and has the person paste it back from where they keep it. Nobody should find out only after a
 * loss that their copy is incomplete.
 * @returns the public key of the pasted secret, which may also be an earlier one
 * @throws Failure
 */
export async function makeConfirmedKey(): Promise<string> {
  if (!process.stdin.isTTY)
    throw new Failure(
      'Backups need a secret, which is shown only in a terminal. Run this command in one, or add --backup-key.',
    );
  console.error(`
This is the secret of your backups. Only it opens them, and it is not shown again.
Keep it in two places, such as a password manager and on paper:

  ${(await newSecret()).secret}

Now show that your copy is right. If you have kept a secret before, you can use that one instead.`);
  for (let left = tries; left > 0; left--) {
    try {
      return await findPublicKey(await readSecret(await readUnseen('secret')));
    } catch (error) {
      if (!(error instanceof BackupFailed)) throw error;
      console.error(error.message);
    }
  }
  throw new Failure('The secret was not confirmed, so it is not used. Run this command again.');
}
