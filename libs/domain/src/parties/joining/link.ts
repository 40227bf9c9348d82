// The link by which people ask to join an association. An association has one link at a time. The link's secret follows
// from its id and the server's keys, so the log does not have it. The link is kept in the stream of the association's
// sign-in codes, whose commands `sheetCommand` defines.
import { accept, daysAfter, defineIdKind, type Instant, type Policy } from '@jointly/kernel';
import { requiresRole, type AssociationLookups } from '../../authority';
import { noSuch, refusal } from '../../framework/refusals';
import { findClosing } from '../association/leaving';
import { sheetCommand } from '../sign-in/define';
import { daysToJoin, type JoinLink, type SignInState } from '../sign-in/state';

const newLinkId = defineIdKind('link');

export const findJoinLink = ({ joinLink }: SignInState, now: Instant): JoinLink | undefined =>
  joinLink && now < joinLink.expiresAt ? joinLink : undefined;

const isNotClosed: Policy<unknown, unknown, AssociationLookups> = (_command, _state, { association }) =>
  findClosing(association.state) ? refusal('ASSOCIATION_CLOSED') : undefined;

export const OpenJoinLink = sheetCommand({
  type: 'OpenJoinLink',
  description:
    'A coordinator or a treasurer makes a link by which people ask to join. It lasts 14 days, and ends the previous link. One person is enough: it takes two officers to let somebody in.',
  rules: [isNotClosed, requiresRole('COORDINATOR', 'TREASURER')],
  decide: ({ id, now }) =>
    accept({ type: 'JoinLinkOpened', data: { linkId: newLinkId(id), expiresAt: daysAfter(now, daysToJoin) } }),
});

export const EndJoinLink = sheetCommand({
  type: 'EndJoinLink',
  description:
    'A coordinator or a treasurer ends the link by which people ask to join. Requests that were made with it stay. One person is enough: protection can’t wait.',
  rules: [
    requiresRole('COORDINATOR', 'TREASURER'),
    ({ now }, state) => (findJoinLink(state, now) ? undefined : noSuch('link')),
  ],
  decide: (_command, { joinLink }) =>
    joinLink ? accept({ type: 'JoinLinkEnded', data: { linkId: joinLink.linkId } }) : accept(),
});
