// The one form that opens, repeats and corrects a purchase at a known price.
import { uniqBy } from 'es-toolkit';
import { withQuery } from '../../../address/with-query';
import { graphql } from '../../../api/graphql';
import { maySend } from '../../../api/mutations';
import { Card, Form, Input, MenuForm, Notice, Row } from '../../../components';
import type { PageContent } from '../../../frame';
import { bookValue } from '../../../parts/joint-actions/book';
import { withHeader } from '../../../parts/page-content';
import { loadClusters } from '../../../parts/pickers/clusters';
import { foundSupplierFields, FindSupplier, searchedSupplier } from '../../../parts/pickers/find-supplier';
import { membersByName } from '../../../parts/pickers/members-by-name';
import { onlyActive } from '../../../parts/pickers/parties';
import { useMemberVisit, type MemberVisit } from '../../../visit';
import { loadEarlierPurchase, readWholePurchase, type Earlier } from './earlier';
import { Comparison, Goods, Orders, Price, RareFields, Tiers } from './fields';
import { linkWithAddedSupplier } from '../add-supplier';
import { loadSuggestionToOpen, OpeningForm } from '../../../parts/suggestions/opening';

const suppliersDocument = graphql(
  `
    query SuppliersToBuyFrom($supplier: String) {
      suppliers(first: 100, search: $supplier, isBuyer: false) {
        ...FoundSuppliers
      }
    }
  `,
  [foundSupplierFields],
);

/** @param purchaseId the purchase that is corrected */
export async function buildPriceForm(visit: MemberVisit, earlier: Earlier, purchaseId?: string) {
  const { t, linkTo, who } = visit;
  const { suppliers: found } = await visit.query(suppliersDocument, { supplier: searchedSupplier(visit) });
  const candidates = [...(found?.nodes ?? []), ...(earlier.supplier ? [earlier.supplier] : [])];
  const suppliers = onlyActive(uniqBy(candidates, ({ id }) => id));
  if (suppliers.length === 0 && !searchedSupplier(visit)) return <AddSupplier isFirst />;
  const clusters = purchaseId ? [] : await loadClusters(visit);
  const props = {
    earlier,
    suppliers,
    clusters,
    members: await membersByName(visit),
    currency: who.association?.currency ?? '',
  };
  return (
    <Card>
      <AddSupplier />
      <FindSupplier of={found} />
      <OpeningForm
        mutation="buyAtKnownPrice"
        suggestion={await loadSuggestionToOpen(visit, 'PURCHASE')}
        values={purchaseId ? { purchaseId, isCorrection: 'true' } : bookValue(visit)}
        submit={t('common.sendForApproval')}
        then={linkTo('purchases', purchaseId ?? '{id}')}
      >
        {[Goods, Price, Tiers, Comparison, Orders, RareFields].map((Fields) => (
          <Fields {...props} />
        ))}
      </OpeningForm>
    </Card>
  );
}

/** Without a supplier, this form comes first, so that nobody fills in the purchase in vain. */
function AddSupplier({ isFirst = false }) {
  const visit = useMemberVisit();
  const { t } = visit;
  const title = t('people.suppliers.add');
  const name = <Input name="name" label={t('common.supplier')} />;
  const form = { mutation: 'registerSupplier', values: bookValue(visit), submit: title, children: name } as const;
  const nextPage = linkWithAddedSupplier(visit);
  if (!isFirst)
    return (
      <Row>
        <MenuForm title={title} {...form} then={nextPage} button="plain" />
      </Row>
    );
  return (
    <Card title={t('purchase.known.firstSupplier')}>
      <Form {...form} then={nextPage} />
    </Card>
  );
}

const entriesDocument = graphql(`
  query OwnPriceEntries($id: ID!) {
    proposals(mine: true, statuses: [OPEN, ACCEPTED, REJECTED], about: $id, first: 20) {
      id
      kind
      status
      mutation
    }
  }
`);

/** A rejected correction has not changed the purchase, so its figures are only in its proposal. */
async function offerRejectedCorrection({ query, t, linkTo, draft }: MemberVisit, id: string) {
  const { proposals } = await query(entriesDocument, { id });
  const latest = proposals?.find(({ mutation }) => mutation === 'buyAtKnownPrice');
  if (draft || latest?.kind !== 'CHANGE' || latest.status !== 'REJECTED') return null;
  const href = withQuery(linkTo('purchases', id, 'price'), { again: latest.id });
  return (
    <Notice>
      <a href={href}>{t('purchase.known.fromRejected')}</a>
    </Notice>
  );
}

export async function correctPrice(visit: MemberVisit, id: string): Promise<PageContent | undefined> {
  const { t, linkTo } = visit;
  const purchase = await loadEarlierPurchase(visit, id);
  if (!purchase || !maySend(purchase, 'buyAtKnownPrice')) return undefined;
  const back = [linkTo('purchases', id), purchase.title] as const;
  return withHeader(
    { back, title: t('step.buyAtKnownPrice.title'), note: t('purchase.known.correctHelp'), isNarrow: true },
    <>
      {await offerRejectedCorrection(visit, id)}
      {await buildPriceForm(visit, readWholePurchase(purchase), id)}
    </>,
  );
}
