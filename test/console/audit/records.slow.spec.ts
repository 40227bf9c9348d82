import { spawnSync } from 'node:child_process';
import { generateKeyPairSync } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { checkpointKey, formatNoteKey } from '@jointly/audit';
import { translatorFor } from '@jointly/languages';
import { check } from '../../../apps/verifier/src/check';
import { caughtUp } from '../../support/harness/caught-up';
import { moveClock, proposals, verdict } from '../../support/harness/client';
import { jointly } from '../../support/harness/command-line';
import { foundCompany } from '../../support/scenes/company';
import { agreed } from '../../support/scenes/mill';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { step } from '../../support/harness/story';
import { statutes } from '../../support/scenes/statutes';
import { birr, evidence, found, guest, type Village } from '../../support/scenes/village';
import { send, signIn } from '../driver';

type Member = Village['members'][number];
let server: SpawnedServer;
let village: Village;
let [ama, bekele, chaltu] = [] as unknown as [Member, Member, Member];
let agreementId: string;

const on = (day: string) => moveClock(server, `${day}T08:00:00.000Z`);

/** Each member orders 4 bags, and owes 450.00 thirty days after the bill. The goods are expected on the 7th. */
async function round(number: number, month: string, arrivesOn: string, members = village.members): Promise<void> {
  const { coordinator, inspector, treasurer } = village.by;
  await on(`${month}-01`);
  const times = { closesAt: `${month}-05T00:00:00Z`, deliveryAt: `${month}-07T06:00:00Z` };
  const opening = { agreementId, number, clusterId: village.clusterId, ...times };
  const { roundId } = await coordinator.does('openOrderRound', opening, 'roundId');
  for (const { by, enterpriseId } of members)
    await by.does('setBasket', { roundId, enterpriseId, lines: [{ article: 'F1', quantity: '4' }] });
  await on(`${month}-06`);
  await coordinator.does('placeRoundOrder', { roundId });
  await on(`${month}-${arrivesOn}`);
  await inspector.does('recordRoundReceipt', { roundId, lines: [] });
  await treasurer.does('recordRoundInvoice', {
    roundId,
    number: `A-${number}`,
    total: birr(members.length * 440 + 30),
    evidence,
  });
  await treasurer.does('billRound', { roundId });
  await caughtUp(server);
}

async function pays(party: object, amount: number, day: string, direction = 'IN'): Promise<void> {
  const payments = [
    { party, direction, amount: birr(amount), paidAt: `${day}T07:00:00Z`, reference: `${day} ${amount}`, evidence },
  ];
  await village.by.cashier.does(
    'decide',
    verdict(await village.by.treasurer.does('enterPayments', { payments }, proposals)),
  );
}
const party = ({ enterpriseId: id }: Member) => ({ kind: 'MEMBER', id });

beforeAll(async () => {
  server = await SpawnedServer.here();
  village = await found(server, 'mill', 3);
  [ama, bekele, chaltu] = village.members as [Member, Member, Member];
  ({ agreementId } = await agreed(village));
  await round(1, '2026-02', '07');
  await on('2026-02-20');
  await pays({ kind: 'SUPPLIER', id: village.supplierId }, 1350, '2026-02-07', 'OUT');
  for (const member of [ama, bekele]) await pays(party(member), 450, '2026-02-19');
  await pays(party(chaltu), 450, '2026-02-10');
  await round(2, '2026-04', '12');
  await on('2026-05-25');
  await pays(party(ama), 300, '2026-05-22');
}, 240_000);
afterAll(() => server.discard());

const ratios = ['pricesHeld', 'delivered', 'suppliersPaid', 'recordedPromptly'].map((name) => `${name} { k n }`);
const yearOf = async (year: number) =>
  (
    await bekele.by.ask(
      `{ associationRecord(year: ${year}) { quarters { ${ratios.join(' ')} } returning { k n } growingStakes { k n } } }`,
    )
  ).associationRecord;

test('An association shows members its track record, and a member gives a lender a payment record that can be verified', async () => {
  await step('the association’s record', async () => {
    await step('shows a member the finished quarters only', async () => {
      const all = { k: 1, n: 1 };
      expect(await yearOf(2026)).toEqual({
        quarters: [{ pricesHeld: all, delivered: all, suppliersPaid: all, recordedPromptly: { k: 2, n: 3 } }],
        returning: null,
        growingStakes: null,
      });
    });

    await step('counts a late delivery and an unpaid invoice, and withholds what only one member did', async () => {
      await on('2026-07-01');
      const [, second] = (await yearOf(2026)).quarters;
      const none = { k: 0, n: 1 };
      expect(second).toEqual({
        pricesHeld: { k: 1, n: 1 },
        delivered: none,
        suppliersPaid: none,
        recordedPromptly: null,
      });
      const [home] = await signIn(server, village, [bekele.by]);
      await home.locator('#record > summary').click();
      await home.getByRole('link', { name: 'The association’s track record' }).click();
      expect(await home.getByRole('row').filter({ hasText: 'Orders delivered on time' }).innerText()).toMatch(
        /1 of 1[^]*0 of 1/,
      );
    });
  });

  await step('a record for a lender', async () => {
    const query = (fields: string) => `{ paymentRecord(enterpriseId: "${ama.enterpriseId}") { ${fields} } }`;
    let file: string;

    function lenderChecks(text: string, key: string) {
      writeFileSync(join(server.directory, 'record.json'), text);
      return spawnSync(process.execPath, ['docs/check-proof.mjs', join(server.directory, 'record.json'), key]).status;
    }

    await step('is refused for another member, for an officer, and with another registration number', async () => {
      const { enterpriseId } = ama;
      for (const by of [bekele.by, village.by.coordinator])
        expect(await by.isRefused('issuePaymentRecord', { enterpriseId })).toBe('NO_MANDATE');
      const wrong = { enterpriseId, registrationNumber: 'ET-Presser 1' };
      expect(await ama.by.isRefused('issuePaymentRecord', wrong)).toBe('OTHER_REGISTRATION_NUMBER');
    });

    await step('is issued in the pages with every bill, what was late and what is unpaid', async () => {
      const [home] = await signIn(server, village, [ama.by]);
      await home.locator('#record > summary').click();
      await home.getByRole('link', { name: 'Payment record for a lender' }).click();
      await send(home, 'Issue record', { 'Registration or member number': 'ET-Presser 0' });
      expect(await home.locator('article').innerText()).toMatch(
        /Payment record of Presser 0[^]*ET-Presser 0[^]*Written off[^]*with receipt[^]*jointly-verifier.html[^]*key: jointly\//,
      );
      expect(await home.locator('article tbody th').allInnerTexts()).toEqual(['9 March 2026', '12 May 2026']);
      const bills = 'bills { amount unpaid daysPastDue payments { amount hasEvidence } }';
      const { paymentRecord } = await ama.by.ask(
        query(`figures { billed owed highestBalance arrearsTo30 arrearsTo60 daysLate ${bills} }`),
      );
      expect(paymentRecord.figures).toEqual({
        billed: '900.00',
        owed: '150.00',
        highestBalance: '450.00',
        arrearsTo30: '0.00',
        arrearsTo60: '150.00',
        // 300 were 10 days late, and 150 are 50 days late.
        daysLate: '11.7',
        bills: [
          { amount: '450.00', unpaid: '0.00', daysPastDue: 0, payments: [{ amount: '450.00', hasEvidence: true }] },
          { amount: '450.00', unpaid: '150.00', daysPastDue: 50, payments: [{ amount: '300.00', hasEvidence: true }] },
        ],
      });
      expect(await ama.by.isRefused('issuePaymentRecord', { enterpriseId: ama.enterpriseId })).toBe(
        'RECORD_IS_CURRENT',
      );
    });

    await step('is checked by a lender, who notices a changed figure and a changed name', async () => {
      file = (await ama.by.ask(`{ paymentRecordFile(enterpriseId: "${ama.enterpriseId}") { text } }`)).paymentRecordFile
        .text;
      const { key } = (await village.by.coordinator.ask('{ checkpoint { key } }')).checkpoint;
      expect(file).not.toMatch(/flour|Presser 1/i);
      expect(lenderChecks(file, key)).toBe(0);
      expect(lenderChecks(file.replace('"owed": "150.00"', '"owed": "0.00"'), key)).toBe(2);
      expect(lenderChecks(file.replace('"member": "Presser 0"', '"member": "Presser 9"'), key)).toBe(2);
    });

    await step('is checked in the offline verifier, which shows its figures and the key on the paper', async () => {
      const { key } = (await ama.by.ask(query('key'))).paymentRecord;
      const verify = (text: string, typed = '') =>
        check({ log: new File([text], 'record.json'), kept: [], typed, papers: [] }, translatorFor('en'), () => {});
      const { outcome, sections } = await verify(file, key);
      expect([outcome, sections[1]!.title]).toEqual(['good', 'Payment record of Presser 0']);
      expect(sections.flatMap(({ lines }) => lines).join('\n')).toMatch(
        /ET-Presser 0[^]*: 11.7\nBilled: 900.00 ETB[^]*Written off: 0.00 ETB[^]*Owed now: 150.00 ETB[^]*past due 50$/,
      );
      expect(await verify(file)).toMatchObject({
        outcome: 'weak',
        sections: [{ lines: [expect.stringContaining(key)] }, {}, {}],
      });
      const changes = [
        ['"owed": "150.00"', '"owed": "0.00"'],
        ['Presser 0', 'Presser 9'],
        ['index ', 'index 1'],
      ] as const;
      for (const [from, to] of changes) expect((await verify(file.replace(from, to), key)).outcome).toBe('bad');
      const otherKey = formatNoteKey(checkpointKey('other', generateKeyPairSync('ed25519').privateKey));
      expect((await verify(file, otherKey)).outcome).toBe('bad');
    });

    await step('is read by other members only while it is shown to their consortium', async () => {
      const { clusterId, by } = village;
      const proposal = { clusterId, title: 'Guarantees', registrationDueAt: '2027-01-01T00:00:00Z', rules: statutes() };
      const { consortiumId } = await by.coordinator.does('proposeConsortium', proposal, 'consortiumId');
      await foundCompany(village, consortiumId);
      const outsider = await guest(server, village);
      const readers = () =>
        Promise.all([bekele, outsider].map(async (reader) => (await reader.by.ask(query('member'))).paymentRecord));
      expect(await readers()).toEqual([null, null]);
      await ama.by.does('showPaymentRecord', { enterpriseId: ama.enterpriseId, consortiumId });
      expect(await readers()).toEqual([{ member: 'Presser 0' }, null]);
      await ama.by.does('showPaymentRecord', { enterpriseId: ama.enterpriseId });
      expect(await readers()).toEqual([null, null]);
    });

    await step('is computed again by an audit', async () => {
      const exported = join(server.directory, 'mill.ndjson');
      await jointly(server.directory, ['audit', 'export', 'mill', '--to', exported]);
      expect(readFileSync(exported, 'utf8')).toContain('PaymentRecordIssued');
      expect(await jointly(server.directory, ['audit', 'verify', exported])).toMatchObject({ code: 0 });
    });
  });

  await step('says after a year how many members came back', async () => {
    await on('2027-02-01');
    await agreed(village, undefined, { expiresAt: '2027-12-01T00:00:00Z' });
    await round(3, '2027-03', '07', [ama, bekele]);
    await on('2028-01-02');
    expect(await yearOf(2027)).toMatchObject({ returning: { k: 2, n: 3 }, growingStakes: null });
  });

  await step('counts no invoice as unpaid that fell due while the association was closed', async () => {
    await agreed(village, undefined, { expiresAt: '2028-12-01T00:00:00Z' });
    await round(4, '2028-02', '07');
    await village.by.coordinator.doesApproved('closeAssociation', {});
    await on('2028-04-02');
    expect((await yearOf(2028)).quarters).toMatchObject([{ delivered: { k: 1, n: 1 }, suppliersPaid: null }]);
  });
});

test('The association’s track record gets a tab for the new year at local midnight', async () => {
  await moveClock(server, '2029-12-31T21:30:00Z');
  const [page] = await signIn(server, village, [village.by.coordinator]);
  await page.goto(`${server.url}/mill/records`);
  expect(await page.getByRole('link', { name: /^20\d\d$/ }).allInnerTexts()).toEqual(['2028', '2029', '2030']);
});
