import { agreementIdOf, newAssetId, newBaselineId, newPriceListId, newSupplierId } from '@jointly/domain';
import {
  days,
  instant,
  later,
  type CommandId,
  type EnterpriseId,
  type JsonObject,
  type PersonId,
} from '@jointly/kernel';
import { articleCount } from '../baskets';

type Run = (type: string, data: JsonObject, actor?: PersonId) => Promise<CommandId>;

const birr = (amount: string) => ({ amount, currency: 'ETB' });
const evidence = { uri: 'file:quote.pdf', sha256: 'c'.repeat(64) };

/** A press that can be booked at all hours, an hour for 50 birr. */
export async function sharePress(run: Run, clusterId: string, custodian: PersonId): Promise<string> {
  const rules = {
    approval: 'NONE',
    nonMembers: false,
    openingHours: [],
    minimumMinutes: 60,
    maximumMinutes: 600,
    horizonDays: 365,
    holdMinutes: 60,
    approvalHours: 24,
    cutOffHours: 12,
    noShowMinutes: 30,
    lateReleaseOutcome: '0.5',
    returnGraceHours: 4,
    reviewDays: 0,
  };
  const press = { clusterId, title: 'Filter press', kind: 'EQUIPMENT', owner: { kind: 'ASSOCIATION' } };
  const assetId = newAssetId(await run('RegisterAsset', { ...press, custodians: [custodian], rules }));
  await run('RecordAcquisition', {
    assetId,
    price: { minor: 90_000, currency: 'ETB' },
    salvage: { minor: 0, currency: 'ETB' },
    lifeYears: 10,
  });
  await run('CommissionAsset', { assetId });
  await run('SetTariff', { assetId, basis: 'HOUR', member: birr('50'), nonMember: birr('80') });
  return assetId;
}

/** Closes a purchase after members have registered their demand, and records an offer that is cheaper than buying alone. */
export async function quote(
  run: Run,
  purchaseId: string,
  members: readonly EnterpriseId[],
  verifier: PersonId,
): Promise<void> {
  const quantity = { value: '2000', unit: 'kg' };
  await run('InviteEnterprises', { purchaseId, enterpriseIds: members });
  for (const enterpriseId of members)
    await run('RegisterDemand', { purchaseId, enterpriseId, quantity, termsVersion: 1 });
  await run('CloseDemand', { purchaseId });
  const schedule = [{ from: '0', unitPrice: birr('100') }];
  const quotedAt = new Date().toISOString();
  const alone = { purchaseId, basis: 'STANDALONE', source: 'Price list', quotedAt, schedule, evidence };
  const baselineId = newBaselineId(await run('DeclareBaseline', alone));
  await run('VerifyBaseline', { purchaseId, baselineId }, verifier);
  const supplierId = newSupplierId(await run('RegisterSupplier', { name: 'A supplier' }));
  const tiers = [
    { from: '1', unitPrice: birr('95') },
    { from: '50000', unitPrice: birr('90') },
  ];
  await run('RecordOffer', {
    purchaseId,
    supplierId,
    tiers,
    charges: [],
    expiresAt: '2035-01-01T00:00:00.000Z',
    evidence,
  });
}

/** Agrees on a price list with a mill, so that order rounds can be opened. Resolves to the id of the agreement. */
export async function agreeWithMill(run: Run, approver: PersonId): Promise<string> {
  const supplierId = newSupplierId(await run('RegisterSupplier', { name: 'A mill' }));
  const articles = Array.from({ length: articleCount }, (_, n) => ({
    ...{ code: `A${n}`, name: `Article ${n}`, unit: 'piece', unitDecimals: 0, step: '1', caseSize: '6' },
    taxRate: '0.06',
    tiers: [{ from: '0', unitPrice: birr(`${n + 3}.37`) }],
    priceAlone: birr(`${n + 5}`),
  }));
  const priceListId = newPriceListId(await run('ImportPriceList', { supplierId, articles, isLast: true }));
  const terms = {
    ...{ freight: { minor: 3_000, currency: 'ETB' }, freightTaxRate: '0', freightBy: 'VALUE', fillFrom: '1' },
    ...{ paidAhead: false, ceiling: { minor: 100_000, currency: 'ETB' }, payment: 'IN_30_DAYS' },
    expiresAt: later(instant(new Date().toISOString()), days(300)),
  };
  const agreementId = agreementIdOf(supplierId);
  await run('ProposeSupplyTerms', { supplierId, code: 'MILL', priceListId, terms, evidence });
  await run('ApproveSupplyTerms', { agreementId, version: 1 }, approver);
  return agreementId;
}
