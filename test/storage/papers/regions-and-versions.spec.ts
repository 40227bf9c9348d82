import { openPlace } from '@jointly/backup';
import { Bucket } from '@jointly/papers';
import { startVersionedBucket, type Habits, type Reply } from './versioned-stand-in';

let store: Awaited<ReturnType<typeof startVersionedBucket>>;
afterEach(() => store.stop());

async function open(habits: Habits = {}) {
  store = await startVersionedBucket(habits);
  return { papers: Bucket.at(store.setting), backups: openPlace(store.setting) };
}

const malformed = (rest = '') => `<Error><Code>AuthorizationHeaderMalformed</Code>${rest}</Error>`;
const bytes = Buffer.from('content');

describe('A bucket that wants its region', () => {
  it.each<[string, Reply]>([
    ['eu-central-1', [400, malformed(), { 'x-amz-bucket-region': 'eu-central-1' }]],
    ['garage', [400, malformed('<Region>garage</Region>')]],
    ['zh_CN', [400, malformed('<Message>the region is wrong; expecting &#39;zh_CN&#39;.</Message>')]],
    ['nl-ams', [400, malformed("<Message>the region 'us-east-1' is wrong; expecting 'nl-ams'</Message>")]],
    ['auto', [400, '<Error><Code>InvalidRegionName</Code></Error>']],
  ])('works if it names %s', async (...region) => {
    const { papers, backups } = await open({ region });
    await Promise.all([papers.write('a', bytes), papers.write('b', bytes)]);
    expect(await Bucket.at(`${store.setting}?region=wrong`).has('a')).toBe(true);
    expect(await backups.list()).toEqual([]);
  });

  it.each<[Reply, RegExp]>([
    [[400, malformed()], /\?region=<region>/],
    [[301, '', { 'x-amz-bucket-region': 'eu-west-1' }], /host of the region eu-west-1/],
  ])('gets an error with advice if it answers %j', async (refusal, advice) => {
    const { papers, backups } = await open({ region: ['unknown', refusal] });
    await expect(papers.check()).rejects.toThrow(advice);
    await expect(backups.list()).rejects.toThrow(advice);
  });
});

describe('A bucket that keeps versions', () => {
  it('keeps the versions of bids, which may be their only backup', async () => {
    const { papers } = await open();
    await papers.check();
    await papers.write('bids/a', bytes);
    await papers.remove('bids/a');
    expect(store.listNames()).toContain('bids/a');
  });

  it('keeps nothing of expired backups, and reports other hidden ones', async () => {
    const { papers, backups } = await open();
    const nameOf = (day: number) => `jointly-2026-03-0${day}T020000Z-3fa9c2d1.tar.gz.age`;
    await papers.remove('jointly-papers/a');
    expect(await backups.checkDeleting!()).toBeUndefined();
    for (const day of [1, 2, 3, 4]) await papers.write(nameOf(day), bytes);
    for (const day of [1, 3, 4]) await backups.remove(nameOf(day));
    await backups.removeVersions!((name) => name <= nameOf(3));
    expect(store.listNames()).toEqual([...[2, 4, 4].map(nameOf), 'jointly-papers/a']);
    expect(await backups.checkDeleting!()).toMatch(/2026-03-04.*lifecycle rule/);
  });

  it.each(['list', 'delete'] as const)('works, with advice, if the key may not %s them', async (denies) => {
    const { papers, backups } = await open({ denies });
    const advice = /403 AccessDenied.*s3:DeleteObjectVersion.*lifecycle rule/;
    await papers.write('jointly-1', bytes);
    await backups.remove('jointly-1');
    await expect(backups.removeVersions!(() => true)).rejects.toThrow(advice);
    expect(await papers.has('jointly-1')).toBe(false);
    expect(await backups.checkDeleting!()).toMatch(advice);
  });
});

it.each([403, 501] as const)(
  'A bucket without versions gets no warning if it answers %i for their list',
  async (status) => {
    const { backups } = await open({ withoutVersions: status });
    await backups.removeVersions!(() => true);
    expect([await backups.checkDeleting!(), store.listNames()]).toEqual([undefined, []]);
  },
);
