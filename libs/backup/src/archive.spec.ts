import { randomBytes } from 'node:crypto';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { readArchive, writeArchive, type Entry } from './archive';
import { readManifest } from './manifest';
import { encrypterFor, newSecret } from './secret';

describe('the file of a backup', () => {
  const files = { 'log/log.db': randomBytes(200_000), [`evidence/a/holders/${'b'.repeat(110)}`]: Buffer.alloc(0) };
  let key: Awaited<ReturnType<typeof newSecret>>;
  let whole: Buffer;

  const entry = (name: string, bytes: Buffer): Entry => ({ name, size: bytes.length, content: [bytes] });
  const write = (entries: Iterable<Entry>) => writeArchive(Readable.from(entries), encrypterFor(key.publicKey));

  async function read(bytes: Buffer, secret = key.secret): Promise<Record<string, string>> {
    const found: Record<string, string> = {};
    await readArchive(Readable.from([bytes]), secret, async (name, content) => {
      found[name] = (await buffer(content)).toString('hex');
    });
    return found;
  }

  beforeAll(async () => {
    key = await newSecret();
    whole = await buffer(write(Object.entries(files).map(([name, bytes]) => entry(name, bytes))));
  });

  it('returns the same files that were packed into it', async () => {
    const expected = Object.entries(files).map(([name, bytes]) => [name, bytes.toString('hex')]);
    expect(Object.entries(await read(whole))).toEqual(expected);
  });

  it('is refused if it is truncated at any point, even between two encrypted chunks', async () => {
    const start = whole.indexOf('\n', whole.indexOf('\n--- ') + 1) + 17;
    const chunk = 65_536 + 16;
    for (const length of [0, 10, start - 8, start, start + chunk, start + 3 * chunk, 100_000, whole.length - 1])
      await expect(read(whole.subarray(0, length))).rejects.toThrow(/cut off, damaged/);
  });

  it('is refused if one bit has changed, or something follows it', async () => {
    const changed = Buffer.from(whole);
    changed.writeUInt8(whole.readUInt8(150_000) ^ 1, 150_000);
    for (const bytes of [changed, Buffer.concat([whole, whole])])
      await expect(read(bytes)).rejects.toThrow(/cut off, damaged/);
  });

  it('does not open with another secret', async () => {
    await expect(read(whole, (await newSecret()).secret)).rejects.toThrow(/This secret does not open/);
  });

  it.each(['keys/../../outside', '/outside'])('is refused if it has the path %s', async (name) => {
    await expect(read(await buffer(write([entry(name, Buffer.from('x'))])))).rejects.toThrow(/was not made by/);
  });

  it('fails, and does not end like a whole file, when its source fails', async () => {
    function* failing(): Iterable<Entry> {
      yield entry('a', randomBytes(100_000));
      throw new Error('The disk is gone.');
    }
    await expect(buffer(write(failing()))).rejects.toThrow('The disk is gone.');
  });

  it('reads only a few files ahead while its destination is slow', async () => {
    let taken = 0;
    function* many(): Iterable<Entry> {
      while (taken < 500) yield entry(`${taken++}`, randomBytes(500_000));
    }
    const chunks = write(many())[Symbol.asyncIterator]();
    await chunks.next();
    await sleep(500);
    await chunks.return?.();
    expect(taken).toBeLessThan(30);
  });

  it('is refused by an earlier version of Jointly', () => {
    const manifest = JSON.stringify({ format: 1, version: '0.10.0' });
    expect(() => readManifest(manifest, '0.9.0')).toThrow('Jointly 0.10.0 made this backup, and this is 0.9.0.');
    expect(readManifest(manifest, '1.0.0').version).toBe('0.10.0');
  });
});
