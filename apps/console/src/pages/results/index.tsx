import { gatePrice, groupBy } from '@jointly/kernel';
import { allOf } from '../../api/all';
import { graphql } from '../../api/graphql';
import { PageHeader } from '../../frame';
import type { Page } from '../../page';
import type { Money } from '../../texts/formatter';
import { keepsBooks, type MemberVisit } from '../../visit';
import { openItems, plus } from '../account/owed';
import { stageFields } from '../gain';
import { BigAmount } from '../amount';

const actionsDocument = graphql(
  `
    query ActionResults($after: String) {
      jointActions(first: 20, after: $after) {
        pageInfo {
          hasNextPage
          endCursor
        }
        nodes {
          __typename
          id
          title
          savings {
            basis
            class
            realised {
              ...StageFields
            }
          }
        }
      }
    }
  `,
  [stageFields],
);

/** The first part of a joint action’s page address, by its type. */
export const folders: Readonly<Record<string, string>> = {
  BulkPurchase: 'purchases',
  JointSale: 'sales',
  Campaign: 'campaigns',
  SharedAsset: 'equipment',
  Consortium: 'consortia',
};

const sumOf = (amounts: readonly string[]): number =>
  Number(amounts.reduce((sum, amount) => sum + Number(amount), 0).toFixed(2));

/** The class of a column. On a phone, only the last two are shown: the saving and the open amount. */
const figureClass = (place: number): string => (place < 2 ? 'r laptop' : 'r');

/**
 * What joint actions saved, and what members still owe for them. Hard savings are shown, with a total for each basis and
 * currency.
 */
export const results: Page = async (visit) => {
  const { t, linkTo } = visit;
  if (!keepsBooks(visit)) return undefined;
  const [actions, items] = await Promise.all([
    allOf(async (after) => (await visit.query(actionsDocument, { after })).jointActions),
    openItems(visit),
  ]);
  const owedItems = items.filter(({ inFavourOf }) => inFavourOf === 'ASSOCIATION');
  const rows = actions.flatMap(({ __typename, id, title, savings }): Row[] => {
    const open = sumOf(owedItems.filter(({ action }) => action?.id === id).map((item) => item.open.amount));
    const action = { id, title, folder: folders[__typename] ?? 'purchases', open };
    return (savings ?? []).flatMap(({ basis, class: kind, realised }) =>
      kind === 'HARD' && realised ? [{ ...action, basis, ...realised }] : [],
    );
  });
  const groups = [...groupBy(rows, ({ basis, saving }) => `${basis} ${saving.currency}`).values()];
  const difference = rows.some(({ basis }) => basis === gatePrice) ? t('results.savingOrGain') : t('results.saving');
  return {
    title: t('results.title'),
    body: (
      <>
        <PageHeader back={[linkTo(), t('frame.tabs.home')]} title={t('results.title')}>
          {groups.length > 1 && <p>{t('results.totalsHelp')}</p>}
        </PageHeader>
        {groups.length === 0 && (
          <section>
            <h2>{t('home.noSavingsYet')}</h2>
          </section>
        )}
        {groups.map((group) => (
          <Group visit={visit} rows={group} />
        ))}
      </>
    ),
    table: {
      name: t('results.title'),
      head: [
        t('results.action'),
        t('results.alone'),
        t('results.together'),
        difference,
        t('results.unpaid'),
        t('results.currency'),
        t('results.basis'),
      ],
      rows: rows.map(({ title, basis, baselineCost, jointCost, saving, open }) => [
        title,
        ...[baselineCost, jointCost, saving].map(({ amount }) => Number(amount)),
        open,
        saving.currency,
        basisText(visit, basis),
      ]),
    },
  };
};

const basisText = ({ t }: MemberVisit, basis: string): string | undefined => t.optional(`results.bases.${basis}`);

/** A joint action: its amounts alone and together, and the difference. */
interface Row {
  readonly id: string;
  readonly title: string;
  /** The first part of its page address. */
  readonly folder: string;
  readonly basis: string;
  readonly baselineCost: Money;
  readonly jointCost: Money;
  readonly saving: Money;
  /** What members owe for it. */
  readonly open: number;
}

/** Joint actions with the same basis and currency, at least one, and their total. */
function Group({ visit, rows }: { readonly visit: MemberVisit; readonly rows: readonly Row[] }) {
  const { t, format, linkTo } = visit;
  const {
    basis,
    saving: { currency },
  } = rows[0]!;
  // The amounts of a sale are income, not costs.
  const words = t.labels(basis === gatePrice ? 'results.sale' : 'results', ['saved', 'alone', 'together', 'saving']);
  const total = (column: 'baselineCost' | 'jointCost' | 'saving'): Money => ({
    amount: rows.map((row) => row[column].amount).reduce(plus),
    currency,
  });
  const figure = (amount: Money | number) =>
    typeof amount === 'number' ? format.number(amount, { minimumFractionDigits: 2 }) : format.exact(amount);
  const allOpen = sumOf(rows.map(({ open }) => `${open}`));
  return (
    <section>
      <h2>{words.saved}</h2>
      <BigAmount of={total('saving')} />
      <p class="small">{basisText(visit, basis)}</p>
      <table>
        <thead>
          <tr>
            <th scope="col">{t('results.action')}</th>
            {[words.alone, words.together, words.saving, t('results.unpaid')].map((title, place) => (
              <th scope="col" class={figureClass(place)}>
                {title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ id, title, folder, baselineCost, jointCost, saving, open }) => (
            <tr>
              <td>
                <a href={linkTo(folder, id)}>{title}</a>
              </td>
              {[baselineCost, jointCost, saving, open].map((amount, place) => (
                <td class={figureClass(place)}>{figure(amount)}</td>
              ))}
            </tr>
          ))}
          <tr>
            <td>
              <b>{t('results.total')}</b>
            </td>
            {[total('baselineCost'), total('jointCost'), total('saving'), allOpen].map((amount, place) => (
              <td class={figureClass(place)}>
                <b>{figure(amount)}</b>
              </td>
            ))}
          </tr>
        </tbody>
      </table>
    </section>
  );
}
