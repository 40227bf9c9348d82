import { paper } from '../../evidence';
import { inParallel } from '../../actor';
import { requireMember, type Cast, type Scene } from '../../founding';
import {
  accessRules,
  at,
  book,
  collectCharges,
  registerSharedAsset,
  slot,
  useAsset,
  type AssetInPlay,
  type Sharing,
} from './asset';

/** The UTC offset of Nicaragua. */
const offset = '-06:00';
const cordobas = (amount: string) => ({ amount, currency: 'NIO' });
const plants = (value: string) => ({ value, unit: 'plant' });

/** The steps of the progress bar, without those for admitting the members. */
export const nurserySteps = 36;

/** Families found, own and use a nursery and its tools together. */
export async function shareNursery(scene: Scene): Promise<Sharing> {
  const { cast } = scene;
  const play = { ...scene, offset, assetId: await registerNursery(cast) };
  await fund(play);
  await acquireAndIssueShares(play);
  await raiseSeedlings(play);
  return { cast, assets: { 'the nursery': play.assetId, 'the tools': await lendTools(scene) } };
}

const registerNursery = (cast: Cast): Promise<string> =>
  registerSharedAsset(cast, {
    title: 'Nursery of Bonanza',
    kind: 'FACILITY',
    owner: { kind: 'SHAREHOLDERS' },
    shareCapital: { shares: 48, capPercent: 25 },
    rules: accessRules({ maximumMinutes: 43_200, horizonDays: 365 }),
  });

/**
 * Raises the money for the nursery. Eight families pledge, and a programme grants the rest. The families owe their
 * money only when the funding has reached its target and is closed.
 */
async function fund(play: AssetInPlay): Promise<void> {
  const { assetId, cast, clock, step } = play;
  const { coordinator, treasurer } = cast.by;
  await coordinator.do('openFunding', { actionId: assetId, target: cordobas('92000.00'), closesAt: clock.in(14) });
  await inParallel(cast.members, async ({ by, enterpriseId }) => {
    await by.do('pledge', { actionId: assetId, enterpriseId, amount: cordobas('6000.00') });
    step();
  });
  await treasurer.do('recordGrant', {
    actionId: assetId,
    grantor: 'Joint programme for the Bosawás reserve',
    amount: cordobas('45000.00'),
    evidence: paper('Letter of grant'),
  });
  await clock.pass(2);
  await coordinator.do('closeFunding', { actionId: assetId });
  await collectCharges(play, cast.members);
}

async function acquireAndIssueShares({ assetId, cast }: AssetInPlay): Promise<void> {
  const { coordinator, treasurer } = cast.by;
  const acquisition = {
    assetId,
    // The nursery cost 92,000. A grant paid the rest, and the families need not recover it.
    price: cordobas('47000.00'),
    salvage: cordobas('7000.00'),
    lifeYears: 8,
    evidence: paper('Bill for sheds and irrigation'),
  };
  await coordinator.propose('recordAcquisition', acquisition, treasurer);
  for (const { enterpriseId } of cast.members)
    await coordinator.propose('issueShare', { assetId, enterpriseId, shares: 6 }, treasurer);
  await coordinator.do('commissionAsset', { assetId });
}

/** Plays one joint sowing for all families. Its cost is shared by the number of plants that each family takes. */
async function raiseSeedlings(play: AssetInPlay): Promise<void> {
  const { assetId, cast, clock, step } = play;
  const { coordinator } = cast.by;
  const runId = await coordinator.create(
    'scheduleRun',
    {
      assetId,
      title: 'Seedlings for the first rains',
      ...slot(play, '04-24', '07:00', '17:00'),
      joiningEndsAt: at(play, '04-22', '18:00'),
      capacity: plants('12000'),
      minimum: plants('5000'),
      sharing: 'PROPORTIONAL',
      estimatedCost: cordobas('30000.00'),
    },
    'runId',
  );
  await inParallel(cast.members, async ({ by, enterpriseId }, index) => {
    const quantity = plants(String(800 + 150 * index));
    await by.do('joinRun', { runId, enterpriseId, quantity });
    step();
  });
  await clock.passTo(at(play, '04-24', '17:30'));
  await coordinator.do('completeRun', { runId, occurredAt: clock.now, cost: cordobas('28750.00') });
  await collectCharges(play, cast.members);
}

/** Registers the tools as an asset, and lends them to two families free of charge. Returns the asset's id. */
async function lendTools(scene: Scene): Promise<string> {
  const { cast } = scene;
  const { coordinator } = cast.by;
  const assetId = await registerSharedAsset(cast, {
    title: 'Grafting tools and sprayers',
    kind: 'EQUIPMENT',
    owner: { kind: 'ASSOCIATION' },
    rules: accessRules({ maximumMinutes: 4_320 }),
  });
  const donation = { price: cordobas('0.00'), salvage: cordobas('0.00'), lifeYears: 5 };
  await coordinator.do('recordAcquisition', { assetId, ...donation });
  await coordinator.do('commissionAsset', { assetId });
  const play = { ...scene, offset, assetId };
  const monday = slot(play, '04-28', '07:00', '16:00');
  const tuesday = slot(play, '04-29', '07:00', '16:00');
  const mondayBooking = await book(play, requireMember(cast, 0), monday);
  const tuesdayBooking = await book(play, requireMember(cast, 1), tuesday);

  await useAsset(play, mondayBooking, monday);
  await useAsset(play, tuesdayBooking, tuesday);
  return assetId;
}
