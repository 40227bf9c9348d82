import { createSecretKey } from 'node:crypto';
import { Bucket, BucketRefused, BucketUnreachable } from '@jointly/papers';
import { SealedFiles } from '@jointly/privacy';
import { startBucket } from './bucket-stand-in';

type Store = Awaited<ReturnType<typeof startBucket>>;

let store: Store;
let files: Bucket;
beforeEach(async () => {
  store = await startBucket();
  files = Bucket.at(store.setting);
});
afterEach(() => store.stop());

const addDot = (before: Buffer | undefined): Buffer => Buffer.from(`${before?.toString() ?? ''}.`);
const count = (): number | undefined => store.objects.get('/papers/count')?.length;

describe('At its start, a server’s check of the S3 store', () => {
  it.each<[string, Partial<Store['faults']>, RegExp]>([
    ['hides which objects are missing', { denies: ['s3:ListBucket'] }, /needs the right s3:ListBucket/],
    ['does not let it delete', { denies: ['s3:DeleteObject'] }, /answered DELETE with 403 AccessDenied/],
    ['ignores If-None-Match', { ignores: ['if-none-match'] }, /ignores If-None-Match/],
    ['ignores If-Match', { ignores: ['if-match'] }, /ignores If-Match/],
    ['refuses every If-Match', { etags: [] }, /refuses If-Match/],
    [
      'has no conditional writes',
      { lacksConditions: true },
      /lacks conditional writes, If-Match and If-None-Match .*501 NotImplemented/,
    ],
  ])('refuses a store that %s', async (_, faults, why) => {
    Object.assign(store.faults, faults);
    const refusal: unknown = await files.check().catch((error: unknown) => error);
    expect(refusal).toBeInstanceOf(BucketRefused);
    expect((refusal as Error).message).toMatch(why);
    if (!faults.denies?.includes('s3:DeleteObject')) expect([...store.objects.keys()]).toEqual([]);
  });

  it.each(['quoted', 'bare'] as const)('finds out that the store wants %s ETags, and loses no change', async (form) => {
    store.faults.etags = [form];
    const folder = files.folder('sign-in');
    await files.check();
    await Promise.all(Array.from({ length: 10 }, () => folder.change('count', addDot)));
    expect(await folder.read('count')).toHaveLength(10);
  });

  it('succeeds while other servers run it too, and leaves no object behind', async () => {
    await Promise.all(Array.from({ length: 5 }, () => Bucket.at(store.setting).check()));
    expect([...store.objects.keys()]).toEqual([]);
  });

  it('succeeds although answers to its writes are lost', async () => {
    // The first write is carried out twice, and the one with the right ETag is refused when it is sent again.
    store.faults.afterWrites = ['drop', 'answer', 'drop'];
    store.faults.etags = ['quoted'];
    await files.check();
    await files.change('count', addDot);
    await files.change('count', addDot);
    expect(count()).toBe(2);
  });
});

describe('An S3 store that answers 429', () => {
  it('passes the check and loses no change if it allows one write a second', async () => {
    store.faults.pauseBetweenWrites = 1_000;
    await Promise.all([files.check(), ...[1, 2, 3].map(() => files.change('count', addDot))]);
    expect(count()).toBe(3);
  });

  it('is reported as getting too many requests if that lasts too long', async () => {
    await files.write('count', Buffer.from('.'));
    store.faults.pauseBetweenWrites = 3_600_000;
    const impatient = Bucket.at(store.setting, 2_000);
    await expect(impatient.change('count', addDot)).rejects.toThrow(/gets too many requests.* Try again/);
    expect(impatient.health).toMatchObject({ error: expect.stringContaining('answered PUT with 429') });
    await expect(impatient.check()).rejects.toThrow(/can't be used: it gets too many requests/);
  });
});

describe('If the S3 store drops connections', () => {
  it('documents are still stored, found and removed', async () => {
    const dropped = <Result>(request: () => Promise<Result>): Promise<Result> => {
      store.faults.drops = 2;
      return request();
    };
    await dropped(() => files.write('a', Buffer.from('paper')));
    expect(await dropped(() => files.has('a'))).toBe(true);
    expect(await dropped(() => files.read('a'))).toEqual(Buffer.from('paper'));
    await dropped(() => files.remove('a'));
    expect([store.objects.size, files.health.state]).toEqual([0, 'running']);
  });

  it('each of 60 concurrent changes is applied once, although conflicts get no answer', async () => {
    store.faults.dropsConflicts = true;
    await Promise.all(Array.from({ length: 60 }, () => Bucket.at(store.setting, 120_000).change('count', addDot)));
    expect(count()).toBe(60);
  });

  it('a write that was not carried out is repeated without computing the change again', async () => {
    const change = jest.fn((before: Buffer | undefined) => {
      store.faults.drops = 2;
      return addDot(before);
    });
    await files.change('count', change);
    expect([count(), change.mock.calls.length]).toEqual([1, 1]);
  });
});

describe.each(['drop', 'fail'] as const)('If the S3 store carries out a write but answers with a %s', (fault) => {
  it('the change is applied exactly once, both to a new file and to an existing one', async () => {
    store.faults.afterWrites = [fault, fault];
    await files.change('count', addDot);
    await files.change('count', addDot);
    expect(count()).toBe(2);
  });

  it('the change is made once, also if other servers change the file before it is read again', async () => {
    store.faults.afterWrites = [fault];
    store.faults.beforeAnswer = async () => {
      store.faults.beforeAnswer = undefined;
      for (let other = 0; other < 3; other++) await Bucket.at(store.setting).change('count', addDot);
    };
    await files.change('count', addDot);
    expect(count()).toBe(4);
  });
});

describe('A change to a file in the S3 store', () => {
  it('is still applied if another server wrote the same bytes first', async () => {
    store.faults.dropsConflicts = true;
    store.faults.beforeWrite = async () => {
      store.faults.beforeWrite = undefined;
      await Bucket.at(store.setting).change('count', addDot);
    };
    await files.change('count', addDot);
    expect(count()).toBe(2);
  });

  it('fails with BucketUnreachable if the store never accepts it, and health reports that', async () => {
    await files.write('count', Buffer.from('.'));
    store.faults.etags = [];
    const impatient = Bucket.at(store.setting, 2_000);
    await expect(impatient.change('count', addDot)).rejects.toThrow(BucketUnreachable);
    expect(impatient.health).toMatchObject({
      state: 'retrying',
      error: expect.stringContaining('could not be changed'),
    });
  });

  it('reports an unknown outcome if the store fails after the write', async () => {
    store.faults.afterWrites = ['drop'];
    store.faults.beforeAnswer = () => (store.faults.drops = 100);
    await expect(files.change('count', addDot)).rejects.toThrow(/It is not known whether the change was stored/);
  });

  it('adds no version if it leaves the content as it was', async () => {
    for (let time = 0; time < 3; time++) await files.change('made', (before) => before ?? Buffer.from('once'));
    expect(store.versions).toEqual(['/papers/made']);
  });

  it('leaves metadata of a constant length, which does not reveal how often the file was changed', async () => {
    const lengths = new Set<number | undefined>();
    for (let time = 0; time < 3; time++) {
      await files.change('count', addDot);
      lengths.add(store.metadataOf('/papers/count')?.['x-amz-meta-changes']?.toString().length);
    }
    expect([...lengths]).toEqual([800]);
  });
});

describe('When a supplier opens its invitation three times', () => {
  it.each([
    ['off', 'each time, so that a bid looks the same', 3],
    ['suspended', 'each time, so that a bid looks the same', 3],
    ['on', 'once, so that the bucket does not grow', 1],
  ] as const)('in a bucket whose versioning is %s, its bid file is written %s', async (versioning, _, writes) => {
    const bids = new SealedFiles(files.folder('bids'), createSecretKey(Buffer.alloc(32, 7)));
    store.faults.versioning = versioning;
    await bids.make('one');
    for (let look = 0; look < 3; look++) await bids.touch('one');
    expect(store.versions).toHaveLength(1 + writes);
  });
});
