import { caughtUp } from '../../support/harness/caught-up';
import type { Client } from '../../support/harness/client';
import { isLongRun } from '../../support/harness/long-run';
import { signedIn } from '../../support/harness/sign-in';
import { step } from '../../support/harness/story';
import { settleAll } from '../../support/scenes/export-company';
import { companyWithLoneBuyer, markers } from './lone-buyer';
import { listFaultsInData } from './queries-with-data';
import { readEverything, serverForLongQuestions } from './reading';
import { listSurprises } from './surprises';

const owners = ['rival with a share', 'rival in the commission', 'rival who verifies', 'rival who audits'];
const auditors = ['auditor', 'auditor of late entries', 'rival who audits'];

/** Who finds each secret. Everybody else must not. */
const readersOf: Readonly<Record<keyof typeof markers, readonly string[]>> = {
  'the bill of a use in the period': ['treasurer', ...auditors],
  'the bill of a later use': ['treasurer'],
  'the bills of all uses': ['treasurer'],
  'a later dispute': ['treasurer'],
  'a later budget': ['treasurer', ...owners],
  'the lone buyer’s bill': ['treasurer'],
  'the lone buyer’s saving': ['treasurer'],
  'the bill of a lone purchase': ['treasurer'],
  'the saving of a lone purchase': ['treasurer'],
  'a lone seller’s proceeds': ['treasurer'],
  'a lone seller’s gain': ['treasurer'],
  'the cost of a lone past action': ['treasurer'],
  'the saving of a lone past action': ['treasurer'],
  'a pledge by phone': ['treasurer'],
  'what a later payment left of a bill': ['treasurer'],
  'a later statement in a dispute of the period': ['treasurer'],
  'the bill of a use that was entered late': ['treasurer', 'auditor of late entries'],
};

/** The books go by accounting date, so every auditor of February finds that month's bills there, and only there. */
const isInAuditedBooks = (who: string, secret: string, where: string): boolean =>
  auditors.includes(who) &&
  secret === 'the bill of a use that was entered late' &&
  /^(\/village\/(money|print\/statements)\/|(memberStatement|accountItems|node AccountItem)$)/.test(where);

/** Every reader asks the whole API. In CI, only a bookkeeper, a rival and an auditor also open the pages. */
const readersOfPagesInCi = ['treasurer', 'rival in the commission', 'auditor'];

test('No total shows a lone member’s amount to a rival, and no auditor reads past the end of the period', async () => {
  const server = await serverForLongQuestions();
  const { company, readers, assetId, roundId, buyerId } = await companyWithLoneBuyer(server);
  const { book, clusterId } = company;
  const readBooks = async (reader: Client) => {
    const fields = 'end assets { rows { group } total { amount } } workingCapital { amount } netAssets { amount }';
    return (await reader.ask(`{ consortium(id: "${book}") { books { ${fields} } } }`)).consortium.books;
  };
  const capital = { amount: '8000.00' };

  await step('in any field, page or download', async () => {
    const ids = {
      enterpriseId: buyerId,
      partyId: buyerId,
      clusterId,
      purchaseId: roundId,
      id: assetId,
      actionId: assetId,
      assetId,
    };
    const times = {
      start: '2025-12-31T21:00:00Z',
      end: '2026-04-30T21:00:00Z',
      asOf: '2026-04-10T10:00:00Z',
      date: '2026-03-03',
    };
    const about = { ...ids, ...times };
    const onPages = isLongRun ? Object.keys(readers) : readersOfPagesInCi;
    const reading = await readEverything(server, { knowing: readers.treasurer, about, readers, onPages });
    expect(listSurprises(reading, markers, readersOf, isInAuditedBooks)).toEqual([]);
    expect(listFaultsInData('lone buyer', reading)).toEqual([]);
  });

  await step('or by searching for the amount', async () => {
    for (const secret of ['the bill of a later use', 'the lone buyer’s bill'] as const)
      for (const [who, reader] of Object.entries(readers)) {
        const { search } = await reader.ask(`{ search(text: "${markers[secret]}", first: 1) { totalCount } }`);
        expect([who, secret, search.totalCount > 0]).toEqual([who, secret, readersOf[secret].includes(who)]);
      }
  });

  await step('while everybody can still open the pages of the consortium and the machine', async () => {
    for (const [who, reader] of Object.entries(readers)) {
      const open = await signedIn(server, reader);
      const paths = [
        `consortia/${book}`,
        `equipment/${assetId}`,
        ...(who.startsWith('auditor') ? [] : [`rounds/${roundId}`]),
      ];
      for (const path of paths) expect([who, path, (await open(`/village/${path}`)).status]).toEqual([who, path, 200]);
    }
  });

  await step('and the auditor gets the books and the bookings of the period', async () => {
    expect(await readBooks(readers.auditor)).toMatchObject({
      end: '2026-02-28T21:00:00.000Z',
      assets: { total: capital },
    });
    const { sharedAsset } = await readers.auditor.ask(
      `{ sharedAsset(id: "${assetId}") { bookings(first: 9) { nodes { start } } } }`,
    );
    expect(sharedAsset.bookings.nodes).toEqual([{ start: '2026-02-24T06:00:00.000Z' }]);
  });

  await step('with the use that was entered late, if the permit covers late entries', async () => {
    const { sharedAsset } = await readers['auditor of late entries'].ask(
      `{ sharedAsset(id: "${assetId}") { bookings(first: 9) { nodes { start } } } }`,
    );
    expect(sharedAsset.bookings.nodes).toEqual([
      { start: '2026-02-24T06:00:00.000Z' },
      { start: '2026-02-27T06:00:00.000Z' },
    ]);
  });

  await step('and the bills as they stood at its end', async () => {
    const { accountItems } = await readers.auditor.ask(
      `{ accountItems(first: 1, open: true, actionId: "${assetId}", partyId: "${buyerId}") { nodes { open { amount } leftToEnter { amount } } } }`,
    );
    const open = { amount: markers['the bill of a use in the period'] };
    expect(accountItems.nodes).toEqual([{ open, leftToEnter: open }]);
  });

  await step('and only the treasurer gets the lone seller’s lot', async () => {
    for (const who of ['treasurer', ...owners] as (keyof typeof readers)[]) {
      const { jointSales } = await readers[who].ask(
        '{ jointSales(first: 1) { nodes { lots { result { accepted { value } } } } } }',
      );
      expect([who, jointSales.nodes[0].lots[0].result !== null]).toEqual([who, who === 'treasurer']);
    }
  });

  await step('and an officer with a firm is told that sums are incomplete', async () => {
    const targets = [{ name: 'Saved', indicator: 'SAVED', value: '5000' }];
    await company.by.coordinator.does('adoptProgrammeStrategy', {
      title: 'Grow',
      endsAt: '2027-01-01T00:00:00Z',
      targets,
    });
    for (const who of ['treasurer', 'rival in the commission'] as const) {
      const isTold = who !== 'treasurer';
      const { hasIncompleteSums, programmeStrategy } = await readers[who].ask(
        '{ hasIncompleteSums programmeStrategy { targets { achieved } } }',
      );
      expect([hasIncompleteSums, Number(programmeStrategy.targets[0].achieved) === 0]).toEqual([isTold, isTold]);
      const open = await signedIn(server, readers[who]);
      for (const path of ['all', 'all?download=csv', clusterId, `${clusterId}/report`]) {
        const text = await (await open(`/village/clusters/${path}`)).text();
        expect([who, path, text.includes('These figures leave out')]).toEqual([who, path, isTold]);
      }
    }
  });

  await step('and an owner gets the net assets, and all rows again once the bills are paid', async () => {
    const owner = readers['rival with a share'];
    expect(await readBooks(owner)).toEqual({
      end: null,
      assets: { rows: [], total: capital },
      workingCapital: capital,
      netAssets: capital,
    });
    await settleAll(company, '2026-04-11T08:00:00Z');
    await caughtUp(server);
    expect(await readBooks(owner)).toMatchObject({ assets: { rows: [{ group: 'BANK' }] }, workingCapital: null });
  });
});
