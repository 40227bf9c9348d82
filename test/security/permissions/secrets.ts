// An association in which each kind of secret has a value that occurs nowhere else.
import { Client, moveClock, proposals, verdict } from '../../support/harness/client';
import type { SpawnedServer } from '../../support/harness/spawned-server';
import { flour, recordRows } from '../../support/scenes/flour';
import { agreed, millPrices, opened } from '../../support/scenes/mill';
import { birr, evidence, found, giveRole, kg, opening, type Village } from '../../support/scenes/village';
import { personOf, pressInService, slot } from '../../support/scenes/workshop';
import { markers, type Secret } from './markers';
import { hideInMembersOwnActions } from './members-own-actions';
import { doOfficeWork } from './office-work';
import { roles } from './requests';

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

/**
 * The first member owns the secrets. The second is a rival, the third a rival who mediates, and the fourth leaves.
 * The fifth reads nothing.
 */
export async function villageWithSecrets(server: SpawnedServer) {
  const village = await found(server, 'village', 5);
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
  const round = await goOnWithoutFourthMember(server, village);
  const receipt = await upload(server, 'delegate0', markers['the receipt of a split']);
  const ownActions = await hideInMembersOwnActions(village, receipt);
  await doOfficeWork(server, village, readers['COORDINATOR']!, actions.assetId);
  // What was begun under the stricter rule has to stay secret.
  await coordinator.doesApproved('changeRules', { disclosure: 'OPEN' });
  return { village, readers, ...money, ...actions, ...round, ...ownActions };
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
  return { purchaseId, assetId, bookingId: lineId };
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

async function goOnWithoutFourthMember(server: SpawnedServer, village: Village) {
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
  const orderedRoundId = await fillRound(village, agreementId, 1, markers['a basket that was ordered']);
  await coordinator.does('changeRoundDeadline', { roundId: orderedRoundId });
  await coordinator.does('placeRoundOrder', { roundId: orderedRoundId });
  await fillRound(village, agreementId, 2, markers['a basket']);
  const text = millPrices.replace('Salt', markers['a price list that no round uses']);
  const imported = await coordinator.does(
    'importPriceListFile',
    { supplierId: village.supplierId, text },
    'priceListId',
  );
  await coordinator.does('signOutEverywhere', { personId: await personOf(by.verifier) });
  return { orderedRoundId, priceListId: imported['priceListId'] as string };
}

/** The owner asks for this much salt. A rival asks for some too, since otherwise the total would be the marker. */
async function fillRound(village: Village, agreementId: string, number: number, ownersSalt: string): Promise<string> {
  const roundId = await opened(village, agreementId, number);
  for (const [index, quantity] of [ownersSalt, '5'].entries()) {
    const { by: member, enterpriseId } = village.members[index]!;
    await member.does('setBasket', { roundId, enterpriseId, lines: [{ article: 'S1', quantity }] });
  }
  return roundId;
}
