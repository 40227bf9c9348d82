// How invitations and demands change the state of a purchase.
import { ifSet, type EnterpriseId, type EventOf } from '@jointly/kernel';
import type { FoldTable } from '../../../../framework/fold-table';
import type { RecordedBulkPurchaseEvent } from '../../events';
import type { BulkPurchaseState, Invitation, Purchase } from '../purchase';
import type * as demandEvents from '../../events/demand';

export const demandFolds: FoldTable<BulkPurchaseState, EventOf<typeof demandEvents>> = {
  EnterpriseInvited: (purchase, { data }) => withResponse(purchase, data.enterpriseId, 'NONE'),
  InvitationDeclined: (purchase, { data }) => withResponse(purchase, data.enterpriseId, 'DECLINED'),
  DemandRegistered: withDemand,
  DemandRevised: withDemand,
  DemandWithdrawn: (purchase, { data }) => ({ ...purchase, demands: purchase.demands.delete(data.enterpriseId) }),
  DemandClosed: (purchase) => ({ ...purchase, demandClosed: true }),
};

export const withResponse = (
  purchase: Purchase,
  enterprise: EnterpriseId,
  response: Invitation['response'],
): Purchase => ({
  ...purchase,
  invitations: purchase.invitations.set(enterprise, { response }),
});

function withDemand(
  purchase: Purchase,
  { data, eventId }: RecordedBulkPurchaseEvent<'DemandRegistered' | 'DemandRevised'>,
): Purchase {
  const { enterpriseId, quantity, flexibleMaximum, maximumUnitPrice, termsVersion } = data;
  const demand = { quantity, ...ifSet({ flexibleMaximum, maximumUnitPrice }), termsVersion, statedBy: eventId };
  return { ...withResponse(purchase, enterpriseId, 'JOINED'), demands: purchase.demands.set(enterpriseId, demand) };
}
