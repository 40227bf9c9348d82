// Finds the form with which a proposal was entered, so that its proposer can enter it again with corrections.
import type { ResultOf } from 'gql.tada';
import { withQuery } from '../../address/with-query';
import { draftId } from '../../components/draft';
import type { MemberVisit } from '../../visit';
import { getDecisionPath } from '../tasks/proposal-place';
import type { proposalTaskFields } from '../tasks/to-do.query';

type Entry = ResultOf<typeof proposalTaskFields> & {
  readonly id: string;
  readonly mutation: string | null;
  readonly isCorrection: boolean;
};

/** The path of each mutation's form below the page of its joint action. An empty path means that page itself. */
const formsOfActions: Readonly<Record<string, readonly string[]>> = {
  awardDirectly: [],
  buyAtKnownPrice: ['price'],
  declareBaseline: [],
  inviteSuppliers: [],
  recordInvoice: [],
  recordOffer: [],
  recordHandOut: ['hand-out'],
  recordRoundInvoice: ['invoice'],
  proposeCampaignBudget: [],
  recordCampaignCost: [],
  reportCampaignSales: [],
  proposeSaleContract: [],
  recordSaleDelivery: [],
  proposeDisputeOutcome: [],
  recordMarkAudit: [],
  recordAcquisition: [],
  registerAsset: [],
  commissionAsset: [],
  recordAssetCost: ['finances'],
  changeAccessRules: ['settings'],
  declareHireBaseline: ['settings'],
  setTariff: ['settings'],
};

/** The paths of the association's own forms. Bookkeeping forms are not listed, since each consortium has them too. */
const formsOfAssociation: Readonly<Record<string, readonly string[]>> = {
  changeRules: ['people', 'settings'],
  createProgramKey: ['people', 'keys'],
  grantRole: ['people'],
  prepareSignInSheet: ['people', 'codes'],
  proposePaymentAccount: ['money', 'details'],
};

/**
 * Returns the address of the entry's form. The parameter `again` makes the page fill the form with the entry's values.
 * Returns undefined if the form is not listed above. It does so for a correction too, because the ordinary form would
 * add a second record. A correction is entered again on the row of the record that it corrects.
 */
export function linkToForm({ linkTo, linkAs }: MemberVisit, entry: Entry): string | undefined {
  if (entry.mutation === 'recordJointAction' && entry.recordedAction?.phase !== 'RECORDED')
    return withQuery(linkTo('recorded', 'new'), { corrects: entry.recordedAction?.id ?? '' });
  if (entry.mutation === 'splitExpense' && entry.recordedAction?.splitBy)
    return withQuery(linkAs(entry.recordedAction.splitBy, 'splits', 'new'), { corrects: entry.recordedAction.id });
  if (entry.isCorrection) return undefined;
  const mutation = entry.mutation ?? '';
  const actionPath = getDecisionPath(entry);
  const pathBelowAction = formsOfActions[mutation];
  // A proposal without a joint action has the path `['tasks']`.
  const isInAction = pathBelowAction && actionPath.length > 1;
  const path = isInAction ? [...actionPath, ...pathBelowAction] : formsOfAssociation[mutation];
  if (!path) return undefined;
  return `${withQuery(linkTo(...path), { again: entry.id })}#${draftId}`;
}
