// Accounts tell a funding which of its contributions and grants are paid.
import { Type } from '@sinclair/typebox';
import { compact } from 'es-toolkit';
import { accept, newId } from '@jointly/kernel';
import { withCausingAccount, isStillTrue, type CausingAccountLookups } from '../accounts/commands/causing-account';
import { idSchema, enterpriseIdSchema } from '../framework/schemas';
import { systemOnly } from '../framework/system-only';
import { fundingCommand } from './funding-command';
import { fundingIds } from './rules';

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
    const areSettled = (itemIds: readonly string[]) => itemIds.every((id) => isStillTrue(known, id, { settled: true }));
    // A grant and its item on the account have the same id.
    const [grantId, grant] =
      funding?.grants.findEntry(({ increaseIds }, id) => id === chargeId || increaseIds?.includes(chargeId) === true) ??
      [];
    if (funding && grantId && grant?.party) {
      const settled = areSettled([grantId, ...(grant.increaseIds ?? [])]);
      if (settled === grant.settled) return accept();
      // The party that advances the grant until its grantor pays, if there is one.
      const { bridge: advancer } = grant;
      const bridge = advancer && {
        bridge: { party: advancer.party, undoes: advancer.itemId, itemId: newId('return', id) },
      };
      const settlement = { ...fundingIds(fund, funding), grantId, settled, ...bridge };
      return accept({ type: 'GrantSettlementRecorded', data: settlement });
    }
    const contribution = funding?.contributions.get(enterpriseId);
    const chargeIds = compact([contribution?.chargeId, ...(contribution?.increaseIds ?? [])]);
    const settled = areSettled(chargeIds);
    const isNew = chargeIds.includes(chargeId) && contribution?.settled !== settled;
    if (funding?.outcome !== 'REACHED' || !contribution || !isNew) return accept();
    const { pledgeId } = contribution;
    return accept({
      type: 'ContributionSettlementRecorded',
      data: { ...fundingIds(fund, funding), pledgeId, enterpriseId, settled },
    });
  },
});
