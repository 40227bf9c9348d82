// Records in a funding which of its contributions and grants are paid. A process sends the command in this file when an
// item on an account is settled or opened again. The command looks up that account, the "causing account", and
// `isStillTrue` checks whether an item there has a given status at present.
import { Type } from '@sinclair/typebox';
import { compact } from 'es-toolkit';
import { accept, newId, type CommandId, type EnterpriseId } from '@jointly/kernel';
import { withCausingAccount, isStillTrue, type CausingAccountLookups } from '../accounts/commands/causing-account';
import { idSchema, enterpriseIdSchema } from '../framework/schemas';
import { systemOnly } from '../framework/system-only';
import type { FundingEvent } from './events';
import { fundingCommand } from './funding-command';
import { fundingIds } from './rules';
import type { Funding, FundingHistory } from './state';

/** A contribution or a grant is paid once its first charge, and all increases by corrections, are settled. */
const areAllSettled = (known: CausingAccountLookups, itemIds: readonly string[]): boolean =>
  itemIds.every((id) => isStillTrue(known, id, { settled: true }));

/** What the command reports on, and where to read its present status. */
interface Report {
  readonly fund: FundingHistory;
  readonly funding: Funding;
  /** The item on the account that was settled or opened again. */
  readonly chargeId: string;
  readonly known: CausingAccountLookups;
}

/**
 * Builds the event that marks a grant as paid or as open again. The list is empty if the grant's status is unchanged.
 * The result is undefined unless the item belongs to a grant whose grantor has an account.
 */
function grantSettlementEvents(
  { fund, funding, chargeId, known }: Report,
  commandId: CommandId,
): FundingEvent[] | undefined {
  // A grant and its first item on the account have the same id.
  const entry = funding.grants.findEntry(
    ({ increaseIds = [] }, id) => id === chargeId || increaseIds.includes(chargeId),
  );
  if (!entry) return undefined;
  const [grantId, grant] = entry;
  if (!grant.party) return undefined;
  const isSettled = areAllSettled(known, [grantId, ...(grant.increaseIds ?? [])]);
  if (isSettled === grant.settled) return [];
  // The party that advances the grant until its grantor pays, if there is one.
  const { bridge: advancer } = grant;
  const bridge = advancer && {
    bridge: { party: advancer.party, undoes: advancer.itemId, itemId: newId('return', commandId) },
  };
  return [
    { type: 'GrantSettlementRecorded', data: { ...fundingIds(fund, funding), grantId, settled: isSettled, ...bridge } },
  ];
}

/** Builds the event that marks a member's contribution as paid or as open again, if its status has changed. */
function contributionSettlementEvents(
  { fund, funding, chargeId, known }: Report,
  enterpriseId: EnterpriseId,
): FundingEvent[] {
  const contribution = funding.contributions.get(enterpriseId);
  if (funding.outcome !== 'REACHED' || !contribution) return [];
  const chargeIds = compact([contribution.chargeId, ...(contribution.increaseIds ?? [])]);
  if (!chargeIds.includes(chargeId)) return [];
  const isSettled = areAllSettled(known, chargeIds);
  if (isSettled === contribution.settled) return [];
  const { pledgeId } = contribution;
  return [
    {
      type: 'ContributionSettlementRecorded',
      data: { ...fundingIds(fund, funding), pledgeId, enterpriseId, settled: isSettled },
    },
  ];
}

/** Ignores items of the account that are neither contributions nor grants. Repeating it changes nothing. */
export const RecordContributionStanding = fundingCommand({
  type: 'RecordContributionStanding',
  description: 'The system records that a contribution or a grant is paid in full, or is open again.',
  fields: { fundingId: idSchema, enterpriseId: enterpriseIdSchema, chargeId: idSchema, settled: Type.Boolean() },
  lookups: withCausingAccount,
  allowed: [systemOnly],
  allowedWhenClosed: true,
  decide: ({ id, data }, fund, known: CausingAccountLookups) => {
    const { fundingId, enterpriseId, chargeId } = data;
    // The account that caused this command may have changed since. Another command then reports its new status.
    const isOutdated = !isStillTrue(known, chargeId, data);
    if (isOutdated) return accept();
    const funding = fund.fundings.get(fundingId);
    if (!funding) return accept();
    const report = { fund, funding, chargeId, known };
    const events = grantSettlementEvents(report, id) ?? contributionSettlementEvents(report, enterpriseId);
    return accept(...events);
  },
});
