// The mutations of a tender, which invites suppliers to send sealed bids. The bids are kept in files, outside the log,
// until they are opened. So each mutation sends its command and also looks after these files (`sealedBids`).
import {
  isOpeningAgreed,
  InviteSuppliers,
  areBidsSealed,
  OpenBids,
  RecordBids,
  WithdrawInvitation,
  type Purchase,
} from '@jointly/domain';
import { bulkPurchaseShape } from '@jointly/read-models';
import type { MutationHandler } from '../../core/commands/handler';
import { mutation } from '../../core/commands/mutation';
import { changedEntity } from '../../core/commands/payload';
import { sealedBids } from './tender.fields';

const returns = [changedEntity(bulkPurchaseShape)];

/** Invites the suppliers, and creates each one's file at once, so that a lost file is noticed later. */
const invite: MutationHandler = async (context, data) => {
  const outcome = await context.send(InviteSuppliers, data);
  const bidFiles = await context.ask(sealedBids, data);
  await bidFiles.make();
  return outcome;
};

const withdraw: MutationHandler = async (context, data) => {
  // The files are looked up first. Once the invitation is withdrawn, nothing says which files belonged to it.
  const bidFiles = await context.ask(sealedBids, data);
  const outcome = await context.send(WithdrawInvitation, data);
  await bidFiles.remove();
  return outcome;
};

/** Records that the sender agrees to open the bids. Once two people have agreed, the bids are opened and recorded. */
const open: MutationHandler = async (context, data) => {
  const bidFiles = await context.ask(sealedBids, data);
  // Missing bids are reported before the first person agrees, while the invitation can still be withdrawn.
  await bidFiles.require();
  const agreementOutcome = await context.send(OpenBids, data);
  const { purchaseId, tender } = agreementOutcome.state as Purchase;
  // Nothing more is to do if the second person's agreement is missing, or if the bids are recorded already. They count
  // as sealed until all are recorded, so an interrupted opening is finished by the next request.
  if (!isOpeningAgreed(tender) || !areBidsSealed(tender)) return agreementOutcome;
  // 'bids' gives this second command an idempotency key of its own.
  const recordingOutcome = await context.send(RecordBids, { purchaseId, bids: await bidFiles.open() }, 'bids');
  await bidFiles.remove();
  return recordingOutcome;
};

export const tenderMutations = [
  mutation(InviteSuppliers, { returns, handle: invite }),
  mutation(WithdrawInvitation, { returns, handle: withdraw }),
  mutation(OpenBids, { returns, handle: open }),
];
