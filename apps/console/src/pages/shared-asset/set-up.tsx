// How an asset is paid for and made ready, and what can be changed later.
import { graphql, type ResultField } from '../../api/graphql';
import { Card, Columns, Facts, Notice, Stack, Table } from '../../components';
import { useVisit, VisitContext, type MemberVisit } from '../../visit';
import { Contribution } from '../../parts/funding/contribution';
import { Contributors, Raised } from '../../parts/funding/raised';
import { FundingSteps, isFunded, membersToPledgeFor } from '../../parts/funding/steps';
import { FindSupplier, searchedSupplier } from '../../parts/pickers/find-supplier';
import { RejectedPapers } from '../../parts/approvals/rejected-papers';
import { AssetSteps, isToBeBought, priceWaits, stepsBeforeService } from './steps';
import { Prices } from './tariff';
import type { Asset } from './asset.query';
import { Waiting } from '../../parts/tasks/due';
import { nameColumn } from '../../parts/members/member-column';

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

/** The suppliers for the forms of officers. */
export const suppliersFor = async (visit: MemberVisit) =>
  visit.firm ? undefined : (await visit.query(suppliersDocument, { search: searchedSupplier(visit) })).suppliers;

/** The target, the pledges and the grants, with what the viewer can do about them. */
async function fundingSection(visit: MemberVisit, asset: Asset) {
  const { firm } = visit;
  const funding = asset.fundings.at(-1);
  const needsMoney = isToBeBought(asset) && !isFunded(asset) && !priceWaits(asset);
  return (
    <>
      {firm && <Contribution firm={firm} action={asset} />}
      {funding && <Raised funding={funding} />}
      {!firm && (
        <VisitContext.Provider value={visit}>
          <FundingSteps action={asset} members={await membersToPledgeFor(visit, asset)} needsMoney={needsMoney} />
        </VisitContext.Provider>
      )}
      <Contributors action={asset} />
    </>
  );
}

/** Before an asset is in use. Members raise the money first, unless the association has the asset or pays for it. */
export async function setUpTab(visit: MemberVisit, asset: Asset) {
  const suppliers = await suppliersFor(visit);
  const steps = stepsBeforeService(asset);
  const isMoneyFirst = isToBeBought(asset) && !isFunded(asset);
  const ownSteps = !visit.firm && (
    <>
      {steps.includes('recordAcquisition') && <FindSupplier of={suppliers} />}
      <AssetSteps asset={asset} suppliers={suppliers?.nodes} {...(isMoneyFirst ? { also: steps } : { next: steps })} />
    </>
  );
  return (
    <>
      <VisitContext.Provider value={visit}>
        <RejectedPapers of={asset} />
      </VisitContext.Provider>
      {visit.firm && !isMoneyFirst && steps.includes('recordAcquisition') && (
        <Notice tone="wait">{visit.t('equipment.awaitingPurchase')}</Notice>
      )}
      <Waiting of={asset} />
      {!isMoneyFirst && ownSteps}
      {asset.phase === 'ACQUIRED' ? <Prices asset={asset} /> : await fundingSection(visit, asset)}
      {isMoneyFirst && ownSteps}
    </>
  );
}

const ownershipDocument = graphql(`
  query Ownership($id: ID!) {
    sharedAsset(id: $id) {
      owner {
        kind
        name
        enterprise {
          name
        }
      }
      acquisition {
        acquiredAt
        lifeYears
        price {
          amount
          currency
        }
        granted {
          amount
          currency
        }
      }
      shareCapital {
        shares
        issued
      }
      shares {
        shares
        enterprise {
          name
        }
      }
    }
  }
`);

/** Who paid for the asset, and who owns it. */
export async function fundingTab(visit: MemberVisit, asset: Asset) {
  const ownership = (await visit.query(ownershipDocument, { id: asset.id })).sharedAsset!;
  return [<Ownership of={ownership} />, await fundingSection(visit, asset)];
}

function Ownership({ of }: { readonly of: ResultField<typeof ownershipDocument, 'sharedAsset'> }) {
  const visit = useVisit();
  const { t, format } = visit;
  const { owner, acquisition, shareCapital, shares } = of;
  return (
    <>
      <Card title={t('equipment.ownership')}>
        <Facts
          of={[
            [
              t('equipment.owner'),
              owner.name ?? owner.enterprise?.name ?? t.optional(`equipment.owners.${owner.kind}`),
            ],
            acquisition && [t('equipment.bought', { day: format.shortDay(acquisition.acquiredAt) }), acquisition.price],
            acquisition?.granted && [
              t('equipment.paidByGrants', acquisition.granted),
              format.exact(acquisition.granted),
            ],
            acquisition && [t('equipment.lifeYears'), acquisition.lifeYears],
            shareCapital && [t('common.shares'), t('equipment.sharesIssued', shareCapital)],
          ]}
        />
      </Card>
      <Table
        id="shares"
        name={t('common.shares')}
        rows={shares}
        empty={false}
        columns={{
          holder: nameColumn(visit),
          shares: { label: t('common.shares'), value: 'shares', place: 'key' },
        }}
      />
    </>
  );
}

/** The prices and rules of an asset. */
export const settingsTab = (_visit: MemberVisit, asset: Asset) => (
  <Columns hasAside>
    <Stack>
      <AssetSteps asset={asset} also={['setTariff', 'declareHireBaseline', 'changeAccessRules', 'retireAsset']} />
    </Stack>
    <Prices asset={asset} />
  </Columns>
);
