// Officers tell members something in their own words, such as that the lorry is late.
import {
  accept,
  defineIdKind,
  described,
  ifSet,
  kindOfId,
  later,
  optional,
  type Policy,
  type RefusalTable,
  type StreamState,
} from '@jointly/kernel';
import {
  determinePlace,
  hasRoleOrOffice,
  isNotClusterAgent,
  roleRefusal,
  type AssociationLookups,
} from '../../authority';
import { commandsIn } from '../../framework/commands-in';
import { withAssociation } from '../../framework/lookups';
import { noSuch, refusalsWith } from '../../framework/refusals';
import { idSchema } from '../../framework/schemas';
import { bookOf } from '../../framework/streams';
import { titledStream } from '../entry/texts';
import { NoticeSent, noticeTextSchema, type NoticeEvent } from './events';
import { noticesStream, type NoticesState } from './state';

export const noticeRateRefusals = {
  TOO_MANY_NOTICES: [
    'Officers can send {perHour} notices in an hour and {perDay} in a day. Send this one later.',
    'WAIT',
  ],
} as const satisfies RefusalTable;

const refusal = refusalsWith(noticeRateRefusals);

export const newNoticeId = defineIdKind('notice');

type AboutAction = { readonly actionId?: string };
type Lookups = AssociationLookups & { readonly action?: StreamState<{ readonly status: string }> };
type Rule<Input = AboutAction> = Policy<Input, NoticesState, Lookups>;

const senderRoles = ['COORDINATOR', 'TREASURER'] as const;

/** In a consortium's book, its own officers write. The association's officers do so until it has elected some. */
const isOfficer: Rule = (command, _state, known) => {
  const { association, action, owner } = known;
  const place = determinePlace(action?.state, {});
  const hasOwnOfficers = owner && 'officers' in owner.state && owner.state.officers.size > 0;
  const nobodyElse = undefined;
  if (!hasOwnOfficers) return roleRefusal(association.state, command, senderRoles, nobodyElse, place);
  if (hasRoleOrOffice(known, command, senderRoles, place)) return undefined;
  return refusal('NOT_PERMITTED', { who: 'an officer of the consortium' });
};

const actionExists: Rule = ({ data }, _state, { action }) => {
  const isFound = action !== undefined && action.state.status !== 'ABSENT';
  return data.actionId && !isFound ? noSuch('joint action', 'actionId') : undefined;
};

const mostNotices = { perHour: 5, perDay: 10 };

/** Each consortium has an allowance of its own. Withdrawn notices count, since their messages may have gone out. */
const isWithinRate: Rule = ({ data, now }, { notices }) => {
  const noticesOfBook = notices.filter(({ actionId = '' }) => bookOf(actionId) === bookOf(data.actionId ?? ''));
  const countWithin = (hours: number) => {
    const start = later(now, -hours * 3_600_000);
    return noticesOfBook.filter(({ sentAt }) => sentAt > start).length;
  };
  const hasRoom = countWithin(1) < mostNotices.perHour && countWithin(24) < mostNotices.perDay;
  return hasRoom ? undefined : refusal('TOO_MANY_NOTICES', mostNotices);
};

const isOnPage: Rule<AboutAction & { readonly noticeId: string }> = ({ data }, { notices }) => {
  const notice = notices.find(({ noticeId, actionId }) => noticeId === data.noticeId && actionId === data.actionId);
  return notice && !notice.isWithdrawn ? undefined : noSuch('notice', 'noticeId');
};

const { command: noticeCommand } = commandsIn<NoticesState, NoticeEvent, Lookups, AboutAction>({
  stream: ({ association }) => noticesStream(association),
  lookups: ({ association, data }) => {
    const { actionId: id = '' } = data;
    const action = kindOfId(id) || id.startsWith('mark_') ? titledStream({ association, data: { id } }) : undefined;
    return { ...withAssociation({ association, data }), ...ifSet({ action }) };
  },
  allowed: [isOfficer, isNotClusterAgent],
});

export const SendNotice = noticeCommand({
  type: 'SendNotice',
  description:
    'A coordinator or treasurer sends a short notice to those who take part in a joint action, or to all members. `noticePreview` counts its messages first. One person is enough: it binds nobody, and its rate is limited.',
  fields: {
    actionId: optional(idSchema, 'The joint action or quality mark. Absent for a notice to all members.'),
    text: described(noticeTextSchema, 'Plain text of 300 characters at most. Line breaks become spaces.'),
    recipientIds: NoticeSent.schema.properties.recipientIds,
  },
  foundByServer: ['recipientIds'],
  rules: [actionExists, isWithinRate],
  decide: ({ id, actor, data }) =>
    accept({ type: 'NoticeSent', data: { ...data, noticeId: newNoticeId(id), personId: actor } }),
});

export const WithdrawNotice = noticeCommand({
  type: 'WithdrawNotice',
  description:
    'A coordinator or treasurer takes a notice off its page. Its messages that still wait are not sent. One person is enough: the notice stays in the log.',
  fields: { noticeId: described(idSchema, 'The notice, as `noticeBoard` lists it.'), actionId: optional(idSchema) },
  foundByServer: ['actionId'],
  rules: [isOnPage],
  decide: ({ data }) => accept({ type: 'NoticeWithdrawn', data }),
});
