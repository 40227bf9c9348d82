// What happened to a member in a joint action, for that member. The numbers of events are left out, also in cursors,
// since the gaps between them would show how much competitors did meanwhile.
import { ID } from '@nestjs/graphql';
import { Type } from '@sinclair/typebox';
import { upperFirst } from 'es-toolkit';
import { accountStream, bookOf } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { described, parseStreamId } from '@jointly/kernel';
import { defineDocument, directory, history, writeSentence } from '@jointly/read-models';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { defineField } from '../../core/fields/define-field';
import { PageArgs } from '../../core/fields/general.args';
import { connectionType } from '../../core/graphql/types/connection';
import { JointAction } from '../../core/graphql/types/interfaces';
import { forbidden } from '../../core/http/fault';
import { withNodes } from '../../core/lists/paging';
import { pageOfAll } from '../../core/lists/sorting';
import { happenedAt } from '../audit/event-content';
import { findEventByNumber, loadSurroundings, requireEvent } from '../audit/log-entries';
import { logEntryShape } from '../audit/log-entry-shapes';

const { type, recordedAt } = logEntryShape.properties;

const entryShape = defineDocument(
  'OwnHistoryEntry',
  'Something that a member did in a joint action, or that happened to it.',
  {
    type,
    summary: described(Type.String(), 'What happened, in an English sentence. It names no other member.'),
    recordedAt,
    happenedAt: logEntryShape.properties.happenedAt,
  },
);

class OwnHistoryArgs extends PageArgs {
  @OptionalArg(ID, 'The member. Absent for the one that the viewer acts for.')
  enterpriseId?: string | null;
}

export const myHistory = defineField(JointAction, 'myHistory', {
  description:
    'The history of the viewer’s own enterprise here, the oldest first: its answers, orders, uses and bills. Entries about other members or about all are left out. Null unless the viewer acts for the enterprise. Officers and auditors use `logEntries`.',
  type: connectionType(entryShape),
  nullable: true,
  args: OwnHistoryArgs,
  cost: 200,
  waitsFor: [history, directory],
  async answer(viewer, args, models) {
    const own = await viewer.ownEnterprises();
    const member = own.find((id) => id === (args.enterpriseId ?? id));
    if (!member)
      throw forbidden(
        'Only a person who acts for this enterprise can read its own history. Officers use `logEntries`.',
      );
    const account = parseStreamId(accountStream(models.association, member, bookOf(args.id))).id;
    const page = pageOfAll(await models.history.eventsOfMember(args.id, member, account), args);
    return withNodes(page, await describeEvents(page.nodes, member, models));
  },
});

/** The sentences lack what people typed, such as reasons, since an officer's words may name a competitor. */
async function describeEvents(sequences: readonly number[], member: string, models: ReadModels) {
  const events = sequences.map((sequence) => ({ sequence, event: requireEvent(sequence, models) }));
  const { names, association } = await loadSurroundings(events, { scope: {}, models });
  const isOtherMember = (id: string) => id !== member && id.startsWith('enterprise_');
  const nameOf = (id: string) => (isOtherMember(id) ? 'another member' : names.get(id));
  return events.map(({ sequence, event }) => {
    const next = () => findEventByNumber(sequence + 1, models);
    const { summary } = writeSentence(event, { nameOf, association, next });
    return {
      type: event.type,
      summary: upperFirst(summary),
      recordedAt: event.recordedAt,
      happenedAt: happenedAt(event),
    };
  });
}
