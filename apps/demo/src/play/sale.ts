import { sumBy } from 'es-toolkit';
import { Decimal, orThrow } from '@jointly/kernel';
import type { Progress } from '@jointly/terminal';
import { inParallel, type Nodes, type WithId } from '../actor';
import type { ServerClock } from '../clock';
import { paper } from '../evidence';
import { requireMember, type Cast, type Member, type Scene } from '../founding';
import { harvest, saleTerms, type Grade } from '../story/cocoa';
import { pay } from './payments';
import { eventually, itemsOf, readOpenItems, totalOpen, type Money } from './questions';

const kilograms = (value: number) => ({ value: value.toFixed(0), unit: 'kg' });
const cordobas = (amount: string) => ({ amount, currency: 'NIO' });
const prices = (amounts: Readonly<Record<Grade, string>>) =>
  Object.entries(amounts).map(([grade, amount]) => ({ grade, unitPrice: cordobas(amount) }));

interface SaleInPlay extends Scene {
  readonly saleId: string;
}

/**
 * Two networks of families sell their cocoa to one exporter. One network delivers less than it promised, and one lot is
 * rejected. Each family gets an advance when it delivers, and the rest after the exporter has paid.
 * @returns the id of the sale
 */
export async function sellCocoa(cast: Cast, clock: ServerClock, progress: Progress): Promise<string> {
  // Each family makes four steps: it promises, delivers, gets its advance, and gets the rest.
  progress.begin('Cocoa families sell together', 4 * cast.members.length);
  const { coordinator, treasurer, verifier } = cast.by;
  const opening = { clusterId: cast.clusterId, title: 'Cocoa of the first harvest', ...saleTerms };
  const saleId = await coordinator.create('openJointSale', opening, 'saleId');
  const play = { cast, clock, saleId, step: () => progress.step() };
  await promiseHarvest(play);
  await contractWithExporter(play);
  await weighDeliveries(play);
  const advances = await awaitCredits(play);
  await sendLots(play);
  await payOut(play, advances);
  // Members have seven days to deliver. Their final parts can only be calculated after that.
  await clock.pass(8);
  await receiveProceeds(play);
  await treasurer.propose('shareSaleProceeds', { saleId }, verifier);
  await payOut(play, await awaitCredits(play, advances));
  progress.end();
  return saleId;
}

/** The families form their networks and promise their cocoa. A family's `place` is its index among the members. */
async function promiseHarvest({ cast, saleId, step }: SaleInPlay): Promise<void> {
  const { coordinator } = cast.by;
  for (const { name, families } of harvest) {
    const networkId = await coordinator.create('formNetwork', { name }, 'networkId');
    await inParallel(families, async ({ place, promised }) => {
      const { by, enterpriseId } = requireMember(cast, place);
      await by.do('joinNetwork', { networkId, enterpriseId });
      const grades = Object.entries(promised).map(([grade, value]) => ({ grade, quantity: kilograms(value) }));
      await by.do('promiseToSell', { saleId, enterpriseId, promised: grades });
      step();
    });
  }
}

async function contractWithExporter({ cast, clock, saleId }: SaleInPlay): Promise<void> {
  const { coordinator, approver, verifier } = cast.by;
  const traderPrices = {
    prices: prices({ fermented: '72', ordinary: '52' }),
    evidence: paper('Prices of two traders'),
  };
  await verifier.do('noteGatePrices', { saleId, ...traderPrices, notedAt: clock.now });
  const deadlines = { deliveryDueAt: clock.in(7), expiresAt: clock.in(3) };
  const offers = [
    { buyer: 'exporter', fermented: '98', ordinary: '66' },
    { buyer: 'roaster', fermented: '94', ordinary: '61' },
  ];
  for (const { buyer, fermented, ordinary } of offers) {
    const offer = { buyerId: cast.suppliers[buyer], prices: prices({ fermented, ordinary }), ...deadlines };
    await coordinator.do('recordSaleOffer', { saleId, ...offer, evidence: paper(`Offer of the ${buyer}`) });
  }
  const contract = { saleId, buyerId: cast.suppliers['exporter'], reason: 'It pays more for both grades.' };
  await coordinator.propose('proposeSaleContract', contract, approver);
}

/** Each family's cocoa is weighed, and the family confirms the weight. The family is then owed an advance. */
async function weighDeliveries({ cast, clock, saleId, step }: SaleInPlay): Promise<void> {
  const { inspector } = cast.by;
  for (const { families, part: deliveredShare } of harvest)
    await inParallel(families, async ({ place, promised }) => {
      const { by, enterpriseId, name } = requireMember(cast, place);
      for (const [grade, value] of Object.entries(promised)) {
        const weighing = { grade, quantity: kilograms(value * deliveredShare), weighedAt: clock.now };
        const slip = { saleId, enterpriseId, ...weighing, plots: [`P${place + 1}`], evidence: paper(`Slip, ${name}`) };
        await inspector.propose('recordSaleDelivery', slip, by);
      }
      step();
    });
}

/** Each network sends one lot for each grade to the buyer, who accepts or rejects it. */
async function sendLots(play: SaleInPlay): Promise<void> {
  const { cast, saleId } = play;
  const { inspector, coordinator } = cast.by;
  const parts = await readParts(play);
  for (const { name, families, part: deliveredShare, rejected } of harvest)
    for (const grade of ['fermented', 'ordinary'] as const) {
      const ids = new Set(families.map(({ place }) => requireMember(cast, place).enterpriseId));
      const deliveries = parts
        .filter(({ enterprise }) => ids.has(enterprise.id))
        .flatMap((part) => part.deliveries.filter((delivery) => delivery.grade === grade))
        .map(({ id: deliveryId }) => ({ deliveryId }));
      const lot = { saleId, reference: `${name}, ${grade}`, deliveries };
      const lotId = await inspector.create('sendSaleLot', lot, 'lotId');
      const sentKilograms = sumBy(families, ({ promised }) => promised[grade] * deliveredShare);
      const acceptedQuantity = kilograms(grade === rejected ? 0 : sentKilograms);
      await coordinator.do('recordSaleLotResult', {
        lotId,
        accepted: acceptedQuantity,
        evidence: paper(`Report on ${name}`),
      });
    }
}

/** Amounts in córdobas by member. */
type Credits = ReadonlyMap<string, Decimal>;

/** One member's part in the sale. */
interface Part {
  readonly enterprise: WithId;
  readonly credited: Money;
  readonly deliveries: readonly { readonly id: string; readonly grade: string }[];
}

const partsQuery = `query Parts($id: ID!) {
  jointSale(id: $id) { parts(first: 50) { nodes { enterprise { id } credited { amount } deliveries { id grade } } } }
}`;

async function readParts({ cast, saleId }: SaleInPlay): Promise<readonly Part[]> {
  const { parts } = await cast.by.coordinator.read<{ parts: Nodes<Part> }>(partsQuery, { id: saleId });
  return parts.nodes;
}

/**
 * Returns what each member is still owed: its credit in the sale, less the advance that it was paid. It waits until the
 * members' accounts show these amounts, which takes a moment on a busy machine.
 */
const awaitCredits = (play: SaleInPlay, paidAdvances: Credits = new Map()): Promise<Credits> =>
  eventually('not every family is credited its cocoa', async () => {
    const items = await readOpenItems(play.cast);
    const owed = (id: string): Decimal =>
      totalOpen(items.filter(({ party, inFavourOf }) => party?.id === id && inFavourOf === 'PARTY'));
    const parts = await readParts(play);
    const credits = new Map<string, Decimal>();
    for (const { enterprise, credited } of parts) {
      const unpaidAmount = new Decimal(credited.amount).minus(paidAdvances.get(enterprise.id) ?? 0);
      if (!unpaidAmount.eq(owed(enterprise.id))) return undefined;
      credits.set(enterprise.id, unpaidAmount);
    }
    return credits;
  });

async function payOut({ cast, clock, step }: SaleInPlay, credits: Credits): Promise<void> {
  const membersById = new Map(cast.members.map((member): [string, Member] => [member.enterpriseId, member]));
  const payments = [...credits].map(([id, amount]) => {
    step();
    const owed = { party: { kind: 'MEMBER', id }, direction: 'OUT', amount: cordobas(amount.toFixed(2)) };
    return { ...owed, reference: `Cocoa, ${orThrow(membersById.get(id), `the member ${id}`).name}` };
  });
  await pay({ cast, clock }, payments);
}

/** The exporter pays for the lots that it accepted. */
async function receiveProceeds({ cast, clock }: SaleInPlay): Promise<void> {
  const id = cast.suppliers['exporter'];
  const bills = itemsOf(await readOpenItems(cast), id);
  const payment = { party: { kind: 'SUPPLIER', id }, direction: 'IN', amount: cordobas(totalOpen(bills).toFixed(2)) };
  await pay({ cast, clock }, [{ ...payment, reference: 'Cocoa of the first harvest' }]);
}
