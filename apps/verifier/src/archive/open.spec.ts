import { randomBytes } from 'node:crypto';
import { noop } from 'es-toolkit';
import { writeWithPassphrase } from '@jointly/backup';
import { openArchive } from './open';

const passphrase = 'AB10-9F12-0000';

async function pack(files: Readonly<Record<string, string | Buffer>>): Promise<Buffer<ArrayBuffer>> {
  async function* listEntries() {
    for (const [name, content] of Object.entries(files))
      yield { name, size: Buffer.byteLength(content), content: [Buffer.from(content)] };
  }
  const chunks = [];
  for await (const chunk of writeWithPassphrase(listEntries(), passphrase)) chunks.push(chunk);
  return Buffer.concat(chunks);
}

const open = (bytes: Buffer<ArrayBuffer>, typed = passphrase) =>
  openArchive(new File([bytes], 'reop.age'), typed, noop);
const whole = { 'log.key': 'A key', 'log.ndjson': 'A log', 'papers/large.pdf': randomBytes(200_000) };

describe('An archive in the offline verifier', () => {
  it('gives back papers of any size, also at the edges of a block', async () => {
    const contents = [0, 1, 511, 512, 513, 65_536, 300_000].map((size) => randomBytes(size));
    const papers = Object.fromEntries(contents.map((content) => [`papers/${content.length}.pdf`, content]));
    const archive = await open(await pack({ 'log.key': 'A key', ...papers, 'log.ndjson': 'A log' }));
    const read = await Promise.all(archive.papers.map(async (paper) => Buffer.from(await paper.arrayBuffer())));
    expect(read.map((bytes, index) => bytes.equals(contents[index]!))).toEqual(contents.map(() => true));
    expect([archive.key, await archive.log.text()]).toEqual(['A key', 'A log']);
  });

  it('opens with the passphrase as people type it', async () => {
    expect((await open(await pack(whole), ' ab1o 9fl2 oooo\n')).key).toBe('A key');
  });

  it.each([
    ['', 'noPassphrase'],
    ['AB10-9F12-0001', 'wrongPassphrase'],
  ])('is refused with the passphrase %j', async (typed, reason) => {
    await expect(open(await pack(whole), typed)).rejects.toMatchObject({ reason, file: 'reop.age' });
  });

  it('is refused wherever it is cut off or changed', async () => {
    const bytes = await pack(whole);
    for (const place of [25, 160, 1_000, 65_718, 131_270, bytes.length - 1]) {
      const changed = Buffer.from(bytes.with(place, bytes[place]! ^ 1));
      for (const damaged of [bytes.subarray(0, place), changed])
        await expect(open(damaged)).rejects.toHaveProperty('reason', expect.stringMatching(/^damaged|^wrongPass/));
    }
    await expect(open(bytes.subarray(0, -1))).rejects.toMatchObject({ reason: 'damagedArchive' });
  });

  it('is refused if it has no log', async () => {
    await expect(open(await pack({ 'notes.txt': 'Other' }))).rejects.toMatchObject({ reason: 'damagedArchive' });
  });

  it('is refused before it is read if it is too large for a browser', async () => {
    const large = { name: 'reop.age', size: 2_000_000_001 } as File;
    await expect(openArchive(large, passphrase, noop)).rejects.toMatchObject({ reason: 'tooLarge' });
  });
});
