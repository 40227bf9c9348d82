// A tender invites suppliers to send sealed bids for a purchase. Each supplier bids through a link that has two halves.
// The officer who prepared the invitation sends one half, and the officer who approved it sends the other.
import { Type } from '@sinclair/typebox';
import { mapAsync } from 'es-toolkit';
import {
  answerFields,
  idSchema,
  instantSchema,
  invitationFields,
  areBidsSealed,
  linkHolders,
  linksAwaitedFrom,
  listUntoldSuppliers,
  supplierIdSchema,
  type OpenedBid,
} from '@jointly/domain';
import { described, nullable, optional, orThrow } from '@jointly/kernel';
import { bulkPurchaseShape, defineDocument, directory } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { bidFiles, requireAll } from '@jointly/papers';
import { storeEvidence } from '@jointly/papers';
import { defineField } from '../../core/fields/define-field';
import { defineQuery } from '../../core/queries/query';
import { loadPurchase } from '../../core/queries/states';
import { contactsFor } from '../messages/people';
import { restoredWhileSealed } from '../../core/queries/restored';

// The API shows the suppliers in the field `invited`, so their bare ids are left out.
const { supplierIds: _, ...invitation } = invitationFields;

const invited = defineDocument('InvitedSupplier', 'A supplier that is invited to bid.', {
  supplierId: supplierIdSchema,
  phone: nullable(Type.String(), 'Its telephone number, if it is known.'),
  email: nullable(Type.String(), 'Its e-mail address, if it is known.'),
  link: nullable(
    Type.String(),
    'The path of the viewer’s half of its link. Null unless the viewer prepared or approved the invitation. The supplier needs both halves.',
  ),
  isUntold: described(Type.Boolean(), 'Whether it still has to be told that the deadline has moved.'),
  isReachable: described(Type.Boolean(), 'Whether Jointly has a way to send it messages. If not, an officer tells it.'),
});

const tenderShape = defineDocument('Tender', 'An invitation of suppliers to sealed bids.', {
  id: described(idSchema, 'An opaque id that never changes.'),
  ...invitation,
  invited: described(Type.Array(invited), 'The invited suppliers.'),
  answers: described(
    Type.Array(defineDocument('BidderAnswer', 'A question of a supplier, answered for all.', answerFields)),
    'What all invited suppliers read.',
  ),
  approvedById: optional(idSchema, 'The person who approved it. Suppliers can bid from then on.'),
  linksToBeSentByIds: described(
    Type.Array(idSchema),
    'Who still has to send the suppliers their half of the links. Suppliers need both halves to bid.',
  ),
  openedByIds: described(Type.Array(idSchema), 'Who agreed to open the bids. Two people are needed.'),
  restoredAt: nullable(
    instantSchema,
    'When the data was restored from a backup while the bids were sealed. Bids from before then may be lost or outdated, so suppliers have to bid again. Null if that did not happen.',
  ),
  isSealed: described(Type.Boolean(), 'Whether the bids are still sealed.'),
});

async function loadTender(id: string, models: ReadModels) {
  const state = await loadPurchase(id, models);
  return state.status === 'ABSENT' ? undefined : state.tender;
}

/**
 * Shows the tender to people who may see totals. While the bids are sealed, no value reveals whether anybody has bid.
 */
export const tender = defineField(bulkPurchaseShape, 'tender', {
  description: 'The latest invitation to sealed bids. Null if there is none, or the viewer may not see totals.',
  type: tenderShape,
  nullable: true,
  waitsFor: [directory],
  async answer(viewer, { id }, models) {
    const latestTender = await loadTender(id, models);
    if (!latestTender || !(await viewer.withRightsIn(id)).seesTotals) return null;
    const { tenderId, supplierIds } = latestTender;
    // The index is -1 for a viewer who has neither half of the links. That viewer gets no link.
    const halfIndex = linkHolders(latestTender).indexOf(viewer.person);
    const buildLink = (supplierId: string): string | null => {
      const code = models.bidLink(viewer.association, tenderId, supplierId)[halfIndex];
      // Several suppliers may share a phone. The end of the supplier's id tells them which halves belong together.
      return code ? `/enter/bid/${viewer.association}/${id}/${code}?of=${supplierId.slice(-6)}` : null;
    };
    const suppliers = await models.directory.suppliersById(supplierIds);
    const suppliersUnawareOfNewDeadline = listUntoldSuppliers(latestTender, models.clock.now());
    return {
      ...latestTender,
      id: tenderId,
      invited: supplierIds.map((supplierId) => {
        const supplier = suppliers.find((candidate) => candidate.id === supplierId);
        const { phone = null, email = null } = supplier ?? {};
        // `name` returns the plain text of any sealed value.
        const contacts = { phone: models.name(phone), email: models.name(email) };
        const isReachable = supplier !== undefined && contactsFor(supplier, [], models).length > 0;
        return {
          supplierId,
          ...contacts,
          link: buildLink(supplierId),
          isUntold: suppliersUnawareOfNewDeadline.includes(supplierId),
          isReachable,
        };
      }),
      restoredAt: restoredWhileSealed(latestTender, models),
      isSealed: areBidsSealed(latestTender),
      linksToBeSentByIds: linksAwaitedFrom(latestTender, models.clock.now()),
    };
  },
});

/**
 * Returns the operations on the files of a tender's sealed bids. It is a query only so that mutations get access to the
 * files, and no GraphQL field exposes it. Each invited supplier has one file, whether it bids or not. `make` creates
 * the files, and `require` throws if one is missing. Only `open` reads the bids.
 */
export const sealedBids = defineQuery({
  waitsFor: [],
  async answer(viewer, { purchaseId }: { readonly purchaseId?: string }, models) {
    const { association } = viewer;
    const files = bidFiles(association, await loadTender(orThrow(purchaseId, 'the purchase of a tender'), models));
    return {
      make: () => mapAsync([...files.values()], (name) => models.bids.make(name)),
      require: () => requireAll(models, files),
      remove: () => mapAsync([...files.values()], (name) => models.bids.remove(name)),
      /** Returns the bids, and stores the scanned papers that came with them as ordinary evidence. */
      open: (): Promise<OpenedBid[]> =>
        mapAsync([...files], async ([supplierId, name]) => {
          const { scan, ...bid } = await models.bids.open(name);
          if (scan) await storeEvidence(models.papers, association, Buffer.from(scan, 'base64'));
          return { supplierId, ...bid };
        }),
    };
  },
});
