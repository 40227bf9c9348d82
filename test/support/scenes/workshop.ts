import { eventually, proposals, verdict, type Client } from '../harness/client';
import { birr, evidence, kg, type Village } from './village';

/** The asset is open on weekdays from eight to six in Addis Ababa. A booking lasts from one to ten hours. */
export const accessRules = {
  approval: 'NONE',
  nonMembers: false,
  openingHours: ['MO', 'TU', 'WE', 'TH', 'FR'].map((weekday) => ({ weekday, start: '08:00', end: '18:00' })),
  minimumMinutes: 60,
  maximumMinutes: 600,
  horizonDays: 90,
  holdMinutes: 120,
  approvalHours: 24,
  cutOffHours: 12,
  noShowMinutes: 30,
  lateReleaseOutcome: '0.5',
  returnGraceHours: 4,
  reviewDays: 0,
};

/** The input that registers a filter press. */
export const press = (village: Village, custodianId: string, rules: object = {}) => ({
  clusterId: village.clusterId,
  title: 'Filter press',
  kind: 'EQUIPMENT',
  owner: { kind: 'ASSOCIATION' },
  custodians: [custodianId],
  rules: { ...accessRules, ...rules },
});

export const hourly = {
  basis: 'HOUR',
  member: birr('50'),
  nonMember: birr('80'),
  minimumCharge: birr('40'),
  noShowFee: birr('30'),
  lateReleaseFee: birr('20'),
};

/** What an hour costs elsewhere. */
export const hireRate = {
  basis: 'HIRE_RATE',
  per: 'HOUR',
  rate: birr('90'),
  source: 'Workshop at Merkato',
  quotedAt: '2026-01-02T08:00:00Z',
  evidence,
};

/** Loads the id of the person as whom the client is signed in. */
export const personOf = async (client: Client): Promise<string> =>
  (await client.ask('{ me { person { id } } }')).me.person.id;

/**
 * Registers a press that can be booked. Its custodian is the association's inspector.
 * @param reading the first meter reading. Without it, the press has no meter.
 * @returns the id of the asset
 */
export async function pressInService(village: Village, rules: object = {}, reading?: string): Promise<string> {
  const { coordinator, inspector, treasurer } = village.by;
  const { assetId } = await coordinator.does(
    'registerAsset',
    { ...press(village, await personOf(inspector), rules), ...(reading && { meterUnit: 'kg' }) },
    'assetId',
  );
  const worth = { price: birr('36500'), salvage: birr('0'), lifeYears: 10 };
  await treasurer.does(
    'decide',
    verdict(await coordinator.does('recordAcquisition', { assetId, ...worth }, proposals)),
  );
  await coordinator.does('commissionAsset', { assetId, reading });
  await coordinator.does('setTariff', { assetId, ...hourly });
  return assetId;
}

/** An hour of a January day in Addis Ababa, which is three hours ahead of UTC. */
export const local = (date: number, time: string): string =>
  `2026-01-${String(date).padStart(2, '0')}T${time}:00+03:00`;

export const slot = (date: number, from: string, until: string) => ({
  start: local(date, from),
  end: local(date, until),
});

/** Builds a query for these fields of one asset. */
export const ofAsset = (selection: string) =>
  `query ($id: ID!) {
    sharedAsset(id: $id) { ${selection} }
  }`;

/**
 * Pays the member's first open obligation. One treasurer enters the payment, and the other approves it.
 * @returns the amount, in major units
 */
export async function paysInFull(village: Village, { enterpriseId, by }: Village['members'][number]): Promise<string> {
  const owed = 'query { myObligations { open { amount currency } } }';
  const [charge] = await eventually(
    async () => (await by.ask(owed)).myObligations,
    (obligations) => obligations.length > 0,
  );
  const { treasurer, cashier } = village.by;
  const party = { kind: 'MEMBER', id: enterpriseId };
  const payment = {
    party,
    direction: 'IN',
    amount: charge.open,
    paidAt: '2026-01-05T08:00:00Z',
    reference: 'transfer',
  };
  const entered = await treasurer.does('enterPayments', { payments: [payment] }, proposals);
  expect(await treasurer.isRefused('decide', verdict(entered))).toBe('SAME_PERSON');
  await cashier.does('decide', verdict(entered));
  return charge.open.amount;
}

/** The input of a joint run in January, of 100 kg at most and 20 at least. */
export const testingRun = (assetId: string) => ({
  assetId,
  title: 'Testing niger seed',
  ...slot(14, '09:00', '12:00'),
  joiningEndsAt: local(13, '09:00'),
  capacity: kg('100'),
  minimum: kg('20'),
  sharing: 'PROPORTIONAL',
  estimatedCost: birr('100'),
});
