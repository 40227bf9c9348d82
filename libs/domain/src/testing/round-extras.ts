import type { EnterpriseId, PersonId } from '@jointly/kernel';
import * as rounds from '../kinds/order-round';
import { delegateOf, price, treasurer } from './cast';
import type { RoundStory } from './round-story';
import { coordinator } from './world';

type ExtraInput = Partial<Parameters<typeof rounds.RecordRoundExtra.decide>[0]['data']>;

export const honey = { source: 'SHELF', name: 'Honey', unit: 'jar', unitPrice: price('10'), taxRate: '0.1' } as const;

/** A member takes goods at a price of their own, and signs for them. The command may be refused. */
export const takeExtra = (story: RoundStory, enterpriseId: EnterpriseId, input: ExtraInput, by = coordinator) =>
  story.tries(
    rounds.RecordRoundExtra,
    { source: 'SHELF', enterpriseId, quantity: '1', evidence: story.paper, ...input },
    by,
  );

export const lastExtraCode = ({ round }: RoundStory): string => round.extras?.last()?.code ?? '';

export const keysToAccept = ({ round, articles }: RoundStory): string[] =>
  rounds.figuresToAccept(round, articles).map(({ key }) => key);

/** Bills the members, and accepts all that is shown. The command may be refused. */
export const billAccepting = (story: RoundStory, by: PersonId = treasurer) =>
  story.tries(rounds.BillRound, { isBeforeInvoice: true, accepts: keysToAccept(story) }, by);

export function answerTaking(story: RoundStory, enterpriseId: EnterpriseId, isAccepted: boolean) {
  const total = rounds.costOfTaking(story.round, story.articles, rounds.listLinesToConfirm(story.round, enterpriseId));
  return story.tries(rounds.AnswerRoundTaking, { enterpriseId, isAccepted, total }, delegateOf(enterpriseId));
}
