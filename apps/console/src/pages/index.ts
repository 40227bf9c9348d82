import { mutationsWithForm } from '../api/mutations';
import { collectForms } from '../forms/define-form';
import { route, needsId, type Page } from '../page';
import { isOnlyAuditor } from '../visit';
import { actions } from './actions';
import { withEdit } from '../parts/texts/editable';
import { auditPages } from './audit';
import { benefits } from './benefits';
import { purchase } from './bulk-purchase';
import { campaign } from './campaign';
import { meeting } from './consortium';
import { consortium } from './consortium/consortium';
import { minutes } from './consortium/minutes';
import { edit } from './edit';
import { home } from './home';
import { sale } from './joint-sale';
import { members } from './members';
import { lenderRecord } from './members/lender';
import { networks } from './members/networks';
import { suppliers } from './members/suppliers';
import { money } from './money';
import { statement } from './money/account/statement';
import { statements } from './money/account/statements';
import { books } from './money/books';
import { dispute } from './money/disputes';
import { invoices } from './money/invoices';
import { receipt } from './money/items/receipt';
import { suggestions } from './suggestions';
import { suggestionForms } from './suggestions/forms';
import { noticeForms } from './notices/forms';
import { noticePage } from './notices/write';
import { rounds } from './order-round';
import { clusters } from './programme';
import { marks } from './quality-mark';
import { recordedActions } from './records';
import { splits } from './splits';
import { results } from './results';
import { associationPage } from './results/association-record';
import { commitmentsOfMember, commitmentsOfPeriod } from './results/commitments';
import { why } from './results/why';
import { search } from './search';
import { people } from './settings';
import { devices } from './settings/devices';
import { equipment } from './shared-asset';
import { tasks } from './tasks';
import { auditForms } from './audit/forms';
import { bulkPurchaseForms } from './bulk-purchase/forms';
import { campaignForms } from './campaign/forms';
import { consortiumForms } from './consortium/forms';
import { jointSaleForms } from './joint-sale/forms';
import { memberForms } from './members/forms';
import { moneyForms } from './money/forms';
import { orderRoundForms } from './order-round/forms';
import { programmeForms } from './programme/forms';
import { qualityMarkForms } from './quality-mark/forms';
import { splitForms } from './splits/forms';
import { recordForms } from './records/forms';
import { settingsForms } from './settings/forms';
import { sharedAssetForms } from './shared-asset/forms';
import { approvalForms } from '../parts/approvals/forms';
import { fundingForms } from '../parts/funding/forms';
import { purchaseSummary } from './bulk-purchase/summary';
import { campaignSummary } from './campaign/summary';
import { consortiumSummary } from './consortium/summary';
import { saleSummary } from './joint-sale/summary';
import { roundSummary } from './order-round/summary';
import { markSummary } from './quality-mark/summary';
import { recordSummary } from './records/summary';
import { assetSummary } from './shared-asset/summary';
import { withPhoneOrders } from './phone-orders';
import { phoneOrderForms } from './phone-orders/forms';
import { withCutOffNotice } from './audit/cut-off-notice';
import { suggestedOrder } from './bulk-purchase/member/suggested';
import { suggestedPromise } from './joint-sale/suggested';
import { suggestedPledge } from '../parts/funding/suggested';

/** The audit pages show a past joint action by its summary. */
const audit = auditPages({
  bulkPurchase: purchaseSummary,
  orderRound: roundSummary,
  sharedAsset: assetSummary,
  jointSale: saleSummary,
  campaign: campaignSummary,
  recordedAction: recordSummary,
  consortium: consortiumSummary,
  qualityMark: markSummary,
});

const suggestedForms = {
  BulkPurchase: suggestedOrder,
  JointSale: suggestedPromise,
  SharedAsset: suggestedPledge,
  Campaign: suggestedPledge,
};

/** The books of a consortium, at `/consortia/<id>/money`, are shown by the money pages. */
const consortia: Page = (visit, ...path) => {
  const [id, tab] = path;
  if (tab === 'money' && id !== 'new') return books(visit, id);
  return withEdit(withCutOffNotice(consortium))(visit, ...path);
};

/** With an id, this is a member's record for lenders, or its commitments. Without one, it is the association's record. */
const records: Page = (visit, id, part) => {
  if (!id) return associationPage(visit);
  return part === 'commitments' ? commitmentsOfMember(visit, id) : lenderRecord(visit, id, part);
};

/** All pages of an association, by the first part of their path. `withEdit` adds "Edit" and the list of edits. */
export const pages: Readonly<Record<string, Page>> = {
  home: (visit) => (isOnlyAuditor(visit) ? audit(visit) : home(visit, suggestedForms)),
  actions,
  tasks,
  notice: noticePage,
  suggestions,
  edit: needsId(edit), // corrects the title and the other texts of anything
  rounds: withPhoneOrders('rounds', withEdit(rounds)),
  invoices,
  purchases: withPhoneOrders('purchases', withEdit(purchase)),
  sales: withPhoneOrders('sales', withEdit(sale)),
  meetings: withEdit(meeting), // of consortia
  consortia: withPhoneOrders('consortia', consortia),
  campaigns: withPhoneOrders('campaigns', withEdit(campaign)),
  recorded: recordedActions,
  splits,
  clusters,
  marks: withEdit(withCutOffNotice(marks)),
  money,
  disputes: dispute,
  equipment: withPhoneOrders('equipment', withEdit(withCutOffNotice(equipment))),
  why, // how a saving was calculated
  // Saved links to suppliers and networks begin with `people`.
  people: route({ networks, suppliers: (visit) => suppliers(visit, 'suppliers') }, people),
  devices, // where the person is signed in
  print: route({
    receipt: needsId(receipt),
    statement: needsId(statement),
    statements: needsId(statements),
    minutes: needsId(minutes),
  }),
  records,
  results: route({ commitments: commitmentsOfPeriod }, results),
  benefits, // whether membership was worth it
  members,
  search,
  audit,
};

/** All calls of `defineForm`. write-forms.mjs adds the forms that it finds in the pages. */
export const formRules = [
  ...auditForms,
  ...bulkPurchaseForms,
  ...campaignForms,
  ...consortiumForms,
  ...jointSaleForms,
  ...memberForms,
  ...moneyForms,
  ...noticeForms,
  ...suggestionForms,
  ...orderRoundForms,
  ...phoneOrderForms,
  ...programmeForms,
  ...qualityMarkForms,
  ...recordForms,
  ...splitForms,
  ...settingsForms,
  ...sharedAssetForms,
  ...approvalForms,
  ...fundingForms,
];

/** The mutations that browsers may send. */
export const declaredForms = collectForms(formRules, mutationsWithForm);
