// Finds the form with which a proposal was entered, so that its proposer can enter it again with corrections.
import type { ResultOf } from 'gql.tada';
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
 * The address of the form, filled in with the entry. Undefined if its place is not known, and for a correction: this form
 * would enter a second record. A correction is entered again on the row of what it corrects.
 */
export function linkToForm({ linkTo }: MemberVisit, entry: Entry): string | undefined {
  if (entry.isCorrection) return undefined;
  const mutation = entry.mutation ?? '';
  const actionPath = getDecisionPath(entry);
  const pathBelowAction = formsOfActions[mutation];
  const isInAction = pathBelowAction && actionPath.length > 1;
  const path = isInAction ? [...actionPath, ...pathBelowAction] : formsOfAssociation[mutation];
  if (!path) return undefined;
  const link = linkTo(...path);
  const separator = link.includes('?') ? '&' : '?';
  return `${link}${separator}again=${entry.id}#${draftId}`;
}
