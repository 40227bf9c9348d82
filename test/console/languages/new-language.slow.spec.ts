import { cpSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { freshDirectory, SpawnedServer } from '../../support/harness/spawned-server';
import { found } from '../../support/scenes/village';

/** "qaa" is a code for private use, so `Intl` knows nothing about this language but its script. */
const madeUp = {
  'frame.offline': 'Malformed {day',
  'language.locale': 'qaa-Arab',
  'language.name': 'قاوي',
  'refusal.CODE_NOT_GOOD': 'زمر لا',
  'signIn.codeLabel': '',
  'signIn.title': 'لوخد',
};

describe('A right-to-left language that is added to the package as one file', () => {
  const installed = freshDirectory();
  let server: SpawnedServer;

  const page = async (headers: Record<string, string>, more: RequestInit = {}) =>
    (await fetch(`${server.url}/enter`, { headers, ...more })).text();

  beforeAll(async () => {
    // Other tests' servers may be writing a cache just now.
    cpSync('dist', join(installed, 'dist'), { recursive: true, filter: (path) => !/\.(cache|map)$/.test(path) });
    for (const name of ['node_modules', 'package.json', 'scripts']) symlinkSync(resolve(name), join(installed, name));
    // Notepad saves a byte-order mark and Windows line ends.
    const file = `\uFEFF${JSON.stringify(madeUp, null, 2).replaceAll('\n', '\r\n')}`;
    writeFileSync(join(installed, 'dist/libs/languages/texts/qaa.json'), file);
    server = await SpawnedServer.start(freshDirectory(), {}, ['env', '-C', installed]);
    // A server without an association has no page to sign in.
    await found(server, 'village', 0, ['coordinator', 'treasurer']);
  });
  afterAll(async () => {
    await server?.discard();
    rmSync(installed, { recursive: true });
  });

  it('is offered beside the others, and can be chosen', async () => {
    const english = await page({});
    expect(english).toContain('<html lang="en" dir="ltr"');
    for (const name of ['قاوي', 'Français', 'Español']) expect(english).toContain(`>${name}</a>`);
    const { headers } = await fetch(`${server.url}/enter?language=qaa`, { redirect: 'manual' });
    expect(await page({ cookie: headers.get('set-cookie')!.split(';')[0]! })).toContain('<h1>لوخد</h1>');
  });

  it('is shown from right to left to a browser that asks for it', async () => {
    expect(await page({ 'accept-language': 'qaa-SD,en;q=0.5' })).toContain('<html lang="qaa" dir="rtl"');
  });

  it('has English texts where a message is missing, empty or malformed', async () => {
    const shown = await page({ 'accept-language': 'qaa' });
    for (const text of ['Skip to the content', 'Your code', 'No connection.']) expect(shown).toContain(text);
  });

  it('gives refusals in its own words', async () => {
    const body = new URLSearchParams({ code: 'AAAAA-AAAAA' });
    expect(await page({ 'accept-language': 'qaa', origin: server.url }, { method: 'POST', body })).toContain('زمر لا');
  });
});
