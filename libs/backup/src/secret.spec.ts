import { encrypterFor, newSecret, readSecret } from './secret';

describe('the secret of backups', () => {
  let secret: string;
  let publicKey: string;
  beforeAll(async () => void ({ secret, publicKey } = await newSecret()));

  it.each<[string, () => string]>([
    ['with spaces and a line break around it', () => `  ${secret}\r\n`],
    ['in lower case', () => secret.toLowerCase()],
    ['in quotes', () => `“${secret}”`],
    ['broken over lines', () => `${secret.slice(0, 40)}\n> ${secret.slice(40)}`],
    ['in groups of four', () => secret.replaceAll(/.{4}/g, '$& ')],
    ['with the dashes of a word processor', () => secret.replaceAll('-', '–')],
    ['as a setting', () => `JOINTLY_BACKUP_SECRET=${secret}`],
    ['in a file of age-keygen', () => `# public key: ${publicKey}\n${secret}\nKeep it safe.`],
    ['selected by a double click', () => secret.slice(15)],
    ['typed from paper', () => secret.replaceAll('0', 'O').replaceAll('8', 'B').replaceAll('L', 'I')],
  ])('is accepted %s', async (_how, pasted) => {
    expect(await readSecret(pasted())).toBe(secret);
  });

  it.each<[string, () => string, RegExp]>([
    ['nothing', () => '\n', /^No secret was given/],
    ['a password', () => 'mypassword', /^That is not the secret/],
    ['the public key', () => publicKey, /^That is the public key/],
    ['a part of it', () => secret.slice(0, -3), /^A part of the secret is missing/],
    ['a wrong character', () => secret.slice(0, -1) + (secret.endsWith('Q') ? 'P' : 'Q'), /wrong or missing character/],
  ])('is refused if it is %s, and the error does not repeat the text', async (_what, pasted, why) => {
    const message = await readSecret(pasted()).catch((error: Error) => error.message);
    expect(message).toMatch(why);
    expect(message).not.toContain(secret.slice(20, 40));
  });

  it('is refused in place of the public key, and the error does not repeat it', () => {
    expect(() => encrypterFor(secret)).toThrow(/^JOINTLY_BACKUP_PUBLIC_KEY is not a public key[^-]*$/);
  });
});
