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

/** Each invited supplier gets a file for its sealed bid at once, so that a missing file is noticed later. */
const invite: MutationHandler = async (work, data) => {
  const invited = await work.send(InviteSuppliers, data);
  const bidFiles = await work.ask(sealedBids, data);
  await bidFiles.make();
  return invited;
};

const withdraw: MutationHandler = async (work, data) => {
  // Once the invitation is withdrawn, nothing says which files belonged to it.
  const bidFiles = await work.ask(sealedBids, data);
  const withdrawn = await work.send(WithdrawInvitation, data);
  await bidFiles.remove();
  return withdrawn;
};

/** Once two people have agreed, the bids are opened and recorded. */
const open: MutationHandler = async (work, data) => {
  const bidFiles = await work.ask(sealedBids, data);
  // Missing bids are reported before the first person agrees, while the invitation can still be withdrawn.
  await bidFiles.require();
  const agreed = await work.send(OpenBids, data);
  const { purchaseId, tender } = agreed.state as Purchase;
  // `areBidsSealed` is true until all bids are on record, even if they were opened.
  if (!isOpeningAgreed(tender) || !areBidsSealed(tender)) return agreed;
  // 'bids' gives this second command an idempotency key of its own.
  const recorded = await work.send(RecordBids, { purchaseId, bids: await bidFiles.open() }, 'bids');
  await bidFiles.remove();
  return recorded;
};

export const tenderMutations = [
  mutation(InviteSuppliers, { returns, handle: invite }),
  mutation(WithdrawInvitation, { returns, handle: withdraw }),
  mutation(OpenBids, { returns, handle: open }),
];
