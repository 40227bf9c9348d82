// Loads an annual statement.
import { graphql, type ResultField } from '../../../api/graphql';
import type { MemberVisit } from '../../../visit';
import type { Book } from '../book';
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
        uncounted {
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
        bankBalances {
          account
          name
          amount {
            ...YearMoney
          }
        }
        savingBacking {
          officersWord {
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

/**
 * Loads the statement of a year. Each closing of a year has a number, since a year can be reopened and closed again. If
 * the address has a `number`, this loads the statement of that closing, or returns undefined if there is none.
 */
export async function loadStatement(visit: MemberVisit, book: Book, year: Year): Promise<Statement | undefined> {
  const numberInAddress = visit.address.searchParams.get('number');
  const closing = year.closings.find(({ number }) => `${number}` === numberInAddress);
  if (numberInAddress && !closing) return undefined;
  const variables = { book: book.id, yearEndsAt: year.endsAt, number: closing?.number ?? null };
  const { annualStatement } = await visit.query(document, variables);
  return annualStatement ?? undefined;
}
