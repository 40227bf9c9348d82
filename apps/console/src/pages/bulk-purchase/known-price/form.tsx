// The one form that opens, repeats and corrects a purchase at a known price.
import { withQuery } from '../../../address/with-query';
import { graphql } from '../../../api/graphql';
import { maySend } from '../../../api/mutations';
import { Card, Notice } from '../../../components';
import type { PageContent } from '../../../frame';
import { bookValue } from '../../../parts/joint-actions/book';
import { withHeader } from '../../../parts/page-content';
import { loadClusters } from '../../../parts/pickers/clusters';
import { membersByName } from '../../../parts/pickers/members-by-name';
import { loadSuppliers, onlyActive } from '../../../parts/pickers/parties';
import { answerScript } from '../../../parts/records/live-form';
import type { MemberVisit } from '../../../visit';
import { loadEarlierPurchase, readWholePurchase, type Earlier } from './earlier';
import { RareFields } from './fields';
import { loadPreview } from './preview';
import { UsualFields } from './usual-fields';
import { loadSuggestionToOpen, OpeningForm } from '../../../parts/suggestions/opening';

const lastDocument = graphql(`
  query LastPurchase {
    bulkPurchases(first: 1) {
      nodes {
        item {
          unit
        }
        terms {
          taxRate
        }
      }
    }
  }
`);

async function loadLastPurchase({ query }: MemberVisit) {
  const [last] = (await query(lastDocument)).bulkPurchases?.nodes ?? [];
  return { unit: last?.item.unit, taxRate: last?.terms.taxRate ?? undefined };
}

/** Answers the script that asks for the form's last line. Returns undefined for any other request. */
export const answerPreview = async (visit: MemberVisit) =>
  visit.form?.get('ask') === 'outputs' ? answerScript(await loadPreview(visit, visit.form)) : undefined;

/** @param purchaseId the purchase that is corrected */
export async function buildPriceForm(visit: MemberVisit, earlier: Earlier, purchaseId?: string) {
  const { t, linkTo, who } = visit;
  const suppliers = await loadSuppliers(visit);
  const [onlySupplier, otherSupplier] = onlyActive(suppliers).filter(({ isBuyer }) => !isBuyer);
  const props = {
    earlier,
    last: earlier.item ? {} : await loadLastPurchase(visit),
    suppliers,
    supplierId: earlier.supplier?.id ?? (otherSupplier ? undefined : onlySupplier?.id),
    clusters: purchaseId ? [] : await loadClusters(visit),
    members: await membersByName(visit),
    currency: who.association?.currency ?? '',
  };
  return (
    <Card>
      <OpeningForm
        mutation="buyAtKnownPrice"
        suggestion={await loadSuggestionToOpen(visit, 'PURCHASE')}
        values={purchaseId ? { purchaseId, isCorrection: 'true' } : bookValue(visit)}
        submit={t('common.sendForApproval')}
        then={linkTo('purchases', purchaseId ?? '{id}')}
        notesAtFields={['SUPPLIER', 'ABOVE_LIMIT']}
      >
        <UsualFields {...props} />
        <RareFields {...props} />
        <p class="live with-script">
          <output id="deal" />{' '}
          <small>
            <output id="defaults" />
          </small>
        </p>
      </OpeningForm>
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
  const preview = await answerPreview(visit);
  if (preview) return preview;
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
