// What an officer needs to enter orders by phone: whether it is possible, who has answered, and what was entered.
import { Type } from '@sinclair/typebox';
import { mapAsync, uniq, uniqBy } from 'es-toolkit';
import { currentFunding, listOwnAnswers, type AnsweredAction, type FundingHistory } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { described } from '@jointly/kernel';
import { defineDocument, proposals, wholeList, type ProposalDocument } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { JointAction } from '../../core/graphql/types/interfaces';
import { draftCommand, refusalNow } from '../../core/queries/refusal';
import type { Viewer } from '../../core/rights/viewer';
import { startOfNews } from '../joint-actions/news';
import { answerKindSchema, listAnswerKinds, type AnswerKind } from '../joint-actions/phone-answers';
import { phoneOrderShape, readPhoneOrder } from './entered';

const sheetShape = defineDocument('PhoneOrderSheet', 'The orders by phone of one kind in a joint action.', {
  kind: described(answerKindSchema, 'What members answer here.'),
  isOpen: described(Type.Boolean(), 'Whether the viewer can enter rows now.'),
  answered: described(Type.Array(Type.String()), 'The ids of the members that have answered themselves.'),
  lapsedCount: described(Type.Integer(), 'How many of the `orders` nobody confirmed in time.'),
  orders: described(
    Type.Array(phoneOrderShape),
    'The latest first: each member’s last row, and an earlier one that still binds. Bookings are listed until a week after their end.',
  ),
});

/** A booking's proposal has its end among the terms. */
const findEnd = ({ terms }: ProposalDocument) => terms.find(({ field }) => field === 'end')?.value;

/** Leaves out the rows that were withdrawn or replaced. `entries` begin with the latest. */
function keepCurrent(entries: readonly ProposalDocument[], { kind }: AnswerKind, models: ReadModels) {
  const rows = entries.filter(({ status, reason }) => status !== 'REJECTED' || reason);
  if (kind === 'BOOKING') return rows.filter((row) => (findEnd(row) ?? '') > startOfNews(models));
  const answers = rows.filter((row) => !findEnd(row));
  const confirmed = answers.filter(({ status }) => status === 'ACCEPTED');
  return uniq([answers, confirmed].flatMap((list) => uniqBy(list, ({ enterpriseId }) => enterpriseId)));
}

async function loadSheet(actionId: string, answer: AnswerKind, viewer: Viewer, models: ReadModels) {
  const { kind, command, idField } = answer;
  const data = { [idField]: actionId };
  const { state } = await models.load<AnsweredAction>(
    command.stream(draftCommand(command, data, viewer, models.clock.now())),
  );
  if (state.status === 'ABSENT') return [];
  const answered: unknown[] = kind === 'BOOKING' ? [] : uniq(listOwnAnswers(state));
  const { entries } = await models.proposals.list(wholeList, { about: actionId, kind: 'PHONE_ORDER' });
  // A joint action can raise money several times. The pledges of an earlier time don't answer this one.
  const askedAt = kind === 'PLEDGE' ? currentFunding(state as FundingHistory).openedAt : '';
  const sinceAsked = entries.filter(({ proposedAt }) => proposedAt >= askedAt);
  const rows = keepCurrent(sinceAsked, answer, models).filter(({ enterpriseId }) => !answered.includes(enterpriseId));
  return {
    kind,
    isOpen: (await refusalNow(command, data, viewer, models)) === undefined,
    answered,
    lapsedCount: rows.filter(({ status }) => status === 'LAPSED').length,
    orders: await mapAsync(rows, (row) => readPhoneOrder(row, models)),
  };
}

export const phoneOrders = defineField(JointAction, 'phoneOrders', {
  description:
    'What `recordPhoneOrders` takes here, and what it has entered. Empty unless the viewer is a coordinator or a treasurer.',
  type: [sheetShape],
  cost: 200,
  waitsFor: [proposals],
  async answer(viewer, { id }, models): Promise<object[]> {
    if (!(await viewer.withRightsIn(id)).isCoordinatorOrTreasurer) return [];
    return (await mapAsync(listAnswerKinds(id), (answer) => loadSheet(id, answer, viewer, models))).flat();
  },
});
