// A campaign seldom costs exactly its budget. Giving a small rest back to all members is no favour to an officer's firm,
// and so needs no approval. Paying the invoices and any refunds still takes two people.
import { sumBy } from 'es-toolkit';
import type { Command, Decision } from '@jointly/kernel';
import { isShared } from '../../joint-action/shared-gain';
import type { CampaignData } from '../../kinds/campaign/events';
import type { Campaign } from '../../kinds/campaign/state';
import { hasRulesOf } from '../rules-version';
import type { Effects } from './gains';

/** The rest is at most a tenth of the whole. Of a budget of 900, at least 810 were spent. */
const leastSpentPerRest = 9;

/** Whether a campaign ends for the first time, and the members share a small rest. */
export function returnsSmallRest(command: Command, state: object, { events }: Decision, effects: Effects): boolean {
  const end = events.find(({ type }) => type === 'CampaignEnded')?.data as CampaignData<'CampaignEnded'> | undefined;
  if (!end || (state as Campaign).ended || !hasRulesOf(8, command)) return false;
  const rest = sumBy([...effects.values()], ({ owed }) => Math.max(0, -(owed?.minor ?? 0)));
  return isShared(effects) && rest * leastSpentPerRest <= end.spent.minor;
}
