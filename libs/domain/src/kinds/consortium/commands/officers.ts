// Officers of a consortium take the decisions that the statutes leave to them.
import { accept, newId, described, type StreamState } from '@jointly/kernel';
import { requireExisting } from '../../../framework/existing';
import { isNotClusterAgent } from '../../../authority';
import { withAssociation } from '../../../framework/lookups';
import { everMandated, type EnterpriseState } from '../../../party-states/enterprise/state';
import { enterpriseStream } from '../../../framework/streams';
import { motionSchema, type Motion } from '../events';
import { refusal } from '../refusals';
import { decisionEvents } from '../rules/decisions';
import { motionRefusal, reservedRefusal } from '../rules/motions';
import { lookUpNamed, namesExistingThings, type NamedLookups } from './named';
import { isFounded, consortiumCommand, type ConsortiumRule } from './consortium-command';

interface Deciding {
  readonly motion: Motion;
}
/** `concerned` is the enterprise that the motion is about, if any. Nobody who ever acted for it may decide. */
type ConcernedLookups = NamedLookups & { readonly concerned: StreamState<EnterpriseState> };

export const isOfficer: ConsortiumRule = ({ officers }, { actor }) =>
  officers.has(actor)
    ? undefined
    : refusal('NOT_PERMITTED', { who: 'an officer of the consortium, or by its meeting' });

const isNotOwnMatter: ConsortiumRule<Deciding, ConcernedLookups> = (_consortium, { actor }, { concerned }) =>
  everMandated(concerned.state, actor) ? refusal('OWN_MATTER') : undefined;

const isPossible: ConsortiumRule<Deciding, ConcernedLookups> = (consortium, { data, now }, { association }) =>
  motionRefusal(consortium, data.motion, { now, timeZone: requireExisting(association.state).timeZone });

/** Officers decide on the same motions as a meeting does, with the same effects. */
export const MakeOfficerDecision = consortiumCommand({
  type: 'MakeOfficerDecision',
  description:
    'An officer takes a decision that the statutes leave to officers. Decisions that are reserved to a meeting are refused. One person is enough: the members’ statutes leave it to one officer.',
  fields: { motion: described(motionSchema, 'What the officers decide, in the form of a motion.') },
  lookups: ({ association, data }) => ({
    ...lookUpNamed(association, [data.motion]),
    ...withAssociation({ association, data }),
    // If the motion is about no enterprise, this stream is empty, so nobody ever acted for it.
    concerned: enterpriseStream(association, data.motion.enterpriseId ?? 'none'),
  }),
  allowed: [isNotClusterAgent],
  rules: [
    isOfficer,
    isFounded,
    (consortium, { data }) => reservedRefusal(consortium, data.motion),
    isNotOwnMatter,
    isPossible,
    namesExistingThings(({ motion }: Deciding) => [motion]),
  ],
  decide: ({ id, now, data: { motion } }, consortium, _known: ConcernedLookups) =>
    accept(...decisionEvents(consortium, { decisionId: newId('decision', id), by: 'OFFICERS', motion }, now)),
});
