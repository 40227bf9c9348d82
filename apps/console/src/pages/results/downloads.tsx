// The downloads of the results page. Unlike the page, they name the basis of each saving: the kind of price with which
// the joint cost was compared.
import { gatePrice } from '@jointly/kernel';
import { graphql, type ResultField } from '../../api/graphql';
import { Download, Table } from '../../components';
import type { Sheet } from '../../downloads/sheet';
import { listHeadings } from '../../downloads/columns';
import { nameColumn } from '../../parts/members/member-column';
import { isZero, negate, padToCurrencyDigits } from '../../parts/money/amounts';
import { hasIncome, savingFields, toComparison } from '../../parts/results/calculation';
import { savingColumns } from '../../parts/results/saving-columns';
import type { Money } from '../../texts/formatter';
import { joinWithCommas } from '../../texts/join';
import { isDownload, useVisit, type MemberVisit, type Visit } from '../../visit';
import type { Selection } from './query';

const document = graphql(
  `
    query ResultFiles($start: DateTime!, $end: DateTime!, $clusterId: ID, $kind: JointActionKind) {
      results(periodStartsAt: $start, periodEndsAt: $end, clusterId: $clusterId, kind: $kind) {
        byAction {
          action {
            __typename
            id
            title
          }
          ...SavingFields
          borneByAssociation {
            amount
            currency
          }
          account {
            unpaid {
              amount
              currency
            }
          }
        }
        savings {
          basis
          class
          byAction {
            action {
              id
            }
          }
          byMember {
            enterprise {
              name
            }
            rate
            baselineCost {
              amount
              currency
            }
            jointCost {
              amount
              currency
            }
            saving {
              amount
              currency
            }
          }
        }
      }
    }
  `,
  [savingFields],
);

type Files = ResultField<typeof document, 'results'>;

/**
 * Returns an element that sends the file for which the address asks, or null if it asks for none. The parameter
 * `download` asks for the sheet of joint actions. A parameter such as `members0.download` asks for each member's
 * savings on one basis. Its number is the index of that basis among the proven savings, whose class is `HARD`.
 */
export async function loadDownloads(visit: MemberVisit, selection: Selection) {
  const basisIndex = /[?&]members(\d+)\.download=/.exec(visit.address.search)?.[1];
  const asksForMembers = basisIndex !== undefined;
  if (!asksForMembers && !isDownload(visit)) return null;
  const { results } = await visit.query(document, selection);
  if (!results) return null;
  const provenSavings = results.savings.filter((group) => group.class === 'HARD');
  const chosenGroup = asksForMembers ? provenSavings[Number(basisIndex)] : undefined;
  if (chosenGroup) return <MembersOnBasis id={`members${basisIndex}`} of={chosenGroup} />;
  return <Download sheet={() => buildSheet(visit, { ...results, savings: provenSavings })} />;
}

/**
 * Builds the spreadsheet, with a row for each joint action. What the association bore gets a row of its own, so that the
 * savings add up to the page's total. Programs know that row by its label, so a gain is a negative cost.
 */
function buildSheet({ t }: Visit, { byAction, savings }: Files): Sheet {
  const rows = byAction.flatMap(({ action, account, ...row }) => {
    const { baselineCost, jointCost, saving } = toComparison(row);
    const zero = padToCurrencyDigits({ ...saving, amount: '0' });
    const includesThisAction = (group: Files['savings'][number]) =>
      group.byAction.some((entry) => entry.action?.id === action?.id);
    const bases = savings.filter(includesThisAction).map(({ basis }) => t.optional(`results.bases.${basis}`));
    const toCells = (amounts: readonly Money[], note: string, estimated = zero) => [
      action?.title,
      ...amounts.map(({ amount }) => ({ amount })),
      saving.currency,
      note,
      { amount: estimated.amount },
      action?.__typename === 'RecordedAction' ? t('recorded.badge') : '',
    ];
    const membersRow = toCells(
      [baselineCost, jointCost, saving, account?.unpaid ?? zero],
      joinWithCommas(...bases),
      row.softSaved,
    );
    const borne = row.borneByAssociation;
    if (isZero(borne)) return [membersRow];
    return [membersRow, toCells([zero, borne, negate(borne), zero], t('results.borne'))];
  });
  const download = byAction.some(hasIncome) ? 'results.sales' : 'results';
  return { name: t('results.title'), head: listHeadings(t, download), rows };
}

/**
 * Lists what each member saved on one basis. The basis `gatePrice` belongs to joint sales, which have labels of their
 * own.
 */
function MembersOnBasis({ id, of: group }: { readonly id: string; readonly of: Files['savings'][number] }) {
  const visit = useVisit();
  const { t, format } = visit;
  const isSale = group.basis === gatePrice;
  const labels = t.labels(isSale ? 'results.sale' : 'results', ['alone', 'together', 'saving']);
  const percent = { style: 'percent', minimumFractionDigits: 1, maximumFractionDigits: 1 } as const;
  return (
    <Table
      id={id}
      title={t('results.byMember', { what: labels.saving })}
      rows={group.byMember}
      sort="-saving"
      hasSearch
      download={isSale ? 'savings.sales' : 'savings'}
      fileCells={{ rate: ({ rate }) => (rate === null ? '–' : format.number(rate, percent)) }}
      columns={{ member: nameColumn(visit), ...savingColumns(labels) }}
    />
  );
}
