// Some events have a flag that makes them wait for an approval. A forger could remove both the flag and the approval.
import { isNotOwnAccount } from '@jointly/domain';
import type { DomainEvent } from '@jointly/kernel';
import type { LoggedCommand } from './logged-command';
import type { Rule } from './replay';

/** The events of these commands state all the input that their flag depends on. */
const costCommands = ['RecordAssetCost', 'RecordCampaignCost'];

const hasFlag = ({ data }: DomainEvent) => 'awaitsApproval' in data || 'needsTwoApprovals' in data;

/** Whether the command must have set a flag that its events don't have. */
export function lacksWaitingFlag({ definition, events }: LoggedCommand, situation: Parameters<Rule>): boolean {
  if (events.some(hasFlag)) return false;
  if (definition.type === 'EnterPayment') return (isNotOwnAccount as unknown as Rule)(...situation) !== undefined;
  // A correction first voids what it replaces. Its input can't be rebuilt.
  const isNewCost = costCommands.includes(definition.type) && !events[0].type.endsWith('Voided');
  return isNewCost && definition.decide(...situation).events.some(hasFlag);
}
