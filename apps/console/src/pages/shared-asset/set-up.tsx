// The set-up tab of a shared asset leads through the funding and the purchase, until the asset can be booked.
// `visit.firm` is the member for which the viewer acts, and is undefined on the officers' view. `visit.book` is set if a
// consortium owns the asset.
import { graphql } from '../../api/graphql';
import { Notice } from '../../components';
import { VisitContext, type MemberVisit } from '../../visit';
import { Contribution } from '../../parts/funding/contribution';
import { Contributors, loadFormOptions } from '../../parts/funding/contributors';
import type { Suppliers } from '../../parts/funding/creditor';
import { Raised } from '../../parts/funding/raised';
import { FundingSteps, isFunded, membersToPledgeFor } from '../../parts/funding/steps';
import { foundSupplierFields, searchedSupplier, WithSupplierSearch } from '../../parts/pickers/find-supplier';
import { RejectedPapers } from '../../parts/approvals/rejected-papers';
import {
  AssetSteps,
  isToBeBought,
  isPurchaseAwaitingApproval,
  isSetUpAwaitingApproval,
  listStepsBeforeService,
} from './steps';
import { setUpAgain } from './set-up-again';
import { Prices } from './prices';
import type { Asset } from './asset.query';
import { Waiting } from '../../parts/tasks/due';
import { offerToDecline } from '../../parts/funding/decline';

const suppliersDocument = graphql(
  `
    query SuppliersOfEquipment($search: String) {
      suppliers(first: 100, search: $search) {
        ...FoundSuppliers
      }
    }
  `,
  [foundSupplierFields],
);

/** Loads the suppliers for the forms of officers. Somebody who acts for a member has no such forms. */
export async function loadSuppliersForOfficer(visit: MemberVisit) {
  if (visit.firm) return undefined;
  const { suppliers } = await visit.query(suppliersDocument, { search: searchedSupplier(visit) });
  return suppliers;
}

/** Renders the funding's target, pledges and grants, with the forms that the viewer has for them. */
export async function fundingSection(visit: MemberVisit, asset: Asset, suppliers: Suppliers | undefined) {
  const { firm } = visit;
  const needsMoney = isToBeBought(asset) && !isFunded(asset) && !isPurchaseAwaitingApproval(asset);
  return (
    <>
      {firm && <Contribution firm={firm} action={asset} />}
      {await offerToDecline(visit, firm, asset)}
      <Raised action={asset} />
      {!firm && (
        <VisitContext.Provider value={visit}>
          <FundingSteps
            action={asset}
            members={await membersToPledgeFor(visit, asset)}
            needsMoney={needsMoney}
            suppliers={suppliers}
          />
        </VisitContext.Provider>
      )}
      <Contributors action={asset} options={await loadFormOptions(visit)} />
    </>
  );
}

/**
 * The first tab of an asset that is not in use yet. Members raise the money first, unless the association already has
 * the asset or pays for it. While money is to be raised, the purchase is only a button below the funding.
 */
export async function setUpTab(visit: MemberVisit, asset: Asset) {
  if (isSetUpAwaitingApproval(asset)) return <Waiting of={asset} />;
  const suppliers = await loadSuppliersForOfficer(visit);
  const steps = listStepsBeforeService(asset);
  const mayResend = !visit.firm && asset.phase === 'PROPOSED' && steps.includes('recordAcquisition');
  // A consortium buys with its own money. Only a meeting can call for more.
  const isOwnedByConsortium = Boolean(visit.book);
  const mustRaiseMoneyFirst = isToBeBought(asset) && !isFunded(asset) && !isOwnedByConsortium;
  const isPurchaseDue = !mustRaiseMoneyFirst && steps.includes('recordAcquisition');
  const stepProps = mustRaiseMoneyFirst ? { buttons: steps } : { next: steps };
  const officerSteps = !visit.firm && <AssetSteps asset={asset} suppliers={suppliers?.nodes} {...stepProps} />;
  return (
    <WithSupplierSearch of={suppliers} forms={['recordAcquisition', 'recordGrant']}>
      <VisitContext.Provider value={visit}>
        <RejectedPapers of={asset} />
      </VisitContext.Provider>
      {visit.firm && isPurchaseDue && <Notice tone="wait">{visit.t('equipment.awaitingPurchase')}</Notice>}
      {(mayResend && (await setUpAgain(visit, asset, suppliers?.nodes))) || <Waiting of={asset} />}
      {!mustRaiseMoneyFirst && officerSteps}
      {asset.phase === 'ACQUIRED' ? <Prices asset={asset} /> : await fundingSection(visit, asset, suppliers?.nodes)}
      {mustRaiseMoneyFirst && officerSteps}
    </WithSupplierSearch>
  );
}
