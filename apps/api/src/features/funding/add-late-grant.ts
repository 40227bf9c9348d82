// A late grant replaces the sender's waiting grant of the same grantor and letter. A grantor without an account is
// known only by its name, which is encrypted. So the command can't compare the two, and the server does.
import { AddLateGrant, joinInput, type Evidence, type HasChanges } from '@jointly/domain';
import type { JsonObject } from '@jointly/kernel';
import { proposalOn } from '@jointly/read-models';
import type { MutationHandler } from '../../core/commands/handler';
import { proposalsById } from '../proposals/proposal.fields';

const hashOfLetter = ({ evidence }: JsonObject): string | undefined => (evidence as Evidence | undefined)?.sha256;

export const addLateGrant: MutationHandler = async ({ send, ask, actor }, grant) => {
  const outcome = await send(AddLateGrant, grant);
  if (grant['grantorId']) return outcome;
  // Only older grants are replaced, so that a repeated request does not withdraw its own correction.
  const waiting = Object.entries((outcome.state as HasChanges).changes ?? {});
  const place = waiting.findIndex(([, { id }]) => id === outcome.commandId);
  for (const [changeId, { command, by, said }] of waiting.slice(0, Math.max(0, place))) {
    const isOwnGrant = command === AddLateGrant.type && by === actor;
    if (!isOwnGrant || said['grantorId'] || hashOfLetter(said) !== hashOfLetter(grant)) continue;
    const [proposal] = await ask(proposalsById, [proposalOn(changeId)]);
    const earlier = proposal && joinInput(said, proposal.data['opened'] as JsonObject);
    if (proposal && earlier?.['grantor'] === grant['grantor'])
      await send({ type: proposal.reject }, { changeId, said }, changeId);
  }
  return outcome;
};
