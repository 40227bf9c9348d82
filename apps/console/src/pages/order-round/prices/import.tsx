// Imports a supplier's price list from a file or from pasted cells. The person first sends the list and sees a preview,
// in which each column is mapped to a field of an article. That field is the column's `meaning`.
import { orThrow } from '@jointly/kernel';
import { prices, type ListedArticle } from '@jointly/tables';
import { graphql } from '../../../api/graphql';
import { FollowUpText, FollowUpTick, IfSendable, Notice } from '../../../components';
import { readText } from '../../../forms/form-text';
import type { Page } from '../../../page';
import { bookValue } from '../../../parts/joint-actions/book';
import { ListForm } from '../../../parts/lists/list-form';
import { ListPreview } from '../../../parts/lists/list-preview';
import { choicesAsInput, loadList, type LoadedList, takenRows, type TakenRow } from '../../../parts/lists/load-list';
import { withHeader } from '../../../parts/page-content';
import { loadSuppliers, onlyActive } from '../../../parts/pickers/parties';
import { findOrRegister, readSupplierName, SupplierField } from '../../../parts/pickers/typed-supplier';
import { joinWithDots } from '../../../texts/join';
import { useVisit, type MemberVisit } from '../../../visit';
import { loadAllAgreements, findAgreementVersion } from './agreement.query';
import { articleColumns, briefArticleColumns } from './import-columns';
import { isSeveralTimes } from '../../../parts/prices-alone/gaps';

const mostArticles = 10_000;

const knownDocument = graphql(`
  query KnownArticles($supplierId: ID!, $book: ID) {
    knownArticles(supplierId: $supplierId, book: $book) {
      code
      aliases
      name
      unit
      section
      taxRate
    }
  }
`);

/**
 * Reads the price list that was sent to the page. Returns undefined if nothing was sent, and the text of the fault if
 * the list can't be read.
 */
async function loadPrices(visit: MemberVisit, supplierId: string, currency: string) {
  if (!visit.form) return undefined;
  // `book` is the id of the consortium that buys, or null if the association buys.
  const book = visit.book?.id ?? null;
  // The articles of the supplier's last list keep their codes in the new list.
  const earlierArticles = (await visit.query(knownDocument, { supplierId, book })).knownArticles ?? [];
  return loadList(
    visit,
    prices,
    { currency, isPreview: true, earlier: earlierArticles },
    { owner: supplierId, book, mostRows: mostArticles },
  );
}

/**
 * A list can limit how much of an article is available. The preview always reads such limits, but the API finds their
 * column only if the question LIMIT_FOR has an answer. So this adds the answer "for all members together". If the
 * person gave another answer, that one comes first and counts.
 */
function withLimits<Value>(list: LoadedList<Value>): LoadedList<Value> {
  const answers = [...(list.choices.answers ?? []), { question: 'LIMIT_FOR', answer: 'ALL' }];
  return { ...list, choices: { ...list.choices, answers } };
}

const mostNamedArticles = 10;

/** Warns of shop prices that are several times the list price, and so are probably for another unit. */
function HighShopPrices({ rows }: { readonly rows: readonly TakenRow<ListedArticle>[] }) {
  const { t, format } = useVisit();
  const suspectRows = rows.filter(({ value }) =>
    isSeveralTimes(Number(value.priceAlone), Number(value.tiers[0]?.price)),
  );
  const names = format.list(suspectRows.slice(0, mostNamedArticles).map(({ value }) => value.name));
  return (
    suspectRows.length > 0 && (
      <Notice tone="bad">{t('round.import.highShopPrices', { count: suspectRows.length, names })}</Notice>
    )
  );
}

/** Finds the supplier whose list it is. A new name is registered, since the list's columns are remembered for it. */
async function findSupplier(visit: MemberVisit, suppliers: Awaited<ReturnType<typeof loadSuppliers>>) {
  const { form, address } = visit;
  const name = form && readSupplierName(form);
  if (name) {
    const id = await findOrRegister(visit, name);
    return typeof id === 'string' ? { id, name } : visit.format.refusal(id);
  }
  const supplierId = (form && readText(form, 'supplierId')) || address.searchParams.get('supplier');
  const [onlySupplier, otherSupplier] = onlyActive(suppliers);
  return suppliers.find(({ id }) => id === supplierId) ?? (otherSupplier ? undefined : onlySupplier);
}

/** Returns the form that asks for a list or, once a readable list was sent, its preview. */
async function importForm(visit: MemberVisit) {
  const { t, format, linkTo, who } = visit;
  const suppliers = await loadSuppliers(visit);
  const found = await findSupplier(visit, suppliers);
  const supplier = typeof found === 'object' ? found : undefined;
  const { currency } = orThrow(who.association, 'the association');
  const list = supplier && (await loadPrices(visit, supplier.id, currency));
  const fault = [found, list].find((result) => typeof result === 'string');
  const isListRead = typeof list === 'object';
  if (!supplier || !isListRead) {
    return (
      <IfSendable mutation="importPriceListFile" values={bookValue(visit)}>
        <ListForm label={t('round.import.file')} hint={t('round.import.columns')} accept=",.bnn" fault={fault}>
          <SupplierField
            label={t('common.supplier')}
            suppliers={suppliers}
            chosenId={supplier?.id}
            name={supplier?.name}
          />
        </ListForm>
      </IfSendable>
    );
  }
  const count = takenRows(list).length;
  const agreement = (await loadAllAgreements(visit)).find(
    (candidate) => candidate.supplier?.id === supplier.id && findAgreementVersion(candidate, 'CURRENT'),
  );
  const proposeTick = agreement && (
    <FollowUpTick
      mutation="proposePriceChange"
      values={{ agreementId: agreement.id, priceListId: '{id}' }}
      then={linkTo('rounds', agreement.id)}
      done={t('round.import.proposed')}
    >
      {t('round.import.alsoPropose')}
    </FollowUpTick>
  );
  const importText = t('round.import.submit');
  const submit = agreement ? (
    <FollowUpText ticked={t('round.import.submitAndPropose')} unticked={importText} />
  ) : (
    importText
  );
  return (
    <ListPreview
      of={list}
      mutation="importPriceListFile"
      values={{ supplierId: supplier.id, ...bookValue(visit), ...choicesAsInput(withLimits(list)) }}
      then={linkTo('rounds', '{id}')}
      columns={articleColumns(visit, currency)}
      briefColumns={briefArticleColumns(visit, currency)}
      title={t('round.prices.of', { supplier: format.name(supplier) })}
      submit={count > 0 && submit}
      followUp={proposeTick}
    >
      <p>{joinWithDots(t('round.articleCount', { count }), count > 0 && t('round.withoutTax'))}</p>
      <HighShopPrices rows={takenRows(list)} />
      {agreement && <p>{t('round.import.sameTerms')}</p>}
    </ListPreview>
  );
}

export const importPage: Page = async (visit) => {
  const { t, linkTo } = visit;
  return withHeader(
    {
      title: t('round.import.title'),
      back: [linkTo('rounds', 'prices'), t('round.prices.title')],
      note: t('round.import.about'),
      isNarrow: !visit.form,
    },
    await importForm(visit),
  );
};
