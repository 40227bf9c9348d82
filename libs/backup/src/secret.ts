// Backups are encrypted to a public key of age (age-encryption.org). Its secret is not on the server.
import { Encrypter, generateX25519Identity, identityToRecipient } from 'age-encryption';
import { BackupFailed } from './failure';

export async function newSecret(): Promise<{ readonly secret: string; readonly publicKey: string }> {
  const secret = await generateX25519Identity();
  return { secret, publicKey: await findPublicKey(secret) };
}

export const findPublicKey = (secret: string): Promise<string> => identityToRecipient(secret);

/** Maps characters that never occur in the body of a secret to the similar ones that people must have meant. */
const lookalikes: Readonly<Record<string, string>> = { O: '0', I: 'L', '1': 'L', B: '8' };

/** Finds a secret in pasted text, whatever its case, spaces, line breaks, quotes and the words around it. */
export function extractBackupSecret(text: string): string | undefined {
  const plain = text.toUpperCase().replaceAll(/[^A-Z\d]/g, '');
  // The body of a secret is the 58 characters behind its prefix.
  const withPrefix = /AGESECRETKEY[1IL](.{58})/.exec(plain);
  // Some programs select only the part after the last hyphen, which is a 1 and the body.
  const withoutPrefix = /^1?(.{58})$/.exec(plain);
  const body = (withPrefix ?? withoutPrefix)?.[1];
  if (body === undefined) return undefined;
  const isPublicKeyOrCutSecret = /^AGE(1|SECRET)/.test(body);
  if (isPublicKeyOrCutSecret) return undefined;
  return `AGE-SECRET-KEY-1${body.replaceAll(/[OI1B]/g, (character) => lookalikes[character] ?? character)}`;
}

/** Finds the secret in pasted text, and checks that it is valid. @throws BackupFailed, which never repeats the text */
export async function readSecret(text: string): Promise<string> {
  const secret = extractBackupSecret(text);
  if (secret === undefined) throw new BackupFailed(whyNoSecret(text));
  await identityToRecipient(secret).catch(() => {
    throw new BackupFailed('The secret has a wrong or missing character. Compare it with your copy, and try again.');
  });
  return secret;
}

function whyNoSecret(text: string): string {
  const form = 'The secret begins with AGE-SECRET-KEY-1 and has 74 characters.';
  if (/secret.key/i.test(text)) return `A part of the secret is missing. ${form}`;
  if (/age1/i.test(text)) return `That is the public key, which opens nothing. ${form}`;
  return text.trim() ? `That is not the secret. ${form}` : `No secret was given. ${form}`;
}

/** @param source where the key comes from, for the message @throws BackupFailed */
export function encrypterFor(publicKey: string | undefined, source = 'JOINTLY_BACKUP_PUBLIC_KEY'): Encrypter {
  const advice = 'Set it to the public key that `jointly backup secret` prints, which begins with age1.';
  if (!publicKey) throw new BackupFailed(`${source} is not set. ${advice}`);
  const encrypter = new Encrypter();
  try {
    encrypter.addRecipient(publicKey.trim());
  } catch {
    throw new BackupFailed(`${source} is not a public key, or has a wrong character. ${advice}`);
  }
  return encrypter;
}
