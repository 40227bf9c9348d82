// What a member has put into machines and consortia, and what that is worth now.
import type { Static } from '@sinclair/typebox';
import { mapAsync, sumBy } from 'es-toolkit';
import {
  depreciation,
  idSchema,
  redemptionValue,
  sharesIssued,
  sharesWithValue,
  unpaidFounderCharges,
} from '@jointly/domain';
import type { Acquisition } from '@jointly/domain';
import type { ResultLine } from '@jointly/indicators';
import type { ReadModels } from '@jointly/installation';
import {
  Decimal,
  described,
  groupBy,
  money,
  moneySchema,
  optional,
  type ActionKind,
  type EnterpriseId,
} from '@jointly/kernel';
import { consortia, defineDocument, directory, enterpriseShape, facts, fundings } from '@jointly/read-models';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { defineField } from '../../core/fields/define-field';
import { loadAsset, loadConsortium, requireAssociation } from '../../core/queries/states';
import { permittedMoment, requireScope } from '../indicators/permitted-scope';

const stakeShape = defineDocument('Stake', 'An enterprise’s part in a shared asset or a consortium.', {
  actionId: described(idSchema, 'The shared asset or the consortium.'),
  paidIn: described(
    moneySchema,
    'What it has paid for contributions and shares, less what was credited back. The price of shares that changed hands between members is not known.',
  ),
  value: described(
    moneySchema,
    'Its part of an asset’s book value: by issued shares or, without any, by contributions. Before the purchase, the money itself. In a consortium, what its shares would be redeemed for.',
  ),
  owed: described(moneySchema, 'What it still owes for contributions and shares.'),
  changeInValue: optional(
    moneySchema,
    'What its shares in a consortium gained or lost against their price, whether or not that is paid. Shares that changed hands between members count at their issue price. Null for an asset, whose wear is in the savings.',
  ),
});

/** A member with its own lines in one joint action. */
interface Holder {
  readonly enterprise: EnterpriseId;
  readonly actionId: string;
  readonly lines: readonly ResultLine[];
}

/** Adds up what the member was asked to invest, less what it has not paid. Other lines have no amount `invested`. */
const sumPaidIn = (lines: readonly ResultLine[]): number =>
  sumBy(lines, ({ amounts: { invested, unpaid = 0, writtenOff = 0 } }) =>
    invested === undefined ? 0 : invested - unpaid - writtenOff,
  );

const sumOwed = (lines: readonly ResultLine[]): number =>
  sumBy(lines, ({ amounts: { invested, unpaid = 0 } }) => (invested === undefined ? 0 : unpaid));

/**
 * Returns an asset's price less its depreciation, in minor units. An asset that somebody else owns is not in the books.
 * Such an asset has no `depreciatedUntil`, and its book value is zero.
 */
function calculateBookValue(acquisition: Acquisition): number {
  const { price, acquiredAt, depreciatedUntil } = acquisition;
  return depreciatedUntil ? price.minor - depreciation(acquisition, acquiredAt, depreciatedUntil).minor : 0;
}

/** Returns `minor` × `part` / `whole`. It rounds down, so that the shares never add up to more than the amount. */
const calculateShare = (minor: number, part: number, whole: number): number =>
  whole === 0 ? 0 : new Decimal(minor).times(part).divToInt(whole).toNumber();

async function valueInAsset({ enterprise, actionId, lines }: Holder, models: ReadModels): Promise<number> {
  const asset = await loadAsset(actionId, models);
  if (asset.status !== 'SHARED') return 0;
  // Only payments for fundings that reached their target count. What a cancelled funding did not return is lost.
  const reachedFundings = (await models.fundings.ofAction(actionId)).filter(({ outcome }) => outcome === 'REACHED');
  // In the line of a contribution, `action.part` is the id of the funding.
  const linesOfReachedFundings = lines.filter(({ action }) => reachedFundings.some(({ id }) => id === action.part));
  const paidMinor = sumPaidIn(linesOfReachedFundings);
  const { acquisition, shares } = asset;
  if (!acquisition) return paidMinor;
  const issuedShares = sharesIssued(asset);
  const bookValue = calculateBookValue(acquisition);
  const ownShares = shares.get(enterprise) ?? 0;
  if (issuedShares > 0) return calculateShare(bookValue, ownShares, issuedShares);
  // Without shares, the member's part is what it paid, divided by what all members were asked to pay, or by the price
  // if that is higher. Dividing by what all members have paid would show the member when a competitor pays.
  const calledMinor = sumBy(reachedFundings, ({ pledges }) => sumBy(pledges, (pledge) => pledge.called?.minor ?? 0));
  return calculateShare(bookValue, paidMinor, Math.max(calledMinor, acquisition.price.minor));
}

/** What a stake is worth, and what it has gained or lost against its price, in minor units. */
interface Appraisal {
  readonly value: number;
  readonly change?: number;
}

/** Shares that were charged at 1,000 and would be redeemed for 1,100 have the value 1,100 and the change 100. */
async function appraiseShares({ enterprise, actionId, lines }: Holder, models: ReadModels): Promise<Appraisal> {
  const consortium = await loadConsortium(actionId, models);
  const charged = sumBy(lines, ({ amounts }) => amounts.invested ?? 0);
  if (consortium.status === 'ABSENT' || consortium.status === 'ABANDONED') return { value: 0, change: 0 - charged };
  const value = redemptionValue(consortium, sharesWithValue(consortium, enterprise)).minor;
  // The value leaves out the shares for which a founder still owes the association, so their price is left out too.
  const leftOut = sumBy([...unpaidFounderCharges(consortium, enterprise).values()], ({ open }) => open.minor);
  const price = charged - leftOut + (await models.consortia.boughtFromMembers(actionId, enterprise));
  return { value, change: value - price };
}

const appraiseAsset = async (holder: Holder, models: ReadModels): Promise<Appraisal> => ({
  value: await valueInAsset(holder, models),
});

const appraisersByKind = { sharedAsset: appraiseAsset, consortium: appraiseShares } satisfies Partial<
  Record<ActionKind, unknown>
>;

async function listStakes(enterprise: EnterpriseId, models: ReadModels): Promise<Static<typeof stakeShape>[]> {
  const { currency } = await requireAssociation(models);
  const ownLines = await models.results.lines({ enterprise });
  const stakesByKind = await mapAsync(Object.entries(appraisersByKind), ([kind, appraise]) => {
    const linesOfKind = ownLines.filter(({ action }) => action.kind === kind);
    return mapAsync([...groupBy(linesOfKind, ({ action }) => action.id)], async ([actionId, lines]) => {
      const { value, change } = await appraise({ enterprise, actionId, lines }, models);
      return {
        actionId,
        paidIn: money(sumPaidIn(lines), currency),
        owed: money(sumOwed(lines), currency),
        value: money(value, currency),
        ...(change !== undefined && { changeInValue: money(change, currency) }),
      };
    });
  });
  return stakesByKind.flat();
}

class StakesArgs {
  @OptionalArg(Boolean, 'True to list also those for which it owes money and has paid nothing yet.')
  withUnpaid?: boolean | null;
}

export const stakes = defineField(enterpriseShape, 'stakes', {
  description:
    'What it has put into each shared asset and consortium, and what that is worth now. Null if the viewer may not see its present figures.',
  type: [stakeShape],
  args: StakesArgs,
  nullable: true,
  cost: 100,
  waitsFor: [facts, fundings, consortia, directory],
  async answer(viewer, { id: enterpriseId, withUnpaid }, models) {
    if (!(await viewer.sees(enterpriseId))) return null;
    const { start } = await requireScope(viewer, { enterpriseId }, models);
    // Stakes are present values, so an auditor whose permit has a start or an end gets none.
    const permitEnd = permittedMoment(viewer, {});
    const isLimitedInTime = Boolean(start ?? permitEnd);
    if (isLimitedInTime) return null;
    return (await listStakes(enterpriseId as EnterpriseId, models)).filter(({ paidIn, value, changeInValue, owed }) =>
      [paidIn, value, changeInValue, withUnpaid ? owed : undefined].some((amount) => amount?.minor),
    );
  },
});
