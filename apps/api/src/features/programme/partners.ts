// The institutions, suppliers and buyers around a cluster.
import { Type, type Static } from '@sinclair/typebox';
import { difference } from 'es-toolkit';
import { idSchema } from '@jointly/domain';
import { kindOfAction } from '@jointly/indicators';
import type { ReadModels } from '@jointly/installation';
import { described, enumSchema, idsOf, kindOfId } from '@jointly/kernel';
import { defineDocument } from '@jointly/read-models';

export const partnerShape = defineDocument(
  'ClusterPartner',
  'Somebody from outside with whom a cluster’s members worked.',
  {
    supplierId: described(idSchema, 'Its entry in the register of suppliers, which has institutions and buyers too.'),
    role: described(
      enumSchema('ClusterPartnerRole', 'What a partner is for a cluster.', {
        INSTITUTION: 'It supports the cluster, such as with a duty or a grant.',
        SUPPLIER: 'It billed a joint action.',
        BUYER: 'It bought from a joint sale.',
      }),
      'Whether it supports, supplies or buys.',
    ),
    actionIds: described(
      Type.Array(idSchema),
      'The joint actions that it had a part in. Empty if it only took on a duty.',
    ),
  },
);

/** Finds the outside parties that have account items in these joint actions, or that took on a duty for the cluster. */
export async function findPartners(
  clusterId: string,
  actions: readonly string[],
  { accounts, directory, recordedActions }: ReadModels,
): Promise<Static<typeof partnerShape>[]> {
  const [cluster] = await directory.clustersById([clusterId]);
  const records = await recordedActions.recordsById(actions);
  // A record names its party, whether or not it posted anything.
  const dealings = [
    ...(await accounts.partiesOfActions(difference(actions, idsOf(records)))),
    ...records.flatMap(({ id: actionId, supplierId: party }) => (party ? { actionId, party, isCharged: 1 } : [])),
  ];
  const supplierIdsWithDuty = (cluster?.duties ?? [])
    .filter(({ outcome }) => outcome !== 'WITHDRAWN')
    .map(({ supplierId }) => supplierId);
  const ids = new Set([...dealings.map(({ party }) => party), ...supplierIdsWithDuty]);
  return (await directory.suppliersById([...ids])).map(({ id: supplierId, institution }) => {
    const partnerDealings = dealings.filter(({ party }) => party === supplierId);
    const role = institution ? 'INSTITUTION' : findRole(partnerDealings);
    return { supplierId, role, actionIds: partnerDealings.map(({ actionId }) => actionId) };
  });
}

/** Whether this is the id of a joint sale, or of the record of one. */
function isSale(id: string): boolean {
  const kind = kindOfId(id);
  return kind !== undefined && kindOfAction({ kind, id }) === 'JOINT_SALE';
}

/**
 * Finds a partner's role from its dealings. A partner that was charged in a joint sale is a buyer. A partner without
 * dealings has only taken on a duty, and counts as an institution.
 */
function findRole(dealings: readonly { readonly actionId: string; readonly isCharged: number }[]) {
  if (dealings.length === 0) return 'INSTITUTION';
  const hasBought = dealings.some(({ actionId, isCharged }) => isCharged && isSale(actionId));
  return hasBought ? 'BUYER' : 'SUPPLIER';
}
