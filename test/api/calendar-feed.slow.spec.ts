import { moveClock, type Client } from '../support/harness/client';
import { SpawnedServer } from '../support/harness/spawned-server';
import { afterTest, step } from '../support/harness/story';
import { appoint, found } from '../support/scenes/village';
import { personOf, pressInService, slot } from '../support/scenes/workshop';

test('A calendar feed shows bookings to whoever has its address, until that address expires or is revoked', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2);
  const assetId = await pressInService(village);
  const { by, enterpriseId } = village.members[0]!;
  const wanted = { assetId, enterpriseId, ...slot(6, '09:00', '11:00'), purpose: 'A secret recipe' };
  const bookingId: string = (await by.does('requestBooking', wanted, 'bookingId')).bookingId;
  village.members[1]!.by.token = by.token;

  const feedQuery = `query ($assetId: ID, $enterpriseId: ID) {
    calendarFeed(assetId: $assetId, enterpriseId: $enterpriseId) { path expiresAt }
  }`;
  const feed = async (by: Client, of: object): Promise<{ path: string; expiresAt: string }> =>
    (await by.ask(feedQuery, of)).calendarFeed;
  const read = (path: string, headers: Record<string, string> = {}) => fetch(`${server.url}${path}`, { headers });
  /** Of each entry, what stands behind the names. */
  const entries = async (path: string, ...names: string[]) => {
    const lines = (await (await read(path)).text()).replaceAll('\r\n ', '').split('\r\n');
    const of = (name: string) =>
      lines.filter((line) => line.startsWith(`${name}:`)).map((line) => line.slice(name.length + 1));
    return Object.fromEntries(names.map((name) => [name, of(name)]));
  };

  await step('is read without a token by whoever has its address, for half a year', async () => {
    const { path, expiresAt } = await feed(village.members[0]!.by, { assetId });
    expect(path).toMatch(/^\/calendar\/[\w-]+\.ics$/);
    expect(expiresAt).toBe('2026-07-04T08:00:00.000Z');
    const answer = await read(path);
    expect([answer.status, answer.headers.get('content-type'), answer.headers.get('cache-control')]).toEqual([
      200,
      'text/calendar; charset=utf-8',
      'private, no-cache',
    ]);
  });

  await step('shows when an asset is booked, but not by whom', async () => {
    const others = await feed(village.members[1]!.by, { assetId });
    const exportEntries = await entries(
      others.path,
      'SUMMARY',
      'DTSTART',
      'DTEND',
      'STATUS',
      'UID',
      'DTSTAMP',
      'X-WR-CALNAME',
    );
    expect(exportEntries).toEqual({
      SUMMARY: ['Taken'],
      DTSTART: ['20260106T060000Z'],
      DTEND: ['20260106T080000Z'],
      STATUS: ['CONFIRMED'],
      UID: [expect.stringMatching(/^[\w-]{43}@village\.jointly$/)],
      DTSTAMP: ['20260105T080000Z'],
      'X-WR-CALNAME': ['Filter press'],
    });
    expect(await (await read(others.path)).text()).not.toMatch(/Presser|secret|enterprise_|booking_/);
  });

  await step('names each booking after its asset in an enterprise’s own calendar', async () => {
    const { by, enterpriseId } = village.members[0]!;
    const { path } = await feed(by, { enterpriseId });
    expect(await entries(path, 'SUMMARY', 'X-WR-CALNAME')).toEqual({
      SUMMARY: ['Filter press'],
      'X-WR-CALNAME': ['Presser 0'],
    });
  });

  await step('answers 304 while nothing has changed, and shows a released booking as cancelled', async () => {
    const { by, enterpriseId } = village.members[0]!;
    const { path } = await feed(by, { enterpriseId });
    const tag = (await read(path)).headers.get('etag')!;
    const again = await read(path, { 'if-none-match': tag });
    expect([again.status, await again.text()]).toEqual([304, '']);
    await by.does('releaseBooking', { bookingId }, 'booking { status }');
    const changed = await read(path, { 'if-none-match': tag });
    expect(changed.status).toBe(200);
    expect(await entries(path, 'STATUS', 'UID')).toEqual({
      STATUS: ['CANCELLED'],
      UID: [`${bookingId}@village.jointly`],
    });
  });

  await step('shows the status of one’s own bookings, and others’ bookings only as "Taken"', async () => {
    const [first, second] = village.members;
    const { by, enterpriseId } = first!;
    const held = { assetId, enterpriseId, ...slot(7, '09:00', '11:00') };
    const holding = await by.does('requestBooking', { ...held, hold: true }, 'bookingId');
    const asSeen = async (reader: Client) => {
      reader.token = by.token;
      const { path } = await feed(reader, { assetId });
      return entries(path, 'SUMMARY', 'UID', 'STATUS', 'DTSTAMP', 'LAST-MODIFIED');
    };
    expect(await asSeen(by)).toMatchObject({
      SUMMARY: ['Own booking'],
      UID: [`${holding.bookingId}@village.jointly`],
      STATUS: ['TENTATIVE'],
      DTSTAMP: ['20260105T080000Z'],
    });
    const others = await asSeen(second!.by);
    expect(others).toMatchObject({ SUMMARY: ['Taken'], STATUS: ['CONFIRMED'], DTSTAMP: ['20260105T080000Z'] });
    await by.does('confirmBooking', { bookingId: holding.bookingId });
    expect(await asSeen(second!.by)).toEqual(others);
  });

  const nothing = async (path: string) => {
    const answer = await read(path);
    const { errors } = (await answer.json()) as { errors: { message: string; extensions: { code: string } }[] };
    return [answer.status, errors[0]!.extensions.code, errors[0]!.message];
  };

  await step('gives the same answer for every invalid address, without a reason', async () => {
    const { path } = await feed(village.members[0]!.by, { assetId });
    const expected = [404, 'NOT_FOUND', expect.any(String)];
    const none = await nothing('/calendar/guess.ics');
    expect(none).toEqual(expected);
    const changed = path.slice(0, 30) + (path[30] === 'A' ? 'B' : 'A') + path.slice(31);
    for (const other of [changed, path.replace('.ics', ''), '/calendar/.ics', `/calendar/${'A'.repeat(1_500)}.ics`])
      expect(await nothing(other)).toEqual(none);
  });

  await step('is refused for an unknown asset, and for other people’s enterprises', async () => {
    const [first, second] = village.members;
    const refused = async (by: Client, variables: object): Promise<string> => {
      const { body } = await by.send(feedQuery, variables);
      return body.errors?.[0].extensions.code ?? body.extensions.withheld[0].reason;
    };
    expect(await refused(first!.by, { enterpriseId: second!.enterpriseId })).toBe('NOT_FOUND');
    expect(await refused(first!.by, { assetId: 'asset_nowhere' })).toBe('NOT_FOUND');
    expect(await refused(first!.by, {})).toBe('BAD_USER_INPUT');
    expect(await refused(first!.by, { assetId, enterpriseId: first!.enterpriseId })).toBe('BAD_USER_INPUT');
  });

  await step('gives 404 once its mandate has ended, even if a new mandate is given', async () => {
    const { by, enterpriseId } = village.members[1]!;
    const { coordinator } = village.by;
    const addresses = [await feed(by, { enterpriseId }), await feed(by, { assetId })];
    for (const { path } of addresses) expect((await read(path)).status).toBe(200);
    const scopes = ['BOOK'];
    const mandateId = await appoint(village, village.members[1]!, { enterpriseId, scopes });
    const newer = await feed(by, { enterpriseId });
    const before = await mandatesOf(coordinator, enterpriseId);
    for (const id of before) await coordinator.does('endMandate', { mandateId: id });
    expect(before).toContain(mandateId);
    for (const { path } of [...addresses, newer]) expect((await read(path)).status).toBe(404);
    await appoint(village, village.members[1]!, { enterpriseId, scopes });
    by.token = coordinator.token;
    for (const { path } of addresses) expect((await read(path)).status).toBe(404);
    expect((await read((await feed(by, { enterpriseId })).path)).status).toBe(200);
  });

  await step('gives 404 once its role is revoked or its person is erased', async () => {
    const { coordinator, treasurer, verifier } = village.by;
    const { enterpriseId } = village.members[0]!;
    const books = await feed(treasurer, { enterpriseId });
    const times = await feed(verifier, { assetId });
    for (const { path } of [books, times]) expect((await read(path)).status).toBe(200);
    const verifierId = await personOf(verifier);
    await coordinator.doesApproved('revokeRole', { personId: verifierId, role: 'VERIFIER' });
    await coordinator.doesApproved('revokeRole', { personId: await personOf(treasurer), role: 'TREASURER' });
    await coordinator.does('eraseEntry', { id: verifierId, reason: 'OBJECTION' });
    for (const { path } of [books, times]) expect((await read(path)).status).toBe(404);
  });

  await step('gives 404 after half a year', async () => {
    const { by } = village.members[0]!;
    const { path } = await feed(by, { assetId });
    await moveClock(server, '2026-07-04T07:59:59.999Z');
    expect((await read(path)).status).toBe(200);
    await moveClock(server, '2026-07-04T08:00:00.000Z');
    expect((await read(path)).status).toBe(404);
  });

  await step('gives 404 after its person signs out everywhere', async () => {
    const { by } = village.members[0]!;
    const { path } = await feed(by, { assetId });
    await moveClock(server, '2026-07-05T08:00:00.000Z');
    expect((await read(path)).status).toBe(200);
    await by.does('signOutEverywhere', { personId: await personOf(by) });
    expect((await read(path)).status).toBe(404);
  });
});

const mandatesOf = async (by: Client, id: string): Promise<string[]> =>
  (await by.ask('query ($id: ID!) { enterprise(id: $id) { mandates { id } } }', { id })).enterprise.mandates.map(
    (mandate: { id: string }) => mandate.id,
  );
