// An officer's command that benefits their own firm usually needs a second person's approval. This file has an
// exception. A campaign seldom costs exactly its budget, and giving a small unspent rest back to all members is no
// favour to one firm. Paying the invoices and any refunds still takes two people.
import { sumBy } from 'es-toolkit';
import type { Command, Decision } from '@jointly/kernel';
import { isShared } from '../../joint-action/shared-gain';
import type { CampaignData } from '../../kinds/campaign/events';
import type { Campaign } from '../../kinds/campaign/state';
import { hasRulesOf } from '../rules-version';
import type { Effects } from './gains';

/** At least nine times the rest must have been spent. Of a budget of 900, at most 90 may be left. */
const leastSpentPerRest = 9;

/**
 * Whether a campaign ends for the first time, and the members share a small rest.
 * @param effects what the command would do to each member. `owed` is below zero for one that gets money back.
 */
export function returnsSmallRest(command: Command, state: object, { events }: Decision, effects: Effects): boolean {
  const end = events.find(({ type }) => type === 'CampaignEnded')?.data as CampaignData<'CampaignEnded'> | undefined;
  if (!end || (state as Campaign).ended || !hasRulesOf(8, command)) return false;
  const rest = sumBy([...effects.values()], ({ owed }) => Math.max(0, -(owed?.minor ?? 0)));
  return isShared(effects) && rest * leastSpentPerRest <= end.spent.minor;
}
