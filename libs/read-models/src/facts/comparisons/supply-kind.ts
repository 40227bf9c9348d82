import type { Static } from '@sinclair/typebox';
import { enumSchema } from '@jointly/kernel';

export const supplyKindSchema = enumSchema('SupplyKind', 'What a member got.', {
  GOODS: 'Goods of a purchase or an order round.',
  USE: 'The use of a shared asset.',
  RUN: 'A place in a joint run.',
  STAND: 'A place in a campaign, such as a stand at a fair.',
  DUES: 'Membership in a period for which dues or a levy were charged.',
  SALE: 'The proceeds of a sale.',
});
export type SupplyKind = Static<typeof supplyKindSchema>;
