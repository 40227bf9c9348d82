// Words what a fair offers to a member. All members pledge the same amount, `fixedPledge`, which is the most that each
// pays. Each line of the budget can say what it would cost a member `alone`.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import type { Deal } from '../../components';
import type { Visit } from '../../visit';
import { isAboveZero, subtract, sum } from '../money/amounts';
import { withOneStop } from './full-stop';

export const fairDealFields = graphql(`
  fragment FairDealFields on Campaign {
    title
    fair {
      place
      heldAt
      minimumMembers
      closesAt
    }
    compared: budget {
      lines {
        alone {
          amount
          currency
        }
      }
    }
    attempts: fundings {
      outcome
      closesAt
      fixedPledge {
        amount
        currency
      }
    }
  }
`);

/** Returns undefined if the campaign is no fair, or if no attempt to raise its money is open. */
export function describeFair(
  { t, format }: Visit,
  { title, fair, compared, attempts }: ResultOf<typeof fairDealFields>,
): Deal | undefined {
  const funding = attempts.at(-1);
  if (!fair || !compared || !funding?.fixedPledge || funding.outcome) return undefined;
  const alone = sum(compared.lines.flatMap((line) => line.alone ?? []));
  const saving = alone && subtract(alone, funding.fixedPledge);
  const savingText =
    saving && isAboveZero(saving) ? ` ${t('purchase.price.saving', { amount: format.money(saving) })}` : '';
  const subtitle = `${fair.place}, ${format.day(fair.heldAt)}`;
  return {
    offer: `${title}, ${subtitle}`,
    subtitle,
    price: format.money(funding.fixedPledge),
    per: t('fair.atMost'),
    comparison: alone && t('fair.alone', { amount: format.money(alone) }) + savingText,
    note: t('fair.terms', { count: fair.minimumMembers }),
    deadline: withOneStop(t('fair.joinBy', { day: format.deadline(funding.closesAt) })),
  };
}
