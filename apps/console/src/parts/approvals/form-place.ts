// Where the form is with which a proposal was entered.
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

/** The forms that are on a page of the joint action, by the path below it. */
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

/** The forms that have one place in the association. Those of the books are also in a consortium, and are not listed. */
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
  const action = getDecisionPath(entry);
  const below = formsOfActions[mutation];
  const path = below && action.length > 1 ? [...action, ...below] : formsOfAssociation[mutation];
  const link = path && linkTo(...path);
  return link && `${link}${link.includes('?') ? '&' : '?'}again=${entry.id}#${draftId}`;
}
