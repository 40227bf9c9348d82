// Defines the commands on a joint sale: `saleCommand` for officers and the system, `memberSaleCommand` for members.
import type { Policy } from '@jointly/kernel';
import { isNotClusterAgent, requiresRole, type AssociationLookups } from '../../../authority';
import { noSuch } from '../../../framework/refusals';
import { commandsOn } from '../../../joint-action/commands-on';
import { jointSaleStream } from '../../../framework/streams';
import type { JointSaleEvent } from '../events';
import { refusal } from '../refusals';
import type { Sale } from '../state';

export const {
  command: saleCommand,
  approval: saleApproval,
  memberCommand: memberSaleCommand,
  leavingCommand: leaverSaleCommand,
} = commandsOn<Sale, JointSaleEvent, 'saleId'>({
  id: 'saleId',
  idDescription: 'The sale, as `jointSales` lists it.',
  stream: jointSaleStream,
  notFound: noSuch('sale', 'saleId'),
  isUnderway: ({ status }) => (status === 'CANCELLED' ? refusal('SALE_CANCELLED') : undefined),
});

/** Those who approve a contract also approve a change of what it binds members to. */
export const mayApproveContracts: Policy<unknown, unknown, AssociationLookups> = (...args) =>
  requiresRole('COORDINATOR', 'AWARD_COMMITTEE')(...args) ?? isNotClusterAgent(...args);

/** Those who record a buyer's result, and so bill the buyer. */
export const mayRecordResults: Policy<unknown, unknown, AssociationLookups> = (...args) =>
  requiresRole('TREASURER', 'COORDINATOR', 'INSPECTOR')(...args) ?? isNotClusterAgent(...args);
