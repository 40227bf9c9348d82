// An association in which one member alone uses a machine and buys through a consortium, mostly after an audited period.
import { caughtUp } from '../../support/harness/caught-up';
import { moveClock, proposals, verdict } from '../../support/harness/client';
import { codesFor } from '../../support/harness/sign-in';
import type { SpawnedServer } from '../../support/harness/spawned-server';
import { decide } from '../../support/scenes/company';
import {
  doesWithApproval,
  foundExportCompany,
  meetingOn,
  type ExportCompany,
} from '../../support/scenes/export-company';
import { birr, evidence, giveRole } from '../../support/scenes/village';
import { hireRate, hourly, pressInService } from '../../support/scenes/workshop';
import { tradeAlone } from './lone-trades';

export const markers = {
  'the bill of a use in the period': '346.62',
  'the bill of a later use': '519.93',
  'the bills of all uses': '1559.79',
  'a later dispute': 'MARKED-DISPUTE',
  'a later budget': '7654.32',
  'the lone buyer’s bill': '830.69',
  'the lone buyer’s saving': '260.81',
  'the bill of a lone purchase': '566.31',
  'the saving of a lone purchase': '184.04',
  'a lone seller’s proceeds': '913.21',
  'a lone seller’s gain': '203.98',
  'the cost of a lone past action': '472.83',
  'the saving of a lone past action': '187.17',
  'a pledge by phone': '641.27',
  'the bill of a use that was entered late': '693.24',
  'what a later payment left of a bill': '235.49',
  'a later statement in a dispute of the period': 'MARKED-STATEMENT',
} as const;

const period = { start: '2025-12-31T21:00:00Z', end: '2026-02-28T21:00:00Z' };
const permit = { role: 'AUDITOR', scope: { purpose: 'Grant', ...period }, end: '2026-12-01T00:00:00Z' };

function memberAt({ members }: ExportCompany, place: number) {
  const member = members[place];
  if (!member) throw new Error(`The company has no member ${place}.`);
  return member;
}

/** The first two members are the consortium's officers. */
const buyerOf = (company: ExportCompany) => memberAt(company, 2);

export async function companyWithLoneBuyer(server: SpawnedServer) {
  const company = await foundExportCompany(server);
  // This code runs out unused, so that `expiredSignInCodes` has an answer.
  await codesFor(company, [memberAt(company, 7).personId]);
  const assetId = await usePressAlone(company);
  const agenda = [{ subject: 'BUDGET', amount: birr(markers['a later budget']), endsAt: '2026-12-01T00:00:00Z' }];
  await decide(server, company, { consortiumId: company.book, agenda, ...meetingOn('2026-04-10') });
  const roundId = await buyAlone(company);
  await tradeAlone(company, buyerOf(company));
  const readers = {
    treasurer: company.by.treasurer,
    'rival with a share': memberAt(company, 3).by,
    'rival in the commission': await giveMemberRole(company, 4, { role: 'COMMISSION' }),
    'rival who verifies': await giveMemberRole(company, 5, { role: 'VERIFIER' }),
    'rival who audits': await giveMemberRole(company, 6, permit),
    auditor: await giveRole(server, company, 'auditor', permit),
    'auditor of late entries': await giveRole(server, company, 'second-auditor', {
      ...permit,
      scope: { ...permit.scope, coversLateEntries: true },
    }),
  };
  await caughtUp(server);
  return { company, readers, assetId, roundId, buyerId: buyerOf(company).enterpriseId };
}

async function giveMemberRole(company: ExportCompany, place: number, role: object) {
  const { personId, login, by } = memberAt(company, place);
  const granted = await company.by.coordinator.does('grantRole', { personId, ...role }, proposals);
  await company.by.treasurer.does('decide', verdict(granted, 'FOR', undefined, login));
  return by;
}

/** The member uses the press for two hours in February, and for three in March. Four more of February are entered late. */
async function usePressAlone(company: ExportCompany): Promise<string> {
  const { server, by } = company;
  const { enterpriseId, by: buyer } = buyerOf(company);
  const assetId = await pressInService({ ...company, by: { ...by, inspector: by.cashier } });
  const does = (verb: string, input: object) => doesWithApproval(company, by.coordinator, verb, { assetId, ...input });
  await does('setTariff', { ...hourly, member: birr('173.31'), nonMember: birr(200) });
  await does('declareHireBaseline', { ...hireRate, rate: birr(200) });
  const recordUse = (day: string, until: string) =>
    does('recordPastUse', { enterpriseId, startsAt: `${day}T06:00:00Z`, endsAt: `${day}T${until}:00Z` });
  await moveClock(server, '2026-02-24T12:00:00Z');
  await recordUse('2026-02-24', '08:00');
  const { lineId, disputeId } = await disputeLastBill(company, 'It was less.');
  await moveClock(server, '2026-03-03T12:00:00Z');
  await recordUse('2026-03-03', '09:00');
  await disputeLastBill(company, markers['a later dispute']);
  await recordUse('2026-02-27', '10:00');
  await buyer.does('addDisputeStatement', {
    disputeId,
    statement: markers['a later statement in a dispute of the period'],
  });
  const payment = { party: { kind: 'MEMBER', id: enterpriseId }, direction: 'IN', amount: birr('111.13') };
  const payments = [{ ...payment, obligationId: lineId, paidAt: '2026-03-03T10:00:00Z', reference: 'Press' }];
  await doesWithApproval(company, by.coordinator, 'enterPayments', { payments });
  return assetId;
}

async function disputeLastBill(company: ExportCompany, statement: string) {
  const { enterpriseId, by: buyer } = buyerOf(company);
  await caughtUp(company.server);
  const lineId = (await buyer.ask('{ myObligations { id } }')).myObligations.at(-1).id;
  const { dispute } = await buyer.does(
    'openDispute',
    { enterpriseId, lineId, reason: 'OTHER', statement },
    'dispute { id }',
  );
  return { lineId, disputeId: dispute.id };
}

/** The member buys 37 pieces at 21.37 with 40 of freight. A shop takes 29.50 for each. */
async function buyAlone(company: ExportCompany): Promise<string> {
  const { book, chair, keeper, supplierId, clusterId } = company;
  const { enterpriseId, by: buyer } = buyerOf(company);
  const text = 'Code\tName\tUnit\tCase\tPrice\tVAT\tShop price\nS1\tSalt\tpiece\t1\t21.37\t0%\t29.50';
  const { priceListId } = await chair.does('importPriceListFile', { book, supplierId, text }, 'priceListId');
  const terms = { freight: birr(40), ceiling: birr(50_000), expiresAt: '2026-12-31T00:00:00Z' };
  const version = { supplierId, code: 'MILL', priceListId, terms, evidence };
  const { agreementId } = await doesWithApproval(company, chair, 'proposeSupplyTerms', version, 'agreementId');
  const round = { agreementId, number: 1, clusterId, closesAt: '2026-04-19T14:00:00Z' };
  const { roundId } = await chair.does('openOrderRound', round, 'roundId');
  await buyer.does('setBasket', { roundId, enterpriseId, lines: [{ article: 'S1', quantity: '37' }] });
  await chair.does('changeRoundDeadline', { roundId });
  await chair.does('placeRoundOrder', { roundId });
  await doesWithApproval(company, chair, 'recordRoundReceipt', { roundId, lines: [] });
  const invoice = { roundId, number: '1', total: birr(markers['the lone buyer’s bill']), evidence };
  await doesWithApproval(company, keeper, 'recordRoundInvoice', invoice);
  await doesWithApproval(company, keeper, 'billRound', { roundId });
  return roundId;
}
