// An association in which each kind of secret has a value that occurs nowhere else.
import { Client, moveClock, proposals, verdict } from '../../support/harness/client';
import type { SpawnedServer } from '../../support/harness/spawned-server';
import { flour, recordRows } from '../../support/scenes/flour';
import { agreed, millPrices, opened } from '../../support/scenes/mill';
import { birr, evidence, found, giveRole, kg, opening, type Village } from '../../support/scenes/village';
import { personOf, pressInService, slot } from '../../support/scenes/workshop';
import { roles } from './requests';

export const markers = {
  'the amount of a payment': '731.19',
  'the reference of a payment': 'MARKED-REFERENCE',
  'a payment that waits': '642.37',
  'the bank statement': 'MARKED-STATEMENT',
  'an expense': '553.41',
  'the receipt of an expense': 'MARKED-EXPENSE',
  'an opening balance': '864.23',
  'the paper of the opening list': 'MARKED-OPENING',
  'a member’s receipt': 'MARKED-RECEIPT',
  'a demand': '48271',
  'a pledge on paper': '375.83',
  'a pledge that waits': '264.91',
  'a basket': '9173',
  'a row of a record': '62483',
  'the bill of a record': 'MARKED-BILL',
  'a record that waits': 'MARKED-UNAPPROVED',
  'a firm’s sales': '986.57',
  'a dispute': 'MARKED-DISPUTE',
  'a telephone number': '911472836',
  'a plot': '8.547321',
  'the signed list of a training': 'MARKED-TRAINING',
  'a price list that no round uses': 'MARKED-ARTICLE',
  'a sign-out in the export': '"type":"SignedOutEverywhere"',
  'a fair that the former member paid for': 'MARKED-FAIR',
  'a purchase that it left': 'MARKED-LEFT',
  'a later price': '129.53',
  'a later member': 'MARKED-NEWCOMER',
  'later minutes': 'MARKED-MINUTES',
} as const;

export type Secret = keyof typeof markers;

/** Finds a marker however it is written: 731.19 as "731,19" or in minor units, and 48271 as "48,271". */
export const patternOf = (marker: string): RegExp =>
  /^[\d.]+$/.test(marker)
    ? new RegExp(`(?<![\\w.-])(251)?${[...marker.replace('.', '')].join('[., ]?')}(?![\\w-])`)
    : new RegExp(marker);

const paidAt = '2026-01-05T06:00:00Z';

/** Uploads a PDF with this text. */
export async function upload(server: SpawnedServer, subject: string, text: string): Promise<object> {
  const headers = {
    authorization: `Bearer ${await server.token(`${subject}@village`)}`,
    'content-type': 'application/pdf',
  };
  const answer = await fetch(`${server.url}/evidence`, { method: 'POST', headers, body: `%PDF-1.7 ${text}` });
  return (await answer.json()) as object;
}

/** The first member owns the secrets. The second is a rival, the third a rival who mediates, and the last one leaves. */
export async function villageWithSecrets(server: SpawnedServer) {
  const village = await found(server, 'village', 4);
  const [owner, rival, mediating, former] = village.members;
  const { coordinator, treasurer } = village.by;
  const mediator = { personId: mediating!.personId, role: 'MEDIATOR' };
  const granted = await coordinator.does('grantRole', mediator, proposals);
  await treasurer.does('decide', verdict(granted, 'FOR', undefined, mediating!.login));
  const readers: Record<string, Client> = {
    owner: owner!.by,
    rival: rival!.by,
    'rival who mediates': mediating!.by,
    'former member': former!.by,
  };
  const permit = (scope: object) => ({ scope: { purpose: 'Grant', ...scope }, end: '2026-12-01T00:00:00Z' });
  for (const role of roles)
    readers[role] = await giveRole(server, village, role, { role, ...(role === 'AUDITOR' && permit({})) });
  const lastYear = permit({ start: '2025-01-01T00:00:00Z', end: '2026-01-01T00:00:00Z' });
  readers['auditor of 2025'] = await giveRole(server, village, 'auditor of 2025', { role: 'AUDITOR', ...lastYear });

  const money = await hideInMoney(server, village);
  const actions = await hideInActions(village);
  await hideInRecords(server, village);
  await hideInRegister(server, village);
  const priceListId = await goOnWithoutLastMember(server, village);
  return { village, readers, ...money, ...actions, priceListId };
}

async function hideInMoney(server: SpawnedServer, { by: { treasurer, cashier }, members }: Village) {
  const paper = (secret: Secret) => upload(server, 'treasurer', markers[secret]);
  const approved = async (mutation: string, input: object) =>
    cashier.does('decide', verdict(await treasurer.does(mutation, input, proposals)));
  const party = (index: number) => ({ kind: 'MEMBER', id: members[index]!.enterpriseId });
  await approved('proposeOpeningList', {
    datedAt: '2026-01-01T00:00:00Z',
    lines: [
      { kind: 'BANK', amount: birr(50_000) },
      { kind: 'RECEIVABLE', party: party(0), amount: birr(markers['an opening balance']) },
      { kind: 'RECEIVABLE', party: party(2), amount: birr(900) },
    ],
    evidence: await paper('the paper of the opening list'),
  });
  const payment = (index: number, amount: string, reference: string) => ({
    party: party(index),
    direction: 'IN',
    amount: birr(amount),
    paidAt,
    reference,
  });
  const statement = await paper('the bank statement');
  const payments = [
    payment(0, markers['the amount of a payment'], markers['the reference of a payment']),
    payment(2, '10', 'Dues'),
  ];
  await approved('enterPayments', { payments, evidence: statement });
  await treasurer.does('enterPayments', { payments: [payment(0, markers['a payment that waits'], 'Seed')] });
  const rent = { category: 'RENT', amount: birr(markers['an expense']), paidAt, reason: 'The store' };
  await approved('enterExpense', { ...rent, evidence: await paper('the receipt of an expense') });
  const owner = members[0]!.by;
  const [{ id: itemId }] = (await owner.ask('{ myObligations { id } }')).myObligations;
  const receipt = await upload(server, 'delegate0', markers['a member’s receipt']);
  await owner.does('reportPayment', { itemId, amount: birr(5), paidAt, through: 'BANK', evidence: receipt });
  return { statement, receipt };
}

async function hideInActions(village: Village) {
  const { by, clusterId, members } = village;
  const { coordinator, treasurer } = by;
  const { by: owner, enterpriseId } = members[0]!;
  const former = members[3]!;
  const title = markers['a purchase that it left'];
  const { purchaseId } = await coordinator.does('openBulkPurchase', { ...opening(village), title }, 'purchaseId');
  await coordinator.does('inviteEnterprises', {
    purchaseId,
    enterpriseIds: members.map((member) => member.enterpriseId),
  });
  const demand = { purchaseId, termsVersion: 1 };
  await owner.does('registerDemand', { ...demand, enterpriseId, quantity: kg(markers['a demand']) });
  await members[1]!.by.does('registerDemand', { ...demand, enterpriseId: members[1]!.enterpriseId, quantity: kg(100) });
  await former.by.does('registerDemand', { ...demand, enterpriseId: former.enterpriseId, quantity: kg(100) });

  const fair = {
    clusterId,
    title: markers['a fair that the former member paid for'],
    purpose: 'Buyers',
    salesRule: 'There',
  };
  const { campaignId } = await coordinator.does('openCampaign', fair, 'campaignId');
  const funded = { actionId: campaignId };
  await coordinator.does('openFunding', { ...funded, target: birr(500), closesAt: '2027-01-01T00:00:00Z' });
  const pledge = { ...funded, enterpriseId, amount: birr(markers['a pledge on paper']), evidence };
  await treasurer.does('decide', verdict(await coordinator.does('pledge', pledge, proposals)));
  for (const { by: member, enterpriseId: id } of members.slice(1))
    await member.does('pledge', { ...funded, enterpriseId: id, amount: birr(50) });
  await coordinator.does('closeFunding', funded);
  const stand = await coordinator.does('openCampaign', { ...fair, title: 'Market' }, 'campaignId');
  const market = { actionId: stand['campaignId'] as string };
  await coordinator.does('openFunding', { ...market, target: birr(500), closesAt: '2027-01-01T00:00:00Z' });
  await coordinator.does('pledge', { ...pledge, ...market, amount: birr(markers['a pledge that waits']) });

  const assetId = await pressInService(village);
  const booking = { assetId, enterpriseId, ...slot(7, '09:00', '11:00') };
  const { bookingId: lineId } = await owner.does('requestBooking', booking, 'bookingId');
  await owner.does('openDispute', { enterpriseId, lineId, reason: 'OTHER', statement: markers['a dispute'] });
  return { purchaseId, assetId };
}

async function hideInRecords(server: SpawnedServer, village: Village) {
  const { coordinator } = village.by;
  const rows = recordRows(village, Number(markers['a row of a record']), 200, 100, 50);
  const bill = await upload(server, 'coordinator', markers['the bill of a record']);
  const purchase = flour(village, { happenedAt: '2026-01-03T09:00:00Z', rows, evidence: bill });
  await coordinator.doesApproved('recordJointAction', purchase);
  await coordinator.does('recordJointAction', { ...purchase, title: markers['a record that waits'] });
}

async function hideInRegister(server: SpawnedServer, { by: { coordinator, treasurer }, clusterId, members }: Village) {
  const { by: owner, enterpriseId, personId } = members[0]!;
  await owner.does('reportFirmFigures', {
    clusterId,
    enterpriseId,
    year: 2025,
    sales: birr(markers['a firm’s sales']),
  });
  const phone = `+251${markers['a telephone number']}`;
  await treasurer.does('decide', verdict(await coordinator.does('correctEntry', { id: personId, phone }, proposals)));
  await coordinator.does('locatePlot', {
    enterpriseId,
    plot: 'North',
    latitude: markers['a plot'],
    longitude: '39.270000',
  });
  await coordinator.does('recordTraining', {
    clusterId,
    topic: 'Storage',
    place: 'Store',
    heldAt: '2026-01-02T00:00:00Z',
    enterpriseIds: members.map((member) => member.enterpriseId),
    evidence: await upload(server, 'coordinator', markers['the signed list of a training']),
  });
}

async function goOnWithoutLastMember(server: SpawnedServer, village: Village) {
  const { by, clusterId, members } = village;
  const { coordinator } = by;
  await moveClock(server, '2026-01-05T12:00:00.000Z');
  await coordinator.doesApproved('endMembership', { enterpriseId: members[3]!.enterpriseId, reason: 'Expelled.' });
  await moveClock(server, '2026-01-05T13:00:00.000Z');
  const firm = { name: markers['a later member'], registrationNumber: 'ET-9', kind: 'FIRM', size: 'MICRO' };
  await coordinator.does('registerEnterprise', { ...firm, clusterId, sector: 'Oil', isMember: true });
  const minutes = { clusterId, body: 'COMMISSION', heldAt: paidAt, decided: markers['later minutes'], evidence };
  await coordinator.does('recordClusterMinutes', minutes);
  const { agreementId } = await agreed(village, millPrices.replace('100.00', markers['a later price']));
  const roundId = await opened(village, agreementId, 1);
  const { by: owner, enterpriseId } = members[0]!;
  await owner.does('setBasket', { roundId, enterpriseId, lines: [{ article: 'S1', quantity: markers['a basket'] }] });
  // Otherwise the round's total would be the marker.
  const { by: rival, enterpriseId: rivalId } = members[1]!;
  await rival.does('setBasket', { roundId, enterpriseId: rivalId, lines: [{ article: 'S1', quantity: '5' }] });
  const text = millPrices.replace('Salt', markers['a price list that no round uses']);
  const imported = await coordinator.does(
    'importPriceListFile',
    { supplierId: village.supplierId, text },
    'priceListId',
  );
  await coordinator.does('signOutEverywhere', { personId: await personOf(by.verifier) });
  return imported['priceListId'] as string;
}
