import { setTimeout as sleep } from 'node:timers/promises';
import type { EventStore, FeedBatch } from '@jointly/event-store';
import { ownFirst } from '.';
import { market, opening } from './market.fixture';

const { store: log } = market();
const plain: EventStore = {
  identity: log.identity,
  soleWriter: false,
  append: (append) => log.append(append),
  readStream: (...place) => log.readStream(...place),
  head: () => log.head(),
  status: () => log.status(),
  close: () => log.close(),
};

it('ownFirst holds back other servers’ events until this server writes, or for a few seconds', async () => {
  const other = market({ store: log });
  let now = Date.parse(opening);
  const here = ownFirst(plain, log, () => now);
  const mine = market({ store: here.store as typeof log });
  const stopping = new AbortController();
  const feed = here.feed.subscribe({ after: 0n, signal: stopping.signal })[Symbol.asyncIterator]();
  const types = ({ value }: IteratorResult<FeedBatch>) => (value as FeedBatch).events.map(({ type }) => type);
  expect(types(await feed.next())).toEqual([]);
  await other.sell('almaz');
  const next = feed.next();
  expect(await Promise.race([next, sleep(100, 'waits')])).toBe('waits');
  await mine.sellAt('b', 'baraka');
  expect(types(await next)).toContain('Sold');
  expect(types(await feed.next())).toContain('Sold');
  await other.sell('chaltu');
  now += 3_000;
  expect(types(await feed.next())).toContain('Sold');
  stopping.abort();
});
