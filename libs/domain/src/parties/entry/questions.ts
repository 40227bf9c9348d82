// The rules for editing the question of a resolution on the agenda of a consortium's meeting. A new wording could
// change what the members decide. So a late edit needs a second person, and no edit is possible once voting has begun.
// In an edit, `partId` names the meeting, and `itemId` the item on its agenda.
import type { Command, Instant, JsonObject, Policy } from '@jointly/kernel';
import {
  requiresBookkeeperRole,
  officeIn,
  determinePlace,
  roleRefusal,
  type AssociationLookups,
} from '../../authority';
import { ruleOn } from '../../book-owner/statutes';
import type { Statutes } from '../../book-owner/state';
import { requireExisting } from '../../framework/existing';
import { noSuch, refusal } from '../../framework/refusals';
import { calendarLater } from '../../parts/time-zone';
import type { Edit } from './texts';

interface AgendaItem {
  readonly motion: { readonly text?: string };
  readonly ballots: { isEmpty(): boolean };
  readonly result?: object;
}

interface Meeting {
  readonly title: string;
  readonly startsAt: Instant;
  readonly byTellers: boolean;
  readonly secondCallOf?: string;
  readonly opened?: object;
  readonly items: { get(id: string): AgendaItem | undefined };
}

/** What these rules know of a consortium. `words` are signed papers, such as votes, that await confirmation. */
interface WithMeetings {
  readonly meetings?: { get(id: string): Meeting | undefined };
  readonly words?: { some(test: (paper: { readonly said: JsonObject }) => boolean): boolean };
}

function findQuestion(state: object, { partId = '', itemId = '' }: Edit) {
  const meeting = (state as WithMeetings).meetings?.get(partId);
  const item = meeting?.items.get(itemId);
  return { meeting, item, question: item?.motion.text };
}

/**
 * A question can be edited only until voting on it begins. Jointly does not see the votes that tellers count, so it
 * assumes that those votes are cast as soon as the meeting begins.
 */
export const questionIsOpen: Policy<Edit, object, unknown> = ({ data }, state) => {
  if (data.question === undefined) {
    // An item on the agenda has no other text that could be edited.
    const namesAgendaItem = data.itemId !== undefined;
    return namesAgendaItem ? refusal('NO_SUCH_TEXT', { field: 'itemId' }) : undefined;
  }
  const { meeting, item, question } = findQuestion(state, data);
  if (!meeting || !item) return noSuch('item on an agenda', 'itemId');
  if (question === undefined) return refusal('NO_SUCH_TEXT', { field: 'question' });
  const hasVoteOnPaper = (state as WithMeetings).words?.some(({ said }) => said['itemId'] === data.itemId);
  const tellersAreCounting = meeting.byTellers && meeting.opened;
  const hasVotes = !item.ballots.isEmpty() || item.result || hasVoteOnPaper || tellersAreCounting;
  return hasVotes ? refusal('VOTING_BEGAN') : undefined;
};

/**
 * Returns the edit with the present question as its `former` text. The API has filled in `former` already, but another
 * edit may have changed the question since.
 */
export function withPresentQuestion(state: object, edit: Edit): Edit {
  const { question } = findQuestion(state, edit);
  return question === undefined ? edit : { ...edit, former: { ...edit.former, question } };
}

/**
 * Whether the command edits a question when it is too late to give members notice of the new words. For a meeting that
 * is called a second time, it is always too late, since that meeting repeats the first agenda.
 */
export function editsCalledQuestion(state: object, { data, now }: Command<Edit>, known: AssociationLookups): boolean {
  const { meeting, question } = findQuestion(state, data);
  if (!meeting || question === undefined || data.question === question) return false;
  const noticeDays = Number(ruleOn(state as Statutes, 'NOTICE_DAYS')?.value);
  const { timeZone } = requireExisting(known.association.state);
  const hasBegun = meeting.opened !== undefined;
  if (hasBegun) return true;
  const earliestStartWithNotice = calendarLater(now, { days: noticeDays }, timeZone);
  const isSecondCall = meeting.secondCallOf !== undefined;
  return meeting.startsAt < earliestStartWithNotice || isSecondCall;
}

/**
 * Says who may approve an edit as the second person. Other texts need a coordinator or a treasurer. A question can be
 * approved by any officer of the consortium. The consortium may have no officers yet, so the association's coordinators
 * and treasurers can approve a question too.
 */
export const mayApproveEdit: Policy<Edit, object, AssociationLookups> = (command, state, known) => {
  if (command.data.question === undefined) return requiresBookkeeperRole(command, state, known);
  const officeInConsortium = officeIn(known.owner, command.actor);
  if (officeInConsortium) return undefined;
  const place = determinePlace(state, command.data);
  return roleRefusal(
    known.association.state,
    command,
    ['COORDINATOR', 'TREASURER'],
    'an officer of the consortium',
    place,
  );
};

/** Returns fields that override what the approver is shown: the meeting's title takes the place of the two ids. */
export function nameMeeting(state: object, edit: Edit) {
  const { meeting } = findQuestion(state, edit);
  return meeting && { partId: undefined, itemId: undefined, meeting: meeting.title };
}
