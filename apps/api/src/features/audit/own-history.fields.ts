// The field `myHistory` tells a member what it did in a joint action and what happened to it there. It never shows the
// numbers of the events, not even in cursors, since the gaps between them would reveal how much competitors did.
import { ID } from '@nestjs/graphql';
import { Type } from '@sinclair/typebox';
import { mapAsync, upperFirst } from 'es-toolkit';
import { accountStream, bookOf } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { described, moneySchema, nullable, parseStreamId } from '@jointly/kernel';
import { defineDocument, directory, history, writeSentence } from '@jointly/read-models';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { defineField } from '../../core/fields/define-field';
import { PageArgs } from '../../core/fields/general.args';
import { connectionType } from '../../core/graphql/types/connection';
import { JointAction } from '../../core/graphql/types/interfaces';
import { forbidden } from '../../core/http/fault';
import { withNodes } from '../../core/lists/paging';
import { pageOfAll } from '../../core/lists/sorting';
import { happenedAt } from './event-content';
import { findEventByNumber, loadSurroundings, requireEvent } from './log-entries';
import { logEntryShape } from './log-entry-shapes';

const { type, recordedAt } = logEntryShape.properties;

const entryShape = defineDocument(
  'OwnHistoryEntry',
  'Something that a member did in a joint action, or that happened to it.',
  {
    type,
    summary: described(
      Type.String(),
      'What happened, in an English sentence. It names no other member. Its times are in the association’s time zone.',
    ),
    owed: nullable(
      moneySchema,
      'What a bill or a correction added to the member’s debt, with tax. It is negative for a credit, and null for other entries.',
    ),
    recordedAt,
    happenedAt: logEntryShape.properties.happenedAt,
  },
);

class OwnHistoryArgs extends PageArgs {
  @OptionalArg(ID, 'The member. Absent for the first one that the viewer acts for and that has entries here.')
  enterpriseId?: string | null;
}

export const myHistory = defineField(JointAction, 'myHistory', {
  description:
    'The history of the viewer’s own enterprise here, the oldest first: its answers, orders, uses and bills. Entries about other members or about all are left out, such as a record with its rows. Payments are in `memberStatement`. Null unless the viewer acts for the enterprise. Officers and auditors use `logEntries`.',
  type: connectionType(entryShape),
  nullable: true,
  args: OwnHistoryArgs,
  cost: 200,
  waitsFor: [history, directory],
  async answer(viewer, args, models) {
    const own = (await viewer.ownEnterprises()).filter((id) => id === (args.enterpriseId ?? id));
    const histories = await mapAsync(own, (member) => findHistory(args.id, member, models));
    // An officer of a consortium acts for the consortium too, which takes no part in most joint actions.
    const chosen = histories.find(({ sequences }) => sequences.length > 0) ?? histories[0];
    if (!chosen)
      throw forbidden(
        'Only a person who acts for this enterprise can read its own history. Officers use `logEntries`.',
      );
    const page = pageOfAll(chosen.sequences, args);
    return withNodes(page, await describeEvents(page.nodes, chosen.member, models));
  },
});

async function findHistory(actionId: string, member: string, { association, history: queries }: ReadModels) {
  const account = parseStreamId(accountStream(association, member, bookOf(actionId))).id;
  return { member, sequences: await queries.eventsOfMember(actionId, member, account) };
}

/** Other reasons are left out, since an officer's words may name a competitor. */
const typesWithOwnReason = ['DemandWithdrawn', 'CommitmentWithdrawn'];

async function describeEvents(sequences: readonly number[], member: string, models: ReadModels) {
  const events = sequences.map((sequence) => ({ sequence, event: requireEvent(sequence, models) }));
  const { names, open, association } = await loadSurroundings(events, { scope: {}, models });
  const isOtherMember = (id: string) => id !== member && id.startsWith('enterprise_');
  const nameOf = (id: string) => (isOtherMember(id) ? 'another member' : names.get(id));
  return events.map(({ sequence, event }) => {
    const next = () => findEventByNumber(sequence + 1, models);
    const surroundings = { nameOf, association, next, ...(typesWithOwnReason.includes(event.type) && { open }) };
    return {
      type: event.type,
      summary: upperFirst(writeSentence(event, { ...surroundings, timeZone: association.timeZone }).summary),
      owed: event.type === 'ItemPosted' ? event.data['amount'] : null,
      recordedAt: event.recordedAt,
      happenedAt: happenedAt(event),
    };
  });
}
