// Loads an annual statement, and words its rows for the page, the paper and the download.
import type { NameIn } from '@jointly/languages';
import { graphql, type ResultField } from '../../../api/graphql';
import { sumValues } from '../../../components/table/columns';
import type { Money } from '../../../texts/formatter';
import type { MemberVisit, Visit } from '../../../visit';
import type { Book } from '../book';
import { subtract, isZero, negate } from '../../../parts/money/amounts';
import { categoryName, groupName } from '../../../parts/money/group-name';
import type { Year } from './years';

const fields = graphql(`
  fragment YearMoney on Money {
    amount
    currency
  }
`);

const sectionFields = graphql(
  `
    fragment SectionFields on AnnualStatementSection {
      rows {
        group
        categoryAccount
        categoryName
        actionTitle
        amount {
          ...YearMoney
        }
        previous {
          ...YearMoney
        }
      }
      total {
        ...YearMoney
      }
      previousTotal {
        ...YearMoney
      }
    }
  `,
  [fields],
);

const document = graphql(
  `
    query AnnualStatement($book: ID!, $yearEndsAt: DateTime!, $number: Int) {
      annualStatement(book: $book, yearEndsAt: $yearEndsAt, number: $number) {
        bookName
        proposerName
        approverName
        year {
          startsAt
          endsAt
        }
        closing {
          number
          sequence
          closedAt
          reopenedAt
        }
        cashCount {
          countedAt
          note
          countedBy {
            name
          }
          evidence {
            path
          }
          counted {
            ...YearMoney
          }
          inBooks {
            ...YearMoney
          }
          difference {
            ...YearMoney
          }
        }
        income {
          ...SectionFields
        }
        expenses {
          ...SectionFields
        }
        assets {
          ...SectionFields
        }
        liabilities {
          ...SectionFields
        }
        funds {
          ...SectionFields
        }
        surplus {
          ...YearMoney
        }
        previousSurplus {
          ...YearMoney
        }
        borneByAssociation {
          amount {
            ...YearMoney
          }
          previous {
            ...YearMoney
          }
        }
        saved {
          amount {
            ...YearMoney
          }
          previous {
            ...YearMoney
          }
        }
        membersSaved {
          isHard
          amount {
            ...YearMoney
          }
          previous {
            ...YearMoney
          }
        }
        lateEntryCount
      }
    }
  `,
  [sectionFields, fields],
);

export type Statement = ResultField<typeof document, 'annualStatement'>;

/** The statement with the number in the address, or else the year as it stands. Undefined if no closing has that number. */
export async function loadStatement(visit: MemberVisit, book: Book, year: Year): Promise<Statement | undefined> {
  const asked = visit.address.searchParams.get('number');
  const closing = year.closings.find(({ number }) => `${number}` === asked);
  if (asked && !closing) return undefined;
  const variables = { book: book.id, yearEndsAt: year.endsAt, number: closing?.number ?? null };
  const { annualStatement } = await visit.query(document, variables);
  return annualStatement ?? undefined;
}

export interface Line {
  readonly label: string;
  readonly amount: Money;
  /** Absent for a figure that the year before does not have. */
  readonly previous?: Money;
  /** Set for the sum of the lines above it. Downloads leave it out. */
  readonly isSubtotal?: boolean;
  /** Set for what happened within the year, unlike a balance. */
  readonly isOfYear?: boolean;
}

/** A part of a statement. */
export interface Part extends Pick<Line, 'isOfYear'> {
  readonly title: string;
  readonly lines: readonly Line[];
  readonly total?: Line;
  /** Below the total, such as the surplus. */
  readonly result?: Line;
}

type Section = 'income' | 'expenses' | 'assets' | 'liabilities' | 'funds';

/** Proven savings, less what the association bore. Estimates come last, since they are in no total. */
function listSavings(t: Visit['t'], { membersSaved, borneByAssociation: borne, saved }: Statement): Line[] {
  const linesOf = (isHard: boolean): Line[] =>
    membersSaved
      .filter((line) => line.isHard === isHard)
      .map(({ amount, previous }) => ({ label: t(isHard ? 'year.savedHard' : 'year.savedSoft'), amount, previous }));
  if (!borne || !saved || [borne.amount, borne.previous].every(isZero)) return [...linesOf(true), ...linesOf(false)];
  return [
    ...linesOf(true),
    { label: t('results.borne'), amount: negate(borne.amount), previous: negate(borne.previous) },
    { label: t('results.saved'), ...saved, isSubtotal: true },
    ...linesOf(false),
  ];
}

export function buildParts({ t }: Visit, statement: Statement) {
  const { surplus, previousSurplus } = statement;
  const linesOf = (section: Section, groups = /./): Line[] =>
    statement[section].rows
      .filter(({ group }) => groups.test(group))
      .map(({ group, categoryAccount, categoryName: ownName, actionTitle: action, ...amounts }) => {
        const name = categoryAccount
          ? categoryName(t, categoryAccount, ownName)
          : (t.optional(`year.${section}.${group}`) ?? groupName(t, group));
        return { label: action ? t('year.ofAction', { name, action }) : name, ...amounts };
      });
  // Zero with the decimals of the currency, such as "0.00".
  const zero = subtract(surplus, surplus);
  const totalOf = (name: NameIn<'year.totals'>, lines: readonly Line[]): Line => {
    const sumOf = (year: 'amount' | 'previous') =>
      sumValues([zero, ...lines.map((line) => (line.isSubtotal ? zero : line[year]))]) as Money;
    return { label: t(`year.totals.${name}`), amount: sumOf('amount'), previous: sumOf('previous') };
  };
  const withSubtotal = (name: NameIn<'year.totals'>, lines: Line[]): Line[] =>
    lines.length > 0 ? [...lines, { ...totalOf(name, lines), isSubtotal: true }] : [];
  const part = (name: Exclude<Section, 'funds'>, lines = linesOf(name)): Part => ({
    title: t(`year.parts.${name}`),
    lines,
    total: totalOf(name, lines),
    isOfYear: name === 'income' || name === 'expenses',
  });
  const result = { label: t('year.result'), amount: surplus, previous: previousSurplus, isOfYear: true };
  return {
    income: part('income'),
    expenses: { ...part('expenses'), result },
    assets: part('assets', [
      ...withSubtotal('money', linesOf('assets', /^(BANK|CASH|MOBILE)$/)),
      ...withSubtotal('receivables', linesOf('assets', /^(MEMBERS|SUPPLIERS|OTHER_PARTIES)$/)),
      ...linesOf('assets', /^(?!BANK|CASH|MOBILE|MEMBERS|SUPPLIERS|OTHER_PARTIES)/),
    ]),
    liabilities: part('liabilities', [
      ...withSubtotal('debts', linesOf('liabilities')),
      ...withSubtotal('funds', [...linesOf('funds'), result]),
    ]),
    saved: { title: t('year.parts.saved'), lines: listSavings(t, statement), isOfYear: true } satisfies Part,
  };
}
