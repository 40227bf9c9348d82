// Turns a member's command into one that an officer enters from a phone call. The entry waits like a signed paper, and
// the same commands confirm and reject it.
import type { TProperties } from '@sinclair/typebox';
import { isEqual, pick } from 'es-toolkit';
import {
  accept,
  firstRefusal,
  refuse,
  type AnyCommandDefinition,
  type Command,
  type EnterpriseId,
  type JsonObject,
  type Refusal,
} from '@jointly/kernel';
import {
  coordinatorsAndTreasurers,
  isByPhone,
  newWordId,
  rejectReplacedPapers,
  type UnconfirmedCommand,
} from '../../authority';
import { noSuch, refusal } from '../../framework/refusals';
import { objectSchema } from '../../framework/schemas';
import { isSameQuestion, listOwnAnswers, type AnsweredAction } from './answers';

/** So many orders can lapse in one append. */
const mostWaiting = 300;

type Input = JsonObject & { readonly enterpriseId: EnterpriseId; readonly corrects?: string };

interface PhoneOptions<Action> {
  /** The fields of the member's command that a call can give, with the joint action's id. None has free text. */
  readonly fields: readonly string[];
  readonly moreFields?: TProperties;
  /** Refuses while the joint action takes no such answers from anybody. */
  readonly isOpen: (action: Action, command: Command, known: unknown) => Refusal | undefined;
  /** Whether the member is bound to exactly this already. */
  readonly isInForce: (action: Action, input: Input) => boolean;
  /** Set if a member can have several answers side by side. */
  readonly allowsSeveral?: true;
}

export function byPhone<Action extends AnsweredAction>(
  answer: AnyCommandDefinition,
  options: PhoneOptions<Action>,
): AnyCommandDefinition {
  const isOpen = (command: Command, action: Action, known: unknown) =>
    action.status === 'ABSENT' ? noSuch('action', 'actionId') : options.isOpen(action, command, known);
  return {
    ...pick(answer, ['stream', 'lookups', 'lookupsOf']),
    type: `${answer.type}ByPhone`,
    description: `A coordinator or a treasurer enters ${answer.type} from a member’s phone call. It takes two people.`,
    input: objectSchema({
      ...pick(answer.input.properties, ['enterpriseId', ...options.fields]),
      ...options.moreFields,
    }),
    policies: [...coordinatorsAndTreasurers, isOpen],
    decide: recordCall(answer, options),
  };
}

const recordCall =
  <Action extends AnsweredAction>(answer: AnyCommandDefinition, { isInForce, allowsSeveral }: PhoneOptions<Action>) =>
  (command: Command<Input>, action: Action, known: object) => {
    const { corrects, ...said } = command.data;
    const { enterpriseId } = said;
    if (!allowsSeveral && listOwnAnswers(action).includes(enterpriseId)) return refuse(refusal('MEMBER_HAS_ANSWERED'));
    const waitingOrders = action.words.filter(isByPhone);
    if (waitingOrders.some((order) => isEqual(order.said, said))) return accept();
    if (corrects && waitingOrders.get(corrects)?.enterpriseId !== enterpriseId)
      return refuse(noSuch('proposal', 'corrects'));

    const isReplaced = (order: UnconfirmedCommand) => order.wordId === corrects || isSameQuestion(order.said, said);
    const rejections = rejectReplacedPapers({ words: waitingOrders }, enterpriseId, isReplaced);
    if (isInForce(action, said)) return accept(...rejections);
    if (waitingOrders.size - rejections.length >= mostWaiting) return refuse(refusal('PHONE_ORDERS_WAIT'));

    // The member's rules are tried as if the order were confirmed now, so that a wrong one is refused at once.
    const data = { wordId: newWordId(command.id), enterpriseId, command: answer.type, said };
    const confirmed = { ...data, recordedBy: command.actor };
    const foundRefusal = firstRefusal(answer.policies, { ...command, data: { ...said, confirmed } }, action, known);
    return foundRefusal ? refuse(foundRefusal) : accept({ type: 'PhoneAnswerRecorded', data }, ...rejections);
  };
