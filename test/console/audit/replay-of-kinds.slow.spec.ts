import { rmSync } from 'node:fs';
import { uniqBy } from 'es-toolkit';
import { testAssociation } from '@jointly/domain/testing';
import { caughtUp } from '../../support/harness/caught-up';
import { Client } from '../../support/harness/client';
import { isLongRun } from '../../support/harness/long-run';
import { freshDirectory, SpawnedServer } from '../../support/harness/spawned-server';
import { reader, writeDataDirectory } from '../../laws/simulation/data-directory';
import { playHistory, tours } from '../../laws/simulation/history';
import { enter, type Page } from '../driver';

const play = playHistory(tours['all kinds'] ?? { seed: 0, steps: [] });

/** The category of each kind's streams, and the address of the page with its figures. */
const kinds = [
  ['bulkPurchase', 'purchases/{id}'],
  ['orderRound', 'rounds/{id}'],
  ['sharedAsset', 'equipment/{id}/finances'],
  ['jointSale', 'sales/{id}'],
  ['campaign', 'campaigns/{id}'],
  ['consortium', 'consortia/{id}'],
] as const;

/** A server that has the first events of the play, and a treasurer who reads its pages. */
async function serverWith(keptEvents?: number) {
  const directory = freshDirectory();
  await writeDataDirectory(play.fork(), directory, keptEvents);
  const server = await SpawnedServer.here(directory);
  await caughtUp(server);
  const client = await Client.of(server, reader, testAssociation);
  const { signInSheets } = await client.does('giveOwnSignInCode', {}, 'signInSheets { codes { half } }');
  const page = await enter(`${server.url}/enter/${signInSheets.at(-1).codes[0].half}`);
  return {
    async open(path: string): Promise<Page> {
      await page.goto(`${server.url}/${testAssociation}/${path}`);
      return page;
    },
    async stop() {
      await server.stop();
      rmSync(directory, { recursive: true, force: true });
    },
  };
}

type Reader = Awaited<ReturnType<typeof serverWith>>;

const inOneLine = (text: string) => text.replace(/\s+/g, ' ').trim();

/** The figures and lists of a replay. A day has its year only if that is over, so years are left out. */
async function readReplay(page: Page): Promise<string> {
  return inOneLine((await page.locator('main .facts, main table').allInnerTexts()).join(' ')).replaceAll(' 2026', '');
}

/** The figures at the top of a page, each as its label and its number. */
async function readFigures(page: Page): Promise<string[]> {
  const figures = await page.locator('main .stat').all();
  return Promise.all(
    figures.map(async (figure) => {
      const label = await figure.locator('p').first().innerText();
      return inOneLine(`${label} ${await figure.locator('.figure b').innerText()}`);
    }),
  );
}

/** The numbers of the events of the first joint action of a kind. */
function findAction(category: string) {
  const stream = play.world.log.find((event) => event.stream.startsWith(`${category}-`))?.stream ?? '';
  const sequences = play.world.log.flatMap((event, place) => (event.stream === stream ? [place + 1] : []));
  return { id: stream.slice(stream.indexOf('.') + 1), sequences };
}

/** An event after which the joint action has most of its figures, but is not over yet. */
const findLateEvent = (sequences: readonly number[]) => sequences[Math.floor(sequences.length * 0.75)];

let today: Reader;
beforeAll(async () => {
  today = await serverWith();
});
afterAll(() => today.stop());

test('The history entry of a round’s bill shows its sums as formatted amounts', async () => {
  const place = play.world.log.findIndex(({ type }) => type === 'RoundMemberBilled');
  const sums = play.world.log[place]?.data['sums'] as { goods: number };
  const goods = (sums.goods / 100).toFixed(2);
  const entry = await readReplay(await today.open(`audit/entries/${place + 1}`));
  expect(entry).toContain(`Goods ${goods} ETB`);
  expect(entry).not.toMatch(/Minor|Sums/);
});

async function expectFiguresOfOwnPage(server: Reader, id: string, address: string): Promise<string> {
  const figures = await readFigures(await server.open(address.replace('{id}', id)));
  const replay = await readReplay(await server.open(`audit/replay?of=${id}`));
  expect(figures.length).toBeGreaterThan(1);
  expect(figures.filter((figure) => !replay.includes(figure))).toEqual([]);
  return replay;
}

describe.each(kinds)('The replay of a %s', (category, address) => {
  const { id, sequences } = findAction(category);

  it('shows the same figures under the same labels as the joint action’s own page', async () => {
    await expectFiguresOfOwnPage(today, id, address);
  });

  it('opens at each type of its events, and shows no internal names or ids', async () => {
    const firstOfEachType = uniqBy(sequences, (sequence) => play.world.log[sequence - 1]?.type);
    for (const sequence of isLongRun ? sequences : firstOfEachType) {
      const replay = await readReplay(await today.open(`audit/replay?of=${id}&entry=${sequence}`));
      expect(replay).toMatch(/^Status /);
      expect(replay).not.toMatch(/\b(Minor|[A-Z]{2,}_[A-Z]+|[a-z]+_[0-9a-f]{8}|undefined|null)\b/);
    }
  });

  it('shows other figures at a past event than today', async () => {
    const then = await readReplay(await today.open(`audit/replay?of=${id}&entry=${findLateEvent(sequences)}`));
    expect(await readReplay(await today.open(`audit/replay?of=${id}`))).not.toBe(then);
  });
});

// Each of these tests builds a server with the log of that time, so only the long run does it for every kind.
test.each(isLongRun ? kinds : kinds.slice(0, 1))(
  'The replay of a %s shows at a past event the figures that the server showed at that time',
  async (category, address) => {
    const { id, sequences } = findAction(category);
    const sequence = findLateEvent(sequences);
    const then = await serverWith(sequence);
    try {
      const shownThen = await expectFiguresOfOwnPage(then, id, address);
      expect(await readReplay(await today.open(`audit/replay?of=${id}&entry=${sequence}`))).toBe(shownThen);
    } finally {
      await then.stop();
    }
  },
);
