import { bulkPurchaseKind } from '../kinds/bulk-purchase/kind';
import { orderRoundKinds } from '../kinds/order-round/kind';
import { sharedAssetKind } from '../kinds/shared-asset/kind';
import { consortiumKind, rulePackKind } from '../kinds/consortium/kind';
import { jointSaleKind } from '../kinds/joint-sale/kind';
import { qualityMarkKind } from '../kinds/quality-mark/kind';
import { campaignKind } from '../kinds/campaign/kind';
import { recordedActionKind } from '../kinds/recorded-action/kind';
import { fundingKind } from '../funding/kind';
import { sharingOutKind } from '../sharing-out/kind';
import { disputeKind } from '../dispute/kind';
import { batchKind } from '../accounts/dues-and-opening-lists/kind';
import { accountKind } from '../accounts/kind';
import { financialYearKind } from '../accounts/years/kind';
import { lenderRecordKind } from '../accounts/lender-record/kind';
import { joinKind } from '../parties/duplicates/kind';
import { programmeKind } from '../programme/kind';
import { feedReaderKind, programKeyKind } from '../parties/program-key/kind';
import { noticeKind } from '../parties/notices/kind';
import { suggestionKind } from '../suggestion/kind';
import { invoiceKind } from '../invoices/kind';
import { restoreKind } from '../parts/restores';
import { dismissalKind } from '../dismissals';
import { partnerKind } from '../kinds/recorded-action/split/partners';

/**
 * Every kind of joint action, and what several kinds share, such as accounts. The catalogue collects their aggregates,
 * events, refusals, facts, proposals and processes from this list. The kinds' names are in the kernel's `actionKindTable`.
 */
export const kinds = [
  bulkPurchaseKind,
  ...orderRoundKinds,
  sharedAssetKind,
  consortiumKind,
  rulePackKind,
  jointSaleKind,
  qualityMarkKind,
  campaignKind,
  fundingKind,
  sharingOutKind,
  disputeKind,
  accountKind,
  financialYearKind,
  invoiceKind,
  restoreKind,
  batchKind,
  lenderRecordKind,
  programmeKind,
  joinKind,
  programKeyKind,
  feedReaderKind,
  recordedActionKind,
  noticeKind,
  suggestionKind,
  dismissalKind,
  partnerKind,
];
