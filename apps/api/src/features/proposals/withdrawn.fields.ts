// Entries and batches keep the status REJECTED when they are withdrawn. These fields tell the two apart.
import { batchShape, itemShape, type BatchDocument, type ItemDocument } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';

const description = 'Whether the person who entered it withdrew it while it waited. Its status is then REJECTED.';

export const isItemWithdrawn = defineField(itemShape, 'isWithdrawn', {
  description,
  type: Boolean,
  resolve: ({ status, enteredById, decidedById }: ItemDocument) => status === 'REJECTED' && enteredById === decidedById,
});

export const isBatchWithdrawn = defineField(batchShape, 'isWithdrawn', {
  description,
  type: Boolean,
  resolve: ({ status, proposedById, decidedById }: BatchDocument) =>
    status === 'REJECTED' && proposedById === decidedById,
});
