// How a program goes on after an upgrade with what the story has left unfinished.
import { upperFirst } from 'es-toolkit';
import type { GraphQLSchema } from 'graphql';
import { verdict } from '../../support/harness/client';
import { birr, evidence } from '../../support/scenes/village';
import type { Call, ClockMove, Unanswered } from '../program/recording';
import { askFigures, nameOf } from './questions';
import { association, type Story } from './story';

function mutate(subject: string, as: string, mutation: string, input: object): Unanswered<Call> {
  const payload = '{ consistencyToken userErrors { code } proposals { status } }';
  const query = `mutation ($input: ${upperFirst(mutation)}Input!) { ${mutation}(input: $input) ${payload} }`;
  const variables = { input: { idempotencyKey: subject.replace(/\W+/g, '-'), ...input } };
  return { name: nameOf(subject), as, association, query, variables, waits: true };
}

function finishRound({ subjects }: Story): Unanswered<Call>[] {
  const roundId = subjects['open round']!.id;
  const invoice = { roundId, number: 'A-2', total: birr(530), evidence };
  return [
    mutate('the round is closed', 'coordinator', 'changeRoundDeadline', { roundId }),
    mutate('the round is ordered', 'coordinator', 'placeRoundOrder', { roundId }),
    mutate('the goods arrive', 'inspector', 'recordRoundReceipt', { roundId, lines: [] }),
    mutate('the invoice is recorded', 'treasurer', 'recordRoundInvoice', invoice),
    mutate('the round is billed', 'treasurer', 'billRound', { roundId }),
  ];
}

function finishMembersAffairs({ subjects, village }: Story): Unanswered<Call>[] {
  const [payerId, , , lastId] = village.members.map(({ enterpriseId }) => enterpriseId);
  const recordId = subjects['split']!.id;
  const repaid = { recordId, enterpriseId: payerId, repayments: [{ debtorId: lastId, total: birr(30) }] };
  const answer = { suggestionId: subjects['open suggestion']!.id, enterpriseId: lastId, quantity: '15' };
  return [
    mutate('the last share is confirmed', 'delegate3', 'confirmRecordedAction', { recordId, enterpriseId: lastId }),
    mutate('the last share is repaid', 'delegate0', 'markRepaid', repaid),
    mutate('the suggestion is answered', 'delegate3', 'answerSuggestion', answer),
  ];
}

export function listWork(schema: GraphQLSchema, story: Story): (Unanswered<Call> | ClockMove)[] {
  const approvals = Object.entries(story.waiting).map(([subject, payload]) =>
    mutate(`${subject} is approved`, 'cashier', 'decide', verdict(payload)),
  );
  const results = ['trialBalance', 'results'].flatMap((call) =>
    askFigures(schema, 'treasurer', call, `${call} at the end`),
  );
  const split = askFigures(schema, 'delegate0', `recordedAction(id: "${story.subjects['split']!.id}")`, 'repaid split');
  return [
    mutate('a payment is sent again with its key', 'treasurer', 'enterPayments', story.lastPayment),
    ...approvals,
    ...finishRound(story),
    ...finishMembersAffairs(story),
    { clock: '2026-11-26T09:30:00.000Z' },
    ...results,
    ...split,
  ];
}
