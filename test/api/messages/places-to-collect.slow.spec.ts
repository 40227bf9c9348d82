// Plays rounds with several places to collect, and reads what members are told and may see.
import { moveClock } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { step } from '../../support/harness/story';
import { agreed, opened } from '../../support/scenes/mill';
import { found, type Village } from '../../support/scenes/village';
import { isReachedBy, Receivers } from './receivers';

const first = 'hawi@example.org';
const second = 'abebe@example.org';

let receivers: Receivers;
let server: SpawnedServer;
let village: Village;

beforeAll(async () => {
  receivers = await Receivers.start();
  server = await SpawnedServer.here(undefined, { ...receivers.settings, JOINTLY_PUBLIC_URL: 'https://example.org' });
  village = await found(server, 'village', 2);
  for (const [at, { personId }] of village.members.entries())
    await isReachedBy(village, personId, { email: at === 0 ? first : second });
}, 120_000);

afterAll(async () => {
  await server?.discard();
  await receivers?.stop();
});

/** Does something at night, when nothing is sent, and waits for these words in the morning. */
async function overnight(day: string, happens: () => Promise<unknown>, told: Record<string, string>) {
  await moveClock(server, `2026-04-${day}T01:00:00.000Z`);
  await happens();
  const before = receivers.mails.length;
  await moveClock(server, `2026-04-${day}T05:00:00.000Z`);
  for (const [to, what] of Object.entries(told))
    await receivers.until(
      () => receivers.mails.slice(before).some((got) => got.to === to && got.text.includes(what)),
      what,
    );
}

const placesQuery = `query ($id: ID!) {
  orderRound(id: $id) { places { placeId name details } baskets(first: 10) { nodes { place { name } } } basket { place { name } } }
}`;

test('Members are told where to collect their own goods, and never where other members collect theirs', async () => {
  const { coordinator, inspector } = village.by;
  const [hawi, abebe] = village.members as [Village['members'][number], Village['members'][number]];
  const { agreementId } = await agreed(village);
  const roundId = await opened(village, agreementId, 1);
  const read = async (id: string, by = coordinator) => (await by.ask(placesQuery, { id }))['orderRound'];
  const setPlaces = (...places: object[]) => coordinator.does('setRoundPlaces', { roundId, places });
  await setPlaces({ name: 'Hall', details: 'Friday' }, { name: 'School' });
  const [hall, school] = (await read(roundId)).places.map(({ placeId }: { placeId: string }) => placeId);
  const choose = (id: string, placeId: string) =>
    hawi.by.does('chooseRoundPlace', { roundId: id, enterpriseId: hawi.enterpriseId, placeId });
  const assign = (placeId: string) =>
    coordinator.does('assignRoundPlace', { roundId, enterpriseId: abebe.enterpriseId, placeId });

  await step('a member without a place is asked, and is told what an officer enters', async () => {
    const order = async () => {
      await choose(roundId, hall);
      for (const { by, enterpriseId } of village.members)
        await by.does('setBasket', { roundId, enterpriseId, lines: [{ article: 'S1', quantity: '10' }] });
    };
    await overnight('02', order, { [second]: 'Please choose yours' });
    await overnight('04', () => assign(school), { [second]: 'Please collect yours: School.' });
  });

  await step('a member sees no other member’s place, and no totals', async () => {
    expect((await read(roundId, hawi.by)).baskets.nodes).toEqual([{ place: { name: 'Hall' } }]);
    const totals = await hawi.by.send(`{ orderRound(id: "${roundId}") { goodsByPlace { basketCount } } }`);
    expect(totals.body['data'].orderRound).toEqual({ goodsByPlace: null });
  });

  await step('members are told if their place is renamed or removed, or comes back', async () => {
    const barn = { placeId: hall, name: 'Barn', details: 'Saturday' };
    await overnight('06', () => setPlaces(barn, { name: 'Market' }), {
      [first]: 'Please collect yours: Barn, Saturday.',
      [second]: '“School” is no longer offered.',
    });
    await overnight('08', () => setPlaces(barn, { name: 'School', details: 'Monday' }), {
      [second]: 'Please collect yours: School, Monday.',
    });
  });

  await step('a choice reaches later rounds that are open, unless they have their own', async () => {
    const nextId = await opened(village, agreementId, 2);
    const names = () => Promise.all([roundId, nextId].map(async (id) => (await read(id, hawi.by)).basket.place.name));
    await choose(roundId, school);
    expect(await names()).toEqual(['School', 'School']);
    await choose(nextId, school);
    await choose(roundId, hall);
    expect(await names()).toEqual(['Barn', 'School']);
  });

  await step('the goods have arrived at each member’s place', async () => {
    const arrive = async () => {
      await coordinator.does('changeRoundDeadline', { roundId });
      await coordinator.does('placeRoundOrder', { roundId });
      await inspector.does('recordRoundReceipt', { roundId, lines: [] });
    };
    await overnight('10', arrive, { [first]: 'yours: Barn, Saturday.', [second]: 'yours: School, Monday.' });
    expect(receivers.mails.filter(({ to, text }) => to === first && /School|choose yours/.test(text))).toEqual([]);
  });
}, 180_000);
