// Two tabs of a shared asset. The set-up tab leads through the funding and the purchase, until the asset can be booked.
// The settings tab has what can be changed later. `visit.firm` is the member for which the viewer acts, and is
// undefined on the officers' view. `visit.book` is set if a consortium owns the asset.
import { graphql } from '../../api/graphql';
import { Card, CheckboxList, Columns, Notice, Stack, type Some } from '../../components';
import { VisitContext, type MemberVisit } from '../../visit';
import { Contribution } from '../../parts/funding/contribution';
import { Contributors, loadFormOptions } from '../../parts/funding/contributors';
import type { Suppliers } from '../../parts/funding/creditor';
import { Raised } from '../../parts/funding/raised';
import { FundingSteps, isFunded, membersToPledgeFor } from '../../parts/funding/steps';
import { FindSupplier, searchedSupplier } from '../../parts/pickers/find-supplier';
import { RejectedPapers } from '../../parts/approvals/rejected-papers';
import { AssetSteps, isToBeBought, isPurchaseAwaitingApproval, listStepsBeforeService } from './steps';
import { detailsCard } from './details';
import { Prices } from './prices';
import type { Asset } from './asset.query';
import { Waiting } from '../../parts/tasks/due';
import { uniqBy } from 'es-toolkit';
import { maySend } from '../../api/mutations';
import { FormLinks, isOpened, mendingWords, OpenedForm, type RowForm } from '../../parts/corrections/row-forms';
import { loadPeople } from '../../parts/pickers/parties';
import { joinWithCommas } from '../../texts/join';

const suppliersDocument = graphql(`
  query SuppliersOfEquipment($search: String) {
    suppliers(first: 100, search: $search) {
      pageInfo {
        hasNextPage
      }
      nodes {
        id
        name
        status
      }
    }
  }
`);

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
 * the asset or pays for it. While money is to be raised, the officers' steps are folded below the funding.
 */
export async function setUpTab(visit: MemberVisit, asset: Asset) {
  const suppliers = await loadSuppliersForOfficer(visit);
  const steps = listStepsBeforeService(asset);
  // A consortium buys with its own money. Only a meeting can call for more.
  const isOwnedByConsortium = Boolean(visit.book);
  const mustRaiseMoneyFirst = isToBeBought(asset) && !isFunded(asset) && !isOwnedByConsortium;
  const isPurchaseDue = !mustRaiseMoneyFirst && steps.includes('recordAcquisition');
  // The forms of the steps in `also` are folded, while the steps in `next` are shown as due.
  const stepProps = mustRaiseMoneyFirst ? { also: steps } : { next: steps };
  const officerSteps = !visit.firm && (
    <>
      {steps.includes('recordAcquisition') && <FindSupplier of={suppliers} />}
      <AssetSteps asset={asset} suppliers={suppliers?.nodes} {...stepProps} />
    </>
  );
  return (
    <>
      <VisitContext.Provider value={visit}>
        <RejectedPapers of={asset} />
      </VisitContext.Provider>
      {visit.firm && isPurchaseDue && <Notice tone="wait">{visit.t('equipment.awaitingPurchase')}</Notice>}
      <Waiting of={asset} />
      {!mustRaiseMoneyFirst && officerSteps}
      {asset.phase === 'ACQUIRED' ? <Prices asset={asset} /> : await fundingSection(visit, asset, suppliers?.nodes)}
      {mustRaiseMoneyFirst && officerSteps}
    </>
  );
}

/** The prices, rules and custodians of an asset. */
export async function settingsTab(visit: MemberVisit, asset: Asset) {
  const { t, format } = visit;
  // The people are loaded only while the form is open. The present custodians are always among the options.
  const people = isOpened(visit, 'nameCustodians') ? [...asset.custodians, ...(await loadPeople(visit))] : [];
  const suppliers = await loadSuppliersForOfficer(visit);
  const forms: Some<RowForm> = [
    maySend(asset, 'nameCustodians') && {
      ...mendingWords(visit, 'edit', t('equipment.custodian')),
      mutation: 'nameCustodians',
      values: { assetId: asset.id },
      fields: (
        <CheckboxList
          name="custodians"
          label={t('field.custodians')}
          hint={t('equipment.custodianHelp')}
          options={uniqBy(people, ({ id }) => id)}
          ticked={asset.custodians}
        />
      ),
      submit: t('common.save'),
    },
  ];
  return (
    <Columns hasAside>
      <Stack>
        <Card title={t('equipment.custodian')} action={<FormLinks row={asset} forms={forms} />}>
          <p>{joinWithCommas(...asset.custodians.map(format.name))}</p>
        </Card>
        <OpenedForm rows={[asset]} formsOf={() => forms} />
        <AssetSteps
          asset={asset}
          suppliers={suppliers?.nodes}
          also={['setTariff', 'declareHireBaseline', 'changeAccessRules', 'retireAsset']}
        />
      </Stack>
      <Stack>
        <Prices asset={asset} />
        {await detailsCard(visit, asset)}
      </Stack>
    </Columns>
  );
}
