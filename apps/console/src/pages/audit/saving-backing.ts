// Splits a saving by what proves that the trade behind it took place: money in the books, the members' confirmations,
// or only the officers' word.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { isZero } from '../../parts/money/amounts';
import type { Visit } from '../../visit';

export const backingFields = graphql(`
  fragment BackingFields on SavingBacking {
    inBooks {
      amount
      currency
    }
    confirmedByMembers {
      amount
      currency
    }
    officersWord {
      amount
      currency
    }
  }
`);

export type Backing = ResultOf<typeof backingFields> | null;

const parts = ['inBooks', 'confirmedByMembers', 'officersWord'] as const;

/** Labels the three parts of a realised saving. There are no lines if all are zero. */
export const listBackingLines = ({ t }: Visit, backing: Backing) =>
  !backing || parts.every((part) => isZero(backing[part]))
    ? []
    : parts.map((part) => [t(`audit.backing.${part}`), backing[part]] as const);
