// Defines commands on a consortium, for officers (`consortiumCommand`) and for members.
import { noSuch } from '../../../framework/refusals';
import { determinePlace, roleRefusal, type AssociationLookups } from '../../../authority';
import { commandsOn, type ActionRule } from '../../../joint-action/commands-on';
import { consortiumStream } from '../../../framework/streams';
import type { ConsortiumEvent } from '../events';
import { refusal } from '../refusals';
import type { Consortium } from '../state/consortium';

export type ConsortiumRule<Data = unknown, Lookups = unknown> = ActionRule<Consortium, Data, Lookups>;

export const {
  command: consortiumCommand,
  approval: consortiumApproval,
  memberCommand: memberConsortiumCommand,
  leavingCommand: leaverConsortiumCommand,
} = commandsOn<Consortium, ConsortiumEvent, 'consortiumId'>({
  id: 'consortiumId',
  idDescription: 'The consortium, as `consortia` lists it.',
  stream: consortiumStream,
  notFound: noSuch('consortium', 'consortiumId'),
  isUnderway: ({ status }) =>
    status === 'DISSOLVED' || status === 'ABANDONED' ? refusal('CONSORTIUM_OVER') : undefined,
});

export const isFounded: ConsortiumRule = ({ status }) => (status === 'PROPOSED' ? refusal('NOT_FOUNDED') : undefined);

export const isNotFounded: ConsortiumRule = ({ status }) =>
  status === 'PROPOSED' ? undefined : refusal('FOUNDED_ALREADY');

/**
 * The consortium's officers run its meetings. A coordinator of the association may too, since a consortium without
 * officers could otherwise never elect any.
 */
export const isOfficerOrCoordinator: ConsortiumRule<unknown, AssociationLookups> = (
  consortium,
  command,
  { association },
) =>
  consortium.officers.has(command.actor)
    ? undefined
    : roleRefusal(
        association.state,
        command,
        ['COORDINATOR'],
        'an officer of the consortium',
        // A coordinator's role can be limited to a cluster or a joint action. It must include this consortium.
        determinePlace(consortium, command.data),
      );
