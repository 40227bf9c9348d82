// Plays one purchase and one order round, and reads what members and officers are told.
import { join } from 'node:path';
import { openDatabase } from '@jointly/sqlite';
import { countSmsSegments } from '@jointly/messages';
import { moveClock, proposals, verdict } from '../../support/harness/client';
import { agreed, millPrices } from '../../support/scenes/mill';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { step } from '../../support/harness/story';
import { birr, evidence, found, kg, opening, type Village } from '../../support/scenes/village';
import { isReachedBy, Receivers } from './receivers';

const mail = 'hawi@example.org';
const phone = '+251911000001';
const frenchPhone = '+251911000002';
const sharedPhone = '+251911000003';
const coordinatorsMail = 'almaz@example.org';
const treasurersMail = 'treasurer@example.org';

let receivers: Receivers;
let server: SpawnedServer;
let village: Village;
let purchaseId: string;

beforeAll(async () => {
  receivers = await Receivers.start();
  server = await SpawnedServer.here(undefined, {
    ...receivers.settings,
    JOINTLY_PUBLIC_URL: 'https://jointly.example.org',
  });
  village = await found(server, 'village', 5);
  const { members, by } = village;
  await members[2]!.by.does('chooseMessages', { stopped: [], language: 'fr' });
  const contacts = [{ email: mail }, { phone }, { phone: frenchPhone }, { phone: sharedPhone }, { phone: sharedPhone }];
  for (const [at, contact] of contacts.entries()) await isReachedBy(village, members[at]!.personId, contact);
  await by.cashier.does(
    'decide',
    verdict(await by.coordinator.does('changeOwnContacts', { email: coordinatorsMail }, proposals)),
  );
  await by.cashier.does(
    'decide',
    verdict(await by.treasurer.does('changeOwnContacts', { email: treasurersMail }, proposals)),
  );
}, 120_000);

afterAll(async () => {
  await server?.discard();
  await receivers?.stop();
});

const lastTo = (to: string) => [...receivers.mails, ...receivers.posts].findLast((message) => message.to === to)!;
const lastSubject = (): string => receivers.mails.findLast(({ to }) => to === mail)!.subject;

/** Does something at night, when nothing is sent. In the morning, the members with a mail and a phone are told. */
async function overnight(day: string, happens: () => Promise<unknown>, what: string, to = [mail, phone]) {
  await moveClock(server, `2026-${day}T01:00:00.000Z`);
  await happens();
  const mails = receivers.mails.length;
  const posts = receivers.posts.length;
  await moveClock(server, `2026-${day}T05:00:00.000Z`);
  const since = () => [...receivers.mails.slice(mails), ...receivers.posts.slice(posts)];
  await receivers.until(
    () => to.every((address) => since().some((got) => got.to === address && got.text.includes(what))),
    what,
  );
}

const payment = (member: number, amount: number) => ({
  party: { kind: 'MEMBER', id: village.members[member]!.enterpriseId },
  direction: 'IN',
  amount: birr(amount),
  reference: 'Seed',
  paidAt: '2026-02-18T04:00:00Z',
});

test('Members get messages about a purchase and an order round', async () => {
  await step('Messages about a purchase', async () => {
    await step('invite members, and remind them on the day before the deadline', async () => {
      const { coordinator } = village.by;
      const invite = async () => {
        const terms = { demandClosesAt: '2026-01-20T21:00:00Z', commitmentsCloseAt: '2026-02-10T21:00:00Z' };
        ({ purchaseId } = await coordinator.does('openBulkPurchase', opening(village, terms), 'purchaseId'));
        await coordinator.does('inviteEnterprises', {
          purchaseId,
          enterpriseIds: village.members.map((member) => member.enterpriseId),
        });
      };
      await overnight(
        '01-06',
        invite,
        'Tell us how much you want. This is not an order yet. Please answer by 20 January.',
      );
      expect(lastSubject()).toBe('Join the purchase “Oilseed for spring” by 20 January – Village');
      expect(lastTo(mail).text).toMatch(/^Hello Delegate of Presser 0,/);
      await overnight('01-20', () => Promise.resolve(), 'Please answer by 20 January.');
      expect(lastSubject()).toMatch(/^Reminder: Join the purchase/);
    });

    await step('say that there is a price, and then that the goods are ordered', async () => {
      const { coordinator, verifier, approver } = village.by;
      const answer = { purchaseId, termsVersion: 1, quantity: kg(200) };
      for (const { by, enterpriseId } of village.members) await by.does('registerDemand', { ...answer, enterpriseId });
      const award = async () => {
        const quoted = { basis: 'STANDALONE', source: 'Merkato list', quotedAt: '2026-01-04T00:00:00Z', evidence };
        const schedule = [{ from: '0', unitPrice: birr('12') }];
        await verifier.does(
          'decide',
          verdict(await coordinator.does('declareBaseline', { purchaseId, ...quoted, schedule }, proposals)),
        );
        const offer = {
          purchaseId,
          supplierId: village.supplierId,
          tiers: [{ from: '1', unitPrice: birr('10') }],
          charges: [],
          evidence,
        };
        const { offerId } = await coordinator.does(
          'recordOffer',
          { ...offer, expiresAt: '2026-03-01T00:00:00Z' },
          'offerId',
        );
        await approver.does(
          'decide',
          verdict(await coordinator.does('awardDirectly', { offerId, reason: 'The only offer.' }, proposals)),
        );
      };
      await overnight('01-22', award, '10.00 ETB per kg. Shop price: 12.00. You save 16%.');
      for (const { by, enterpriseId } of village.members)
        await by.does('makeCommitment', { ...answer, enterpriseId, maximumLandedUnitPrice: birr('11') });
      await overnight(
        '02-11',
        () => coordinator.does('confirmPurchase', { purchaseId }),
        'We will tell you when the goods arrive.',
      );
    });

    await step('say where and when to collect the goods, and that a member’s share was cut', async () => {
      const { coordinator, inspector } = village.by;
      const deliver = async () => {
        const delivery = { purchaseId, quantity: kg(900), collection: 'At the store, Friday 9 to 12' };
        const { deliveryId } = await coordinator.does('recordDelivery', delivery, 'deliveryId');
        await inspector.does('inspectDelivery', { deliveryId, accepted: kg(900), rejected: kg(0) });
        await coordinator.does('declareDeliveryComplete', { purchaseId });
      };
      await overnight('02-16', deliver, 'arrived on 16 February. Please collect yours: At the store, Friday 9 to 12.');
      expect(lastTo(mail).text).toContain('Niger seed: you get 180 kg instead of 200 kg.');
    });

    await step('announce a member’s invoice, with its amount unless the phone is shared', async () => {
      const invoice = {
        purchaseId,
        supplierId: village.supplierId,
        number: '1',
        lines: [{ kind: 'GOODS', amount: birr('9000') }],
        evidence,
      };
      await overnight(
        '02-18',
        () => village.by.treasurer.does('recordInvoice', invoice),
        'is ready. Please pay it by',
        [mail, phone, sharedPhone],
      );
      expect(lastSubject()).toMatch(/^Invoice \d+ for “Oilseed for spring”/);
      for (const to of [mail, phone]) expect(lastTo(to).text).toContain('1,800.00 ETB');
      expect(lastTo(sharedPhone).text).not.toContain('ETB');
    });

    await step('say that a bill is overdue unless a payment awaits approval, and then that it is paid', async () => {
      const { treasurer, cashier } = village.by;
      const entered = await treasurer.does('enterPayments', { payments: [payment(0, 1800)] }, proposals);
      const before = lastTo(mail);
      await overnight('03-22', () => Promise.resolve(), 'please pay it now.', [phone]);
      expect(lastTo(mail)).toBe(before);
      await overnight('03-23', () => cashier.does('decide', verdict(entered)), 'The amount is 1,800.00 ETB.', [mail]);
      expect(lastSubject()).toBe('We received your payment – Village');
      expect(receivers.mails.filter(({ to, text }) => to === mail && text.includes('pay it now'))).toEqual([]);
      const payments = [1, 2, 3, 4].map((member) => payment(member, 1800));
      await overnight(
        '03-24',
        async () => cashier.does('decide', verdict(await treasurer.does('enterPayments', { payments }, proposals))),
        'we received your payment',
        [phone],
      );
    });
  });

  await step('Messages about an order round', async () => {
    let roundId: string;

    await step('say that it is open, and then that it is ordered', async () => {
      const { coordinator } = village.by;
      const open = async () => {
        const { agreementId } = await agreed(village);
        const round = {
          agreementId,
          number: 1,
          clusterId: village.clusterId,
          closesAt: '2026-04-10T14:00:00Z',
          pickUp: 'The store',
        };
        ({ roundId } = await coordinator.does('openOrderRound', round, 'roundId'));
      };
      await overnight('04-02', open, 'Please answer by 10 April, 17:00.');
      const lines = [
        { article: 'F1', quantity: '4' },
        { article: 'S1', quantity: '10' },
      ];
      const [caller, ...others] = village.members;
      for (const { by, enterpriseId } of others) await by.does('setBasket', { roundId, enterpriseId, lines });
      // Nobody confirms it. It binds by its message, or else it would hold up the order below.
      const call = () => coordinator.does('recordPhoneOrder', { roundId, enterpriseId: caller!.enterpriseId, lines });
      await overnight('04-04', call, 'White flour: 4 bags; Salt: 10 pieces.', [mail]);
      const move = () => coordinator.does('changeRoundCollection', { roundId, pickUp: 'Mill yard, Saturday morning' });
      await overnight('04-06', move, 'has changed. Please collect yours: Mill yard, Saturday morning.');
      const reprice = async () => {
        await agreed(village, millPrices.replace('5.00', '6.00'));
        await coordinator.does('takeNewerPrices', { roundId, version: 2 });
      };
      const dearerSalt = 'Salt now costs 6.00 ETB, not 5.00 ETB. It is ordered only if you say yes.';
      await overnight('04-07', reprice, dearerSalt, [mail]);
      const restore = async () => {
        const withLimitedSalt = millPrices.replace('Shop price', '$&\tAvailable').replace('5.00\t0%\t', '$&\t45');
        await agreed(village, withLimitedSalt);
        await coordinator.does('takeNewerPrices', { roundId, version: 3 });
      };
      await overnight('04-08', restore, 'Salt is back in your basket, at 5.00 ETB.', [mail]);
      await overnight('04-11', () => Promise.resolve(), 'Place the order with the supplier', [coordinatorsMail]);
      await overnight('04-12', () => coordinator.does('placeRoundOrder', { roundId }), 'We have ordered');
      await receivers.told(mail, 'Salt: you get 9 pieces instead of 10 pieces.');
    });

    await step('say where to collect the goods, which article was cut, and what to pay', async () => {
      const { inspector, treasurer } = village.by;
      const arrive = () =>
        inspector.does('recordRoundReceipt', { roundId, lines: [{ article: 'F1', quantity: '15' }] });
      await overnight('04-15', arrive, 'Please collect yours: Mill yard, Saturday morning.');
      expect(lastTo(mail).text).toContain('White flour: you get 3 bags instead of 4 bags.');
      const bill = async () => {
        await treasurer.does('recordRoundInvoice', {
          roundId,
          number: 'A-17',
          freight: birr(30),
          total: birr(1905),
          evidence,
        });
        await treasurer.does('billRound', { roundId });
      };
      await overnight('04-17', bill, 'is ready. Please pay it by', [mail, phone]);
      await receivers.told(frenchPhone, 'mai');
    });

    await step('say what a member took, also weeks after the delivery', async () => {
      const members = [{ enterpriseId: village.members[0]!.enterpriseId, lines: [{ article: 'S1', quantity: '8' }] }];
      const handOut = () => village.by.inspector.does('recordRoundHandOut', { roundId, members });
      const takenSalt = 'Salt: 8 pieces (ordered: 10 pieces). You are billed for what you took.';
      await overnight('04-28', handOut, takenSalt, [mail]);
    });
  });

  await step('Every text message fits into two segments, also in French, and no member got an officer’s task', () => {
    expect(receivers.posts.filter(({ text }) => countSmsSegments(text) > 2)).toEqual([]);
    expect(lastTo(frenchPhone).text).toMatch(/^Village: Bonjour/);
    const withTasks = [...receivers.mails, ...receivers.posts].filter(({ text }) =>
      /You have a task|Record the|Place the order/.test(text),
    );
    expect(new Set(withTasks.map(({ to }) => to))).toEqual(new Set([coordinatorsMail, treasurersMail]));
  });

  await step('The short link of a text message leads to its page, and offers to stop messages', async () => {
    const open = (path: string) => fetch(`${server.url}${path}`, { redirect: 'manual' });
    const { pathname } = new URL(lastTo(phone).text.split('\n').at(-1)!);
    const page = (await open(pathname)).headers.get('location')!;
    expect(page).toContain(`/village/money?for=${village.members[1]!.enterpriseId}&to=`);
    expect(await (await open(page)).text()).toContain(`href="${pathname}?stop"`);
    expect((await open(`${pathname}?stop`)).headers.get('location')).toContain(
      `/my-messages/village.${village.members[1]!.personId}.`,
    );
    expect((await open(`${pathname.slice(0, -8)}00000000?stop`)).headers.get('location')).toBe('/village');
  });

  await step('A reader of the log finds no code that opens a short link', async () => {
    const { pathname } = new URL(lastTo(phone).text.split('\n').at(-1)!);
    const log = openDatabase(join(server.directory, 'log/log.db'), { readonly: true });
    const claims = log.prepare("SELECT body FROM events WHERE stream LIKE ? AND body LIKE '%MessageClaimed%'").pluck();
    const recorded = claims.all(`messages-village.${village.members[1]!.personId}`).at(-1) as string;
    log.close();
    expect(recorded).not.toContain(pathname.slice(-8));
    const [, hash] = /"code":"([^"]+)"/.exec(recorded)!;
    const answer = await fetch(`${server.url}${pathname.slice(0, -8)}${hash}?stop`, { redirect: 'manual' });
    expect(answer.headers.get('location') ?? '').not.toContain('/my-messages/');
  });

  await step('The button of a mail program stops the mails with one click', async () => {
    const { head } = receivers.mails.findLast(({ to }) => to === mail)!;
    expect(head).toContain('List-Unsubscribe-Post: List-Unsubscribe=One-Click');
    const { pathname } = new URL(/^List-Unsubscribe: <(.*)>/m.exec(head)![1]!);
    const body = new URLSearchParams({ 'List-Unsubscribe': 'One-Click' });
    expect((await fetch(`${server.url}${pathname}`, { method: 'POST', body })).status).toBe(200);
    expect((await village.members[0]!.by.ask('{ myMessages { stopped } }')).myMessages.stopped).toEqual(['EMAIL']);
  });
});
